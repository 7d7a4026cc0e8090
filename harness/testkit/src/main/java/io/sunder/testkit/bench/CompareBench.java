package io.sunder.testkit.bench;

import com.sun.management.OperatingSystemMXBean;
import io.sunder.harness.cli.SampleHistory;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.testkit.bench.Measurement.Input;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder bench compare}: times whole commands of this checkout and of another one. */
@Command(
        name = "compare",
        description = {
            "Measures what users do, in this checkout and in an earlier one.",
            "The checkouts alternate, and each command starts when the machine is idle. The earlier one records the runs"
                    + " that both analyse. All measurements together take over an hour on two cores."
        })
public final class CompareBench implements Callable<Integer> {
    private static final long PLAIN_EVENTS = 1_000_000;
    private static final double IDLE_LOAD = 0.2;
    private static final Duration MAX_WAIT_FOR_IDLE = Duration.ofSeconds(30);

    private static final String LARGE_SCENARIO = """
            name: large
            topics: [{name: orders, partitions: 4, config: {min.insync.replicas: 2}}]
            workload: {name: log, producers: 2, in-flight: 256, consumers: 2, rate: 0, record-size: 20, producer: {acks: 1}}
            nodes: {old: leader(orders-0)}
            faults: [{wait: 15s}, {cut: {from: followers(orders-0), to: old}}, {wait: 700ms}, {kill: old}, {wait: 4s}]
            """;

    @Parameters(index = "0", paramLabel = "CHECKOUT", description = "The directory of the earlier checkout.")
    private Path earlier = Path.of("");

    @Parameters(
            index = "1..*",
            paramLabel = "MEASUREMENT",
            description = "Any of ${COMPLETION-CANDIDATES} (default: all).")
    private List<Measurement> chosen = List.of();

    @Option(
            names = "--times",
            paramLabel = "N",
            description = "Number of measurements, of which the median is reported (default: 1 to 5, by their length).")
    private Optional<Integer> times = Optional.empty();

    @Mixin
    private SharedOptions.Scratch scratch = new SharedOptions.Scratch();

    /** Has the inputs and the output of all commands. It is kept after a failure. */
    private Path folder = Path.of("");

    @Override
    public Integer call() throws IOException, InterruptedException {
        times.ifPresent(count -> UsageException.requireAtLeast(1, "--times", count));
        List<Path> checkouts = List.of(earlier.toAbsolutePath(), Path.of(System.getProperty("sunder.home", "")));
        for (Path checkout : checkouts) {
            if (!Files.isExecutable(checkout.resolve("sunder"))) {
                throw new UsageException(checkout + " is no checkout of Sunder");
            }
        }
        folder = Files.createTempDirectory(scratch.directory, "sunder-bench-").toAbsolutePath();
        for (Path checkout : checkouts) {
            execute(sunder(checkout, List.of("setup", "fetch")), code -> code == 0);
        }
        System.out.printf(Locale.ROOT, "%-18s%12s%12s%8s%n", "seconds", "earlier", "this", "ratio");
        for (Measurement measurement : chosen.isEmpty() ? List.of(Measurement.values()) : chosen) {
            prepare(measurement.input, checkouts);
            List<Double> before = new ArrayList<>();
            List<Double> after = new ArrayList<>();
            for (int round = 0; round < times.orElse(measurement.rounds); round++) {
                before.add(seconds(measurement, checkouts.getFirst()));
                after.add(seconds(measurement, checkouts.getLast()));
            }
            System.out.printf(
                    Locale.ROOT,
                    "%-18s%12.2f%12.2f%8.2f%n",
                    measurement,
                    median(before),
                    median(after),
                    median(after) / median(before));
        }
        DirectoryTree.delete(folder);
        return ExitCode.VALID;
    }

    private static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get(sorted.size() / 2) + sorted.get((sorted.size() - 1) / 2)) / 2;
    }

    private void prepare(Input input, List<Path> checkouts) throws IOException, InterruptedException {
        switch (input) {
            case NONE, CLONE -> {}
            case PLAIN -> {
                if (!Files.exists(folder.resolve("plain.jsonl"))) {
                    SampleHistory.write(folder.resolve("plain.jsonl"), PLAIN_EVENTS);
                }
            }
            case QUICKSTART -> {
                record(checkouts.getFirst(), "quickstart", "small", ExitCode.VALID);
                if (!Files.exists(folder.resolve("small.edn"))) {
                    List<String> export = List.of("export", "small/latest", "-o", "small.edn");
                    execute(sunder(checkouts.getFirst(), export), code -> code == 0);
                }
            }
            case LARGE -> {
                Files.writeString(folder.resolve("large.yaml"), LARGE_SCENARIO);
                record(checkouts.getFirst(), "large.yaml", "large", ExitCode.INVALID);
            }
            case SIMULATOR -> {
                Files.writeString(folder.resolve("short.yaml"), "name: short\ntime-limit: 1s\nmin-acknowledged: 1\n");
                for (Path checkout : checkouts) {
                    execute(sunder(checkout, List.of("run", "short.yaml", "--runtime=simulation")), code -> code <= 2);
                }
            }
        }
    }

    private void record(Path checkout, String scenario, String store, int exitCode)
            throws IOException, InterruptedException {
        if (!Files.exists(folder.resolve(store).resolve("latest/verdict.json"))) {
            execute(sunder(checkout, List.of("run", scenario, "--store", store)), code -> code == exitCode);
        }
    }

    private double seconds(Measurement measurement, Path checkout) throws IOException, InterruptedException {
        if (measurement.input != Input.CLONE) {
            return execute(sunder(checkout, measurement.words()), measurement::accepts);
        }
        Path temporary = Files.createTempDirectory(folder, "clone-");
        try {
            Path clone = temporary.resolve("sunder");
            execute(new ProcessBuilder("git", "clone", checkout.toString(), clone.toString()), code -> code == 0);
            ProcessBuilder command = new ProcessBuilder(measurement.words()).directory(clone.toFile());
            command.environment().put("XDG_CACHE_HOME", temporary.toString());
            return execute(command, measurement::accepts);
        } finally {
            awaitIdle(); // the launcher may still be writing its cache
            DirectoryTree.delete(temporary);
        }
    }

    private ProcessBuilder sunder(Path checkout, List<String> arguments) {
        return new ProcessBuilder(Stream.concat(Stream.of(checkout + "/sunder"), arguments.stream())
                        .toList())
                .directory(folder.toFile());
    }

    /** Returns the seconds that a command takes, and throws if it has not done its work. */
    private double execute(ProcessBuilder command, IntPredicate succeeded) throws IOException, InterruptedException {
        Path log = folder.resolve("bench.log");
        command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        awaitIdle();
        long start = System.nanoTime();
        int code = command.start().waitFor();
        double seconds = (System.nanoTime() - start) / 1e9;
        if (!succeeded.test(code)) {
            throw new RunException(String.join(" ", command.command()) + " exited with " + code + "; see " + log);
        }
        return seconds;
    }

    private static void awaitIdle() throws InterruptedException {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        // Each call measures the time since the one before.
        if (!Deadline.after(MAX_WAIT_FOR_IDLE).await(() -> system.getCpuLoad() < IDLE_LOAD, Duration.ofMillis(150))) {
            System.err.println("sunder: the machine is busy, so the figures are unreliable");
        }
    }
}
