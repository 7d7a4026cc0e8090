package io.sunder.testkit.bench;

import io.sunder.extension.hunt.EpisodeSeries;
import io.sunder.extension.simulation.runtime.SimulationWorker;
import io.sunder.extension.simulation.runtime.WorkerInstallation;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cli.Main;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.histories.history.SunderException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sunder bench simulation}: measures simulation against processes. */
@Command(
        name = "simulation",
        description = {
            "Measures simulation against processes: the CPU time of a hunt's episodes, a first run, and a worker's memory.",
            "Both runtimes run the same episodes, one at a time, after a warm-up. CPU time covers Sunder and all its child processes.",
            "A worker speeds up for some time, so the simulation repeats the measured episodes at the end.",
            "A first run starts new JVMs, with the cache on disk prepared. That preparation is measured separately.",
            "Exits with 2 if an episode could not be carried out, because the ratios then compare different work."
        })
public final class SimulationBench implements Callable<Integer> {
    private static final int EPISODES_PER_PROGRESS_LINE = 50;

    @Option(
            names = "--episodes",
            paramLabel = "N",
            defaultValue = "30",
            description = "Number of measured episodes on each runtime (default: ${DEFAULT-VALUE}).")
    private int episodes;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of episodes before those, on each runtime (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--memory-episodes",
            paramLabel = "N",
            defaultValue = "200",
            description = "Continue in simulation until this many episodes have run (default: ${DEFAULT-VALUE}).")
    private int memoryEpisodes;

    @Option(
            names = "--scenario",
            paramLabel = "SCENARIO",
            defaultValue = "quickstart",
            description = "The file or library scenario of the first run (default: ${DEFAULT-VALUE}).")
    private String scenario = "";

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            defaultValue = "kafka",
            description = "kafka, kafka:VERSION, kafka-home:DIR or target-broker (default: ${DEFAULT-VALUE}).")
    private String target = "";

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "The seed from which the episodes are drawn (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Mixin
    private SharedOptions.Scratch scratch = new SharedOptions.Scratch();

    /** The samples of each worker, by process id. The first worker is soon replaced by an optimized one. */
    private final Map<Long, List<Long>> residentBytes = new LinkedHashMap<>();

    private int failures;

    @Override
    public Integer call() throws IOException, InterruptedException {
        UsageException.requireAtLeast(1, "--episodes", episodes);
        UsageException.requireAtLeast(1, "--warm-up", warmUp);
        JvmTarget jvmTarget = jvmTarget();
        try (GracefulShutdown shutdown = new GracefulShutdown()) {
            Path directory = Files.createTempDirectory(scratch.directory, "sunder-bench-");
            try {
                measure(jvmTarget, directory, shutdown.runs());
            } finally {
                DirectoryTree.delete(directory);
            }
        }
        return failures == 0 ? ExitCode.VALID : ExitCode.UNKNOWN;
    }

    private JvmTarget jvmTarget() {
        try {
            return Target.parse(target).jvm().orElseThrow(() -> new UsageException(target + " cannot be simulated"));
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** The episodes precede the first runs, because they prepare the caches of both runtimes. */
    private void measure(JvmTarget jvmTarget, Path directory, OngoingRuns runs)
            throws IOException, InterruptedException {
        SearchCost preparation = preparation(jvmTarget, directory.resolve("cache"));
        ClusterRuntime process = Runtimes.named("process");
        ClusterRuntime simulation = Runtimes.named("simulation");
        SearchCost processes = episodes(process, 0, directory, runs);
        RuntimeCosts early =
                new RuntimeCosts(processes, episodes(simulation, memoryEpisodes, directory, runs), episodes);
        RuntimeCosts late = new RuntimeCosts(processes, episodes(simulation, 0, directory, runs), episodes);
        SimulationWorker.stopIdle();
        System.out.println(RuntimeCosts.HEADER);
        System.out.println(early.cpuRow("CPU seconds per episode, early"));
        System.out.println(late.cpuRow("CPU seconds per episode, late"));
        System.out.println(late.wallRow("elapsed per episode, late"));
        RuntimeCosts first = new RuntimeCosts(firstRun(process, directory), firstRun(simulation, directory), 1);
        System.out.println(first.cpuRow("CPU seconds of a first run"));
        System.out.println(first.wallRow("elapsed seconds of a first run"));
        System.out.printf(
                Locale.ROOT,
                "Preparing the JDK and the jars, once: %.1f CPU seconds, %.1f elapsed%n",
                preparation.cpu().toMillis() / 1e3,
                preparation.wall().toMillis() / 1e3);
        residentBytes.forEach((pid, samples) ->
                System.out.println("RSS of worker " + pid + ": " + new WorkerMemory(samples).describe()));
    }

    /** Excludes the download of the target, which both runtimes need. */
    private static SearchCost preparation(JvmTarget jvmTarget, Path emptyCache) throws IOException {
        jvmTarget.jars(CacheDirectory.find(), ClusterProgress.silent());
        Supplier<SearchCost> meter = SearchCost.meter();
        WorkerInstallation.prepareIn(emptyCache, jvmTarget);
        return meter.get();
    }

    /** Returns the cost of the measured episodes, and continues after them up to the episode {@code last}. */
    private SearchCost episodes(ClusterRuntime runtime, int last, Path directory, OngoingRuns runs)
            throws InterruptedException {
        String name = runtime.name();
        EpisodeSeries series = new EpisodeSeries(target, seed, runtime, directory.resolve(name), runs);
        System.out.println(name + ": warm-up " + run(series, warmUp, runs));
        Supplier<SearchCost> meter = SearchCost.meter();
        Map<String, Integer> verdicts = run(series, episodes, runs);
        SearchCost cost = meter.get();
        System.out.println(name + ": measured " + verdicts);
        for (int done = warmUp + episodes; done < last; done += EPISODES_PER_PROGRESS_LINE) {
            int count = Math.min(EPISODES_PER_PROGRESS_LINE, last - done);
            System.out.println(name + ": to episode " + (done + count) + " " + run(series, count, runs) + ", RSS "
                    + sampledMegabytes() + " MB");
        }
        return cost;
    }

    /** Runs episodes, and returns the number with each verdict. */
    private Map<String, Integer> run(EpisodeSeries series, int count, OngoingRuns runs) throws InterruptedException {
        Map<String, Integer> verdicts = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            try {
                verdicts.merge(series.next().outcome().json(), 1, Integer::sum);
            } catch (SunderException e) {
                failures++;
                verdicts.merge("failed", 1, Integer::sum);
                System.out.println("an episode failed: " + e.getMessage());
            }
            if (runs.isStopped()) {
                throw new RunException("the benchmark was stopped");
            }
            for (ProcessHandle worker : SimulationWorker.processes()) {
                ResidentMemory.bytes(worker.pid())
                        .ifPresent(bytes -> residentBytes
                                .computeIfAbsent(worker.pid(), pid -> new ArrayList<>())
                                .add(bytes));
            }
        }
        return verdicts;
    }

    /** Returns the latest sample. */
    private long sampledMegabytes() {
        return residentBytes.values().stream()
                .map(samples -> samples.getLast() / 1_000_000)
                .reduce(0L, (earlier, later) -> later);
    }

    /** Runs {@code sunder run} with the options of this JVM, except for those that the launcher adds for a hunt. */
    private SearchCost firstRun(ClusterRuntime runtime, Path directory) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option ->
                        !option.startsWith("-XX:TieredStopAtLevel") && !option.startsWith("-Dsunder.terminal"))
                .forEach(command::add);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of("run", scenario, "--target", target, "--runtime", runtime.name()));
        command.addAll(List.of("--store", directory.resolve("store").toString()));
        Path log = directory.resolve("first-run.log");
        Supplier<SearchCost> meter = SearchCost.meter();
        int code = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        SearchCost cost = meter.get();
        if (code != ExitCode.VALID && code != ExitCode.INVALID) {
            failures++;
            System.out.println("the first run exited with " + code + ":\n" + Files.readString(log));
        }
        return cost;
    }
}
