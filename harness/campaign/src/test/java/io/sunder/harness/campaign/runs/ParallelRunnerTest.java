package io.sunder.harness.campaign.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.error.RunException;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.StandardError;
import io.sunder.histories.check.HistoryCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(120)
class ParallelRunnerTest {
    private static final Scenario SCENARIO = ScenarioFile.parse("s", "name: s");

    private final OngoingRuns runs = new OngoingRuns(RunReporter::new);
    private final AtomicLong nanos = new AtomicLong();
    private final List<Long> executed = new CopyOnWriteArrayList<>();
    private final List<RunSummary> results = new ArrayList<>();

    @TempDir
    private Path directory;

    private List<PlannedRun> attempts(int count) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(seed -> PlannedRun.of(new RunSettings(
                        SCENARIO.document().with("seed", seed).compile(),
                        directory,
                        new LinkEngine.Auto(),
                        Duration.ofMinutes(1))))
                .toList();
    }

    /** Returns a runner whose runs take 10 s, create a run directory, and end with the status for their seed. */
    private ParallelRunner runner(LongFunction<Status> statusBySeed) {
        RunExecutor executor = (attempt, created) -> {
            long seed = attempt.key().seed();
            executed.add(seed);
            nanos.addAndGet(Duration.ofSeconds(10).toNanos());
            created.accept(RunDirectory.create(directory, "seed-" + seed, Instant.EPOCH));
            return Results.of("s", seed, statusBySeed.apply(seed), Map.of())
                    .movedTo(directory
                            .resolve("seed-" + seed + "/19700101T000000.000Z")
                            .toString());
        };
        return new ParallelRunner(runs, executor, nanos::get);
    }

    private void collect(PlannedRun attempt, RunSummary result) {
        assertEquals(attempt.key(), result.key());
        results.add(result);
    }

    private void resume(ParallelRunner runner, Duration budget) throws InterruptedException {
        TimeBudget time = new TimeBudget(budget, nanos::get);
        runner.resume(attempts(4), 1, new ResultFile(directory), time, (attempt, result) -> result, this::collect);
    }

    @Test
    void runsExactlyAsManyRunsInParallelAsThereAreJobs() throws InterruptedException {
        Phaser threeAtOnce = new Phaser(3);
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        ParallelRunner runner = runner(seed -> {
            threads.add(Thread.currentThread());
            threeAtOnce.arriveAndAwaitAdvance();
            return Status.VALID;
        });

        runner.runAll(attempts(9), 3, this::collect);

        assertEquals(3, threads.size());
        assertEquals(9, results.stream().map(RunSummary::key).distinct().count());
        assertEquals(9, executed.size());
    }

    @Test
    void anExceptionEndsOnlyItsOwnRun() throws IOException {
        Path unreadable = Files.writeString(directory.resolve("history.jsonl"), "not a history\n{}\n");
        ParallelRunner runner = runner(seed -> switch ((int) seed) {
            case 1 -> Status.valueOf(HistoryCheck.check(unreadable).outcome().name());
            case 2 -> throw new RunException("no free port");
            case 3 -> throw new IllegalStateException("a bug", new IOException("its cause"));
            default -> Status.VALID;
        });

        String printed = StandardError.of(() -> runner.runAll(attempts(4), 1, this::collect));

        assertThat(printed)
                .containsSubsequence("error in s seed 3", "a bug", "\tat ", "ParallelRunnerTest.java:", "its cause")
                .doesNotContain("no free port");
        assertEquals(
                List.of("harness-error", "harness-error", "harness-error", "valid"),
                results.stream().map(RunSummary::status).toList());
        assertTrue(results.get(0).message().startsWith(unreadable.toString()), results.get(0)::message);
        assertEquals("no free port", results.get(1).message());
        assertEquals(
                "unexpected error: java.lang.IllegalStateException: a bug",
                results.get(2).message());
        assertTrue(Files.isDirectory(results.get(1).directory().orElseThrow().path()));
        assertEquals(10, results.get(1).seconds());
    }

    @Test
    void resumesWithTheMissingRunsAndTheHarnessErrors() throws InterruptedException {
        resume(runner(seed -> seed == 2 ? Status.HARNESS_ERROR : Status.UNKNOWN), Duration.ofSeconds(25));
        assertEquals(List.of(1L, 2L, 3L), executed, "the budget ends during the third run");

        executed.clear();
        resume(runner(seed -> Status.VALID), TimeBudget.UNLIMITED);

        assertEquals(List.of(2L, 4L), executed);
        assertEquals(
                List.of("unknown", "valid", "unknown", "valid"),
                new ResultFile(directory)
                        .latest().stream().map(RunSummary::status).toList());
    }

    @ParameterizedTest
    @EnumSource(Status.class)
    void aStoppedRunCountsOnlyIfItIsInvalid(Status partial) throws InterruptedException {
        resume(runner(seed -> seed == 1 ? Status.VALID : stopWith(partial)), TimeBudget.UNLIMITED);

        assertEquals(List.of(1L, 2L), executed);
        assertEquals(
                partial == Status.INVALID ? 2 : 1,
                new ResultFile(directory).read().size());
        assertEquals(partial == Status.INVALID, Files.exists(directory.resolve("seed-2")));
    }

    @Test
    void aStopPrintsNoStackTrace() {
        ParallelRunner runner = runner(seed -> {
            runs.stop();
            throw new IllegalStateException("stopped");
        });

        assertEquals("", StandardError.of(() -> runner.runAll(attempts(1), 1, this::collect)));
        assertEquals(List.of(1L), executed);
    }

    @Test
    void aStoppedSampleNeverCounts() throws InterruptedException {
        ParallelRunner runner = runner(seed -> stopWith(Status.INVALID));

        assertEquals(Optional.empty(), runner.sample(attempts(1).get(0)));
        assertEquals(Optional.empty(), runner.sample(attempts(1).get(0)));
        assertEquals(List.of(1L), executed);
        assertFalse(Files.exists(directory.resolve("seed-1")));
    }

    @Test
    void aFailureOutsideARunStopsAllRunsAndIsRethrown() {
        RunException diskFull = new RunException("the disk is full");
        ResultListener failing = (attempt, result) -> {
            throw diskFull;
        };

        assertSame(
                diskFull,
                assertThrows(
                        RunException.class, () -> runner(seed -> Status.VALID).runAll(attempts(9), 2, failing)));
        assertTrue(runs.isStopped());
        assertTrue(executed.size() <= 2, executed::toString);
    }

    private Status stopWith(Status status) {
        runs.stop();
        return status;
    }
}
