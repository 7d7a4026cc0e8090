package io.sunder.testkit.cli;

import io.sunder.harness.cli.SampleHistory;
import io.sunder.harness.cli.Subcommand;
import io.sunder.harness.cli.option.Converters;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.error.UsageException;
import io.sunder.testkit.bench.CheckBench;
import io.sunder.testkit.bench.CompareBench;
import io.sunder.testkit.bench.HuntBench;
import io.sunder.testkit.bench.SimulationBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder bench}: benchmarks Sunder's components. Each comparison is made within one run. */
@Command(
        name = "bench",
        subcommands = {CompareBench.class, HuntBench.class, SimulationBench.class},
        description = {"Measures parts of Sunder on this machine.", "Each is compared with a baseline in the same run."
        },
        footer = {"", "Results from a busy machine are unreliable: compare the ratios, and run the benchmark twice."})
public final class BenchCommand implements Subcommand {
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
            throw new UsageException(String.valueOf(e.getMessage()));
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
        SampleHistory.write(file, events);
        return ExitCode.VALID;
    }
}
