package io.sunder.testkit.cli;

import io.sunder.harness.cli.Converters;
import io.sunder.harness.cli.ExitCode;
import io.sunder.harness.cli.Main;
import io.sunder.testkit.bench.BrokerBench;
import io.sunder.testkit.bench.CheckBench;
import io.sunder.testkit.bench.HuntBench;
import io.sunder.testkit.bench.LinkBench;
import io.sunder.testkit.bench.LinkBench.LinkFigures;
import io.sunder.testkit.bench.RecorderBench;
import io.sunder.workloads.client.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder bench}: benchmarks Sunder's components. Each comparison is made within one run. */
@Command(
        name = "bench",
        subcommands = HuntBench.class,
        mixinStandardHelpOptions = true,
        description = "Measures parts of Sunder on this machine, each against a baseline in the same run.",
        footer = {"", "Results from a busy machine are unreliable: compare the ratios, and run the benchmark twice."})
public final class BenchCommand implements Main.Subcommand {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    private static final String FOLDER = "Directory for temporary files (default: the system's temporary directory).";

    @Command(
            name = "links",
            mixinStandardHelpOptions = true,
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
            mixinStandardHelpOptions = true,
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
                            names = "--rounds",
                            paramLabel = "N",
                            defaultValue = "3",
                            description =
                                    "Number of measurements, of which the median is reported (default: ${DEFAULT-VALUE}).")
                    int rounds,
            @Option(
                            names = "--folder",
                            paramLabel = "DIR",
                            defaultValue = "${sys:java.io.tmpdir}",
                            description = FOLDER)
                    Path folder)
            throws IOException, InterruptedException {
        try {
            BrokerBench.Settings settings = new BrokerBench.Settings(folder, records, rounds);
            new BrokerBench(settings, Clock.system()::nanoTime, System.out).run();
        } catch (IllegalArgumentException e) {
            throw new CommandLine.ParameterException(
                    spec.commandLine().getSubcommands().get("brokers"), e.getMessage(), e);
        }
        return ExitCode.VALID;
    }

    @Command(
            name = "recorder",
            mixinStandardHelpOptions = true,
            description = "Measures recording a history against writing the same bytes raw.")
    int recorder(
            @Option(
                            names = "--folder",
                            paramLabel = "DIR",
                            defaultValue = "${sys:java.io.tmpdir}",
                            description = FOLDER)
                    Path folder)
            throws IOException, InterruptedException {
        RecorderBench.run(folder, System.out);
        return ExitCode.VALID;
    }

    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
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
                            names = "--rounds",
                            paramLabel = "N",
                            defaultValue = "5",
                            description =
                                    "Number of measurements, of which the median is reported (default: ${DEFAULT-VALUE}).")
                    int rounds,
            @Option(
                            names = "--keep",
                            description = "Keep the histories (about 140 bytes per event), and reuse existing ones.")
                    boolean keep,
            @Option(
                            names = "--folder",
                            paramLabel = "DIR",
                            defaultValue = "${sys:java.io.tmpdir}",
                            description = FOLDER)
                    Path folder)
            throws IOException, InterruptedException {
        try {
            CheckBench.run(new CheckBench.Settings(folder, events, heap, rounds, keep), System.out);
        } catch (IllegalArgumentException e) {
            throw new CommandLine.ParameterException(
                    spec.commandLine().getSubcommands().get("check"), e.getMessage());
        }
        return ExitCode.VALID;
    }

    @Command(
            name = "history",
            mixinStandardHelpOptions = true,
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
            throw new CommandLine.ParameterException(
                    spec.commandLine().getSubcommands().get("history"), file + " already exists");
        }
        CheckBench.BenchHistory.write(file, events);
        return ExitCode.VALID;
    }
}
