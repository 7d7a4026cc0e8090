package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.simulation.ReplayPass;
import io.sunder.extension.simulation.ReplayTally;
import io.sunder.extension.simulation.ReplayTally.Totals;
import io.sunder.extension.simulation.runtime.SimulationWorker;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.event.Level;

/**
 * Simulates seeds with random faults twice, and requires the same trace hash and history. The second pass has another
 * JVM, order, directory, time zone, locale and core count, and logs at DEBUG for every fourth seed.
 *
 * <p>The system properties {@code sunder.replay.seeds}, {@code .first-seed}, {@code .target}, {@code .jobs} (1 runs the
 * passes in turn) and {@code .folder} select the work. {@code .application} names the scenario of an application, which
 * replaces the built-in workloads. The folder receives {@code progress.txt}, and the runs that differ or are not valid.
 */
@Tag("ci")
@Isolated("other simulations would displace the idle workers of the two passes")
class ExactReplayIT {
    private static final int SEEDS = Integer.getInteger("sunder.replay.seeds", 2);
    private static final long FIRST_SEED = Long.getLong("sunder.replay.first-seed", 1);
    private static final int JOBS = Integer.getInteger("sunder.replay.jobs", 2);
    private static final Target TARGET = Target.parse(System.getProperty("sunder.replay.target", "kafka"));
    private static final Optional<Path> APPLICATION =
            Optional.ofNullable(System.getProperty("sunder.replay.application")).map(Path::of);
    private static final Path FOLDER = Path.of(System.getProperty("sunder.replay.folder", "target/exact-replay"))
            .resolve(APPLICATION
                            .map(Path::getFileName)
                            .map(String::valueOf)
                            .orElse(TARGET.toString())
                            .replaceAll("[^\\w.]", "-")
                    + "-from-" + FIRST_SEED)
            .toAbsolutePath();

    /** The order is reversed within each block, so that an interrupted test has compared most of its runs. */
    private static final int BLOCK_SEEDS = 100;

    private static final int RUNS_PER_MEMORY_SAMPLE = 50;
    private static final int SEEDS_PER_DEBUG_RUN = 4;

    /** A worker fixes these settings. They are overridden here, which is more than another machine could do. */
    private static final List<String> OTHER_LOCALE =
            List.of("-Duser.timezone=Asia/Kathmandu", "-Duser.language=de", "-Duser.country=DE");

    private static final String TXN = "name: txn, transactors: 2";
    private static final String GROUP = "name: group, stay: 3s";
    private static final List<String> WORKLOADS = List.of(
            "name: log",
            TXN,
            GROUP,
            "name: follower-read",
            "name: log, producer: {compression.type: CODEC, linger.ms: 20}");

    /** Clients and nodes each load the native code of these codecs. */
    private static final List<String> CODECS = List.of("lz4", "snappy", "zstd");

    /**
     * Not every target supports these. With them, as without, the count has no factor in common with the DEBUG runs.
     */
    private static final List<String> NEWEST_WORKLOADS =
            List.of("name: group, stay: 3s, consumer: {group.protocol: consumer}", "name: share, stay: 3s");

    @Test
    void eachSeedGivesTheSameTraceAndHistoryInAnotherJvm()
            throws IOException, InterruptedException, ExecutionException {
        DirectoryTree.delete(FOLDER);
        Files.createDirectories(FOLDER);
        Totals totals;
        try (PrintStream file =
                new PrintStream(Files.newOutputStream(FOLDER.resolve("progress.txt")), true, StandardCharsets.UTF_8)) {
            totals = runBothPasses(line -> {
                String timed = LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS) + " " + line;
                System.out.println(timed);
                file.println(timed);
            });
        }

        assertThat(totals.problems()).isEmpty();
        assertThat(totals.exact()).isPositive().isEqualTo(SEEDS);
        assertThat(totals.traceHashes()).as("different trace hashes").isEqualTo(SEEDS);
        assertThat(totals.withFaults()).as("seeds with a fault").isGreaterThanOrEqualTo(SEEDS - SEEDS / 10);
        assertThat(totals.withRecords()).as("seeds with a record").isGreaterThanOrEqualTo(SEEDS - SEEDS / 10);
        // An application's input is acknowledged even if the application does nothing, which is easy to replay.
        assertThat(totals.valid()).as("valid seeds").isPositive();
    }

    private static Totals runBothPasses(Consumer<String> progress)
            throws IOException, InterruptedException, ExecutionException {
        Path elsewhere = Files.createDirectories(FOLDER.resolve("second pass/in a deeper directory"));
        List<String> options = new ArrayList<>(List.of("-XX:ActiveProcessorCount=7"));
        if (APPLICATION.isEmpty()) { // an application may depend on what a simulation fixes for it
            options.addAll(OTHER_LOCALE);
            options.add("-Duser.dir=" + elsewhere);
            options.add("-Dsunder.home=" + Path.of("../..").toRealPath()); // the built-in broker is found there
        }
        ReplayPass first = new ReplayPass("first", FOLDER.resolve("first"), List.of());
        ReplayPass second = new ReplayPass("second", elsewhere, options);
        ReplayTally tally = new ReplayTally(progress);
        ExecutorService threads = Executors.newFixedThreadPool(JOBS);
        progress.accept(SEEDS + " seeds from " + FIRST_SEED + " on " + TARGET);
        try {
            long end = FIRST_SEED + SEEDS;
            for (long start = FIRST_SEED; start < end; start += BLOCK_SEEDS) {
                List<Long> seeds = LongStream.range(start, Math.min(start + BLOCK_SEEDS, end))
                        .boxed()
                        .toList();
                List<Long> reversed = new ArrayList<>(seeds);
                Collections.reverse(reversed);
                for (Future<Void> pass : threads.invokeAll(List.of(
                        task(first, seeds, seed -> Level.INFO, tally, progress),
                        task(second, reversed, ExactReplayIT::secondLogLevel, tally, progress)))) {
                    pass.get();
                }
            }
        } finally {
            threads.shutdownNow();
            SimulationWorker.stopIdle();
        }
        progress.accept(TARGET + ": " + tally.summary());
        return tally.totals();
    }

    private static Callable<Void> task(
            ReplayPass pass,
            List<Long> seeds,
            LongFunction<Level> level,
            ReplayTally tally,
            Consumer<String> progress) {
        return () -> {
            for (long seed : seeds) {
                String description =
                        APPLICATION.map(String::valueOf).orElse(workload(seed).replace("name: ", "")) + "; replayed at "
                                + secondLogLevel(seed);
                tally.add(
                        seed,
                        description,
                        pass.run(
                                APPLICATION.map(file -> scenario(file, seed)).orElseGet(() -> scenario(seed)),
                                level.apply(seed)));
                if (pass.count() == 1 || pass.count() == SEEDS || pass.count() % RUNS_PER_MEMORY_SAMPLE == 0) {
                    progress.accept(pass.describeMemory());
                }
            }
            return null;
        };
    }

    private static Level secondLogLevel(long seed) {
        return seed % SEEDS_PER_DEBUG_RUN == 1 ? Level.DEBUG : Level.INFO;
    }

    private static boolean isNewestTarget() {
        return TARGET.toString().equals(Target.parse("kafka").toString());
    }

    private static String workload(long seed) {
        List<String> workloads = new ArrayList<>(WORKLOADS);
        if (!TARGET.has(Capability.CONSUMER_GROUPS)) {
            workloads.removeAll(List.of(TXN, GROUP));
        }
        if (isNewestTarget()) {
            workloads.addAll(NEWEST_WORKLOADS);
        }
        return workloads
                .get(Math.floorMod(seed - 1, workloads.size()))
                .replace("CODEC", CODECS.get(Math.floorMod(seed / workloads.size(), CODECS.size())));
    }

    private static String scenario(Path application, long seed) {
        Scenario base = ScenarioFile.parse(application.toString(), ScenarioFile.text(application))
                .inFull()
                .withFaults(List.of(), Duration.ofSeconds(8))
                .without("nemesis")
                .with("seed", seed)
                .compile();
        return ScenarioWriter.text(base).replace("faults: []\n", "")
                + """
        faults:
          - {at: 500ms, preempt: {nodes: instance(any), percent: 10}, for: 5s, optional: true}
          - {at: %dms, kill: instance(1), restart-after: 500ms, optional: true}
        nemesis: {kinds: [instance, kill, link, elect, threads], interval: 1500ms}
        """.formatted(1_000 + 100 * Math.floorMod(seed, 30));
    }

    private static String scenario(long seed) {
        return String.format(
                Locale.ROOT,
                """
                name: seed-%1$d
                seed: %1$d
                target: %2$s
                require: contract
                racks: [a, b, c]
                properties: {%3$s}
                topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
                workload: {%4$s, producers: 2, consumers: 2, rate: 40}
                time-limit: %5$ds
                min-acknowledged: 10
                nemesis: {kinds: %6$s, interval: 1500ms}
                """,
                seed,
                TARGET,
                isNewestTarget() ? "share.coordinator.state.topic.num.partitions: 1" : "",
                workload(seed),
                6 + 2 * Math.floorMod(seed, 3),
                NemesisKinds.ALL.stream()
                        .filter(kind -> !kind.has(NemesisKind.Trait.NEEDS_INSTANCES))
                        .map(NemesisKind::label)
                        .toList());
    }
}
