package io.sunder.testkit.cli;

import io.sunder.harness.cli.Converters;
import io.sunder.harness.cli.ExitCode;
import io.sunder.harness.cli.Main;
import io.sunder.harness.cli.SharedOptions;
import io.sunder.harness.trial.UsageException;
import io.sunder.testkit.bench.BrokerBench;
import io.sunder.testkit.bench.CheckBench;
import io.sunder.testkit.bench.HuntBench;
import io.sunder.testkit.bench.LinkBench;
import io.sunder.testkit.bench.LinkBench.LinkFigures;
import io.sunder.testkit.bench.RecorderBench;
import io.sunder.testkit.bench.SimulationBench;
import io.sunder.workloads.client.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder bench}: benchmarks Sunder's components. Each comparison is made within one run. */
@Command(
        name = "bench",
        subcommands = {HuntBench.class, SimulationBench.class},
        description = "Measures parts of Sunder on this machine, each against a baseline in the same run.",
        footer = {"", "Results from a busy machine are unreliable: compare the ratios, and run the benchmark twice."})
public final class BenchCommand implements Main.Subcommand {
    @Command(
            name = "links",
            description = {
                "Measures links against a direct loopback connection and a toxiproxy-server.",
                "Reports latency, throughput and connection rate, with and without a delay."
            })
    int links(
            @Option(
                            names = "--toxiproxy",
                            paramLabel = "PATH",
                            description = "A toxiproxy-server executable to measure as well.")
                    Optional<Path> toxiproxy,
            @Option(
                            names = "--round",
                            paramLabel = "TIME",
                            defaultValue = "800ms",
                            description = "Duration of one measurement (default: ${DEFAULT-VALUE}).")
                    Duration round)
            throws IOException {
        List<LinkFigures> figures = new LinkBench(Clock.system()::nanoTime, round).run(toxiproxy);
        System.out.println(LinkFigures.header());
        figures.forEach(path -> System.out.println(path.row(figures.get(0))));
        return ExitCode.VALID;
    }

    @Command(
            name = "brokers",
            description = {
                "Measures the built-in broker against Apache Kafka.",
                "Alternates between clusters of a controller and three brokers. Reports startup time, acknowledged writes with",
                "kafka-producer-perf-test, read throughput and memory."
            })
    int brokers(
            @Option(
                            names = "--records",
                            paramLabel = "N",
                            converter = Converters.Count.class,
                            defaultValue = "500000",
                            description = "Records of 200 bytes in each round (default: ${DEFAULT-VALUE}).")
                    long records,
            @Option(
                            names = "--times",
                            paramLabel = "N",
                            defaultValue = "3",
                            description =
                                    "Number of measurements, of which the median is reported (default: ${DEFAULT-VALUE}).")
                    int rounds,
            @Mixin SharedOptions.Scratch scratch)
            throws IOException, InterruptedException {
        try {
            BrokerBench.Settings settings = new BrokerBench.Settings(scratch.directory, records, rounds);
            new BrokerBench(settings, Clock.system()::nanoTime, System.out).run();
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
        return ExitCode.VALID;
    }

    @Command(name = "recorder", description = "Measures recording a history against writing the same bytes raw.")
    int recorder(@Mixin SharedOptions.Scratch scratch) throws IOException, InterruptedException {
        RecorderBench.run(scratch.directory, System.out);
        return ExitCode.VALID;
    }

    @Command(
            name = "check",
            description = {
                "Measures checking a history against a bare Jackson pass over the same file, and against the same history in EDN.",
                "Alternates between the measurements, each in a separate JVM with the same settings."
            })
    int check(
            @Option(
                            names = "--events",
                            paramLabel = "N",
                            split = ",",
                            converter = Converters.Count.class,
                            defaultValue = "1M",
                            description = "Sizes of the histories, such as 1M,10M,100M (default: ${DEFAULT-VALUE}).")
                    List<Long> events,
            @Option(
                            names = "--heap",
                            paramLabel = "SIZE",
                            defaultValue = "512m",
                            description = "Heap size (-Xmx) of each JVM (default: ${DEFAULT-VALUE}).")
                    String heap,
            @Option(
                            names = "--times",
                            paramLabel = "N",
                            defaultValue = "5",
                            description =
                                    "Number of measurements, of which the median is reported (default: ${DEFAULT-VALUE}).")
                    int rounds,
            @Option(
                            names = "--keep",
                            description = "Keep the histories (about 140 bytes per event), and reuse existing ones.")
                    boolean keep,
            @Mixin SharedOptions.Scratch scratch)
            throws IOException, InterruptedException {
        try {
            CheckBench.run(new CheckBench.Settings(scratch.directory, events, heap, rounds, keep), System.out);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
        return ExitCode.VALID;
    }

    @Command(
            name = "history",
            description = "Writes the valid history that 'bench check' uses, for your own measurements.")
    int history(
            @Option(
                            names = "--events",
                            paramLabel = "N",
                            converter = Converters.Count.class,
                            defaultValue = "1M",
                            description = "Number of events (default: ${DEFAULT-VALUE}).")
                    long events,
            @Parameters(
                            paramLabel = "FILE",
                            description = "The output file; compressed if its name ends with .zst or .gz.")
                    Path file) {
        if (Files.isRegularFile(file)) {
            throw new UsageException(file + " already exists");
        }
        CheckBench.BenchHistory.write(file, events);
        return ExitCode.VALID;
    }
}
