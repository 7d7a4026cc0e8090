package io.sunder.harness.campaign.parallel;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSource;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.decision.Result;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class SharedMachineTest {
    private final OngoingRuns runs = new OngoingRuns(RunReporter::new);
    private final AtomicLong nanos = new AtomicLong();
    private final List<Instant> delays = new CopyOnWriteArrayList<>();
    private final List<RunKey> repeated = new ArrayList<>();
    private Supplier<RunSummary> repetition = () -> Results.valid("light", 1);
    private final ParallelRunner runner = new ParallelRunner(
            runs,
            (planned, _) -> {
                repeated.add(planned.key());
                return repetition.get();
            },
            nanos::get);
    private final TimeBudget budget = runner.startBudget(Duration.ofHours(1));
    private final List<RunSummary> kept = new ArrayList<>();
    private final SharedMachine machine = new SharedMachine(Map.of("light", 0.5, "heavy", 1.0), true, runner);
    private final Repetitions repetitions = new Repetitions(
            machine,
            runner,
            (from, _) -> delays.stream().anyMatch(time -> !time.isBefore(from)),
            Baseline.NONE,
            run -> {
                kept.add(run);
                return run;
            },
            (_, _) -> {});

    private static PlannedRun planned(String name, long seed) {
        return PlannedRun.of(new RunSettings(
                ScenarioFile.parse(name, "name: " + name + "\nseed: " + seed),
                Path.of("store"),
                new LinkEngine.Auto(),
                RunSettings.DEFAULT_READY_TIMEOUT));
    }

    private static RunSummary found(AnomalyKind kind) {
        return Results.found("light", 1, Results.violation(kind, "a-0"));
    }

    private interface Step<T> {
        T take() throws InterruptedException;
    }

    /** Takes a step on another thread, and returns once that has ended or waits for room. */
    private static <T> CompletableFuture<T> inBackground(Step<T> step) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                result.complete(step.take());
            } catch (InterruptedException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        Awaitility.await()
                .pollInterval(Duration.ofMillis(2))
                .until(() -> result.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        return result;
    }

    private CompletableFuture<Optional<PlannedRun>> start(String name, long seed) {
        RunSource source = machine.admitting(RunSource.of(List.of(planned(name, seed)), budget), budget);
        return inBackground(source::next);
    }

    private void pass(String name, long seed) throws InterruptedException {
        repetitions.settle(planned(name, seed), Results.valid(name, seed));
    }

    @Test
    void runsStartInTheirOrderWhenThereIsRoom() throws InterruptedException {
        assertThat(machine.jobs()).isEqualTo(2);
        assertThat(start("light", 1)).isDone();
        var heavy = start("heavy", 1);
        var later = start("light", 2);
        assertThat(List.of(heavy, later)).noneMatch(CompletableFuture::isDone);

        pass("light", 1);
        assertThat(heavy.join()).isPresent();
        assertThat(later).isNotDone();

        pass("heavy", 1);
        assertThat(later.join()).isPresent();
        assertThat(start("light", 3)).isDone();
    }

    @Test
    void aWaitingRunDoesNotStartAfterTheBudget() {
        assertThat(start("heavy", 1)).isDone();
        var waiting = start("light", 1);

        nanos.set(Duration.ofHours(2).toNanos());

        assertThat(waiting.join()).isEmpty();
    }

    @Test
    void aStarvedRunIsRepeatedAloneEvenAfterTheBudgetAndLaterRunsGetMoreRoom() throws InterruptedException {
        assertThat(List.of(start("light", 1), start("light", 2))).allMatch(CompletableFuture::isDone);
        delays.add(Instant.now());
        nanos.set(Duration.ofHours(2).toNanos());
        var settled = inBackground(() -> repetitions.settle(planned("light", 1), found(AnomalyKind.UNAVAILABLE)));
        assertThat(repeated).isEmpty();

        pass("light", 2);

        assertThat(settled.join().result()).isEqualTo(Result.PASSED);
        assertThat(settled.join().details()).singleElement().asString().contains("starved", "invalid");
        assertThat(repetitions.remarks()).singleElement().asString().contains("light seed 1");
        nanos.set(0);
        assertThat(start("light", 3)).isDone();
        assertThat(start("light", 4)).isNotDone();
        runs.stop();
    }

    @Test
    void theRepetitionIsFinalEvenIfItIsStarvedToo() throws InterruptedException {
        repetition = () -> {
            delays.add(Instant.now());
            return found(AnomalyKind.NO_PROGRESS);
        };
        assertThat(start("light", 1)).isDone();
        delays.add(Instant.now());

        RunSummary result = repetitions.settle(planned("light", 1), found(AnomalyKind.UNAVAILABLE));

        assertThat(result.violations()).containsOnlyKeys("no-progress");
        assertThat(repeated).hasSize(1);
    }

    @Test
    void theFirstResultStandsIfTheRepetitionIsStopped() throws InterruptedException {
        repetition = () -> {
            runs.stop();
            return Results.valid("light", 1);
        };
        assertThat(start("light", 1)).isDone();
        delays.add(Instant.now());

        assertThat(repetitions
                        .settle(planned("light", 1), found(AnomalyKind.UNAVAILABLE))
                        .result())
                .isEqualTo(Result.FAILED);
    }

    @Test
    void aViolationOfAStoppedRepetitionCounts() throws InterruptedException {
        repetition = () -> {
            runs.stop();
            return found(AnomalyKind.LOST_WRITE);
        };
        assertThat(start("light", 1)).isDone();
        delays.add(Instant.now());

        assertThat(repetitions
                        .settle(planned("light", 1), found(AnomalyKind.UNAVAILABLE))
                        .violations())
                .containsOnlyKeys("lost-write");
    }

    @Test
    void starvationBeforeARunExcusesNothing() throws InterruptedException {
        delays.add(Instant.now().minusSeconds(1));
        assertThat(start("light", 1)).isDone();

        assertThat(repetitions
                        .settle(planned("light", 1), found(AnomalyKind.UNAVAILABLE))
                        .result())
                .isEqualTo(Result.FAILED);
        assertThat(repeated).isEmpty();
    }

    @Test
    void starvationWhileTheNodesStartExcusesNoLaterStall(@TempDir Path folder) throws Exception {
        assertThat(start("light", 1)).isDone();
        Instant delay = Instant.now();
        delays.add(delay);
        // The clock of a file system is coarse.
        Awaitility.await().until(() -> Instant.now().isAfter(delay.plusMillis(50)));
        Files.createFile(RunDirectory.of(folder).history());

        RunSummary result = repetitions.settle(
                planned("light", 1), found(AnomalyKind.NO_PROGRESS).movedTo(folder.toString()));

        assertThat(result.result()).isEqualTo(Result.FAILED);
        assertThat(repeated).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"UNKNOWN", "HARNESS_ERROR"})
    void aRepetitionThatShowsNothingDoesNotReplaceAFailure(Status status) throws InterruptedException {
        repetition = () -> Results.inconclusive("light", 1, status);
        assertThat(start("light", 1)).isDone();
        delays.add(Instant.now());

        RunSummary result = repetitions.settle(planned("light", 1), found(AnomalyKind.NO_PROGRESS));

        assertThat(result.violations()).containsOnlyKeys("no-progress");
        assertThat(result.details()).singleElement().asString().contains("that stands", "no port free");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anExpectedOutageIsNotShownByStarvedRuns(boolean stopped) throws InterruptedException {
        RunSummary outage = found(AnomalyKind.UNAVAILABLE);
        ExpectedVerdict invalid = Results.control(1, Status.VALID).expected();
        repetition = () -> {
            delays.add(Instant.now());
            if (stopped) {
                runs.stop();
            }
            return new RunSummary(outage.key(), invalid, outage.outcome(), 0, "", List.of());
        };
        assertThat(start("light", 1)).isDone();

        assertThat(repetitions.settle(planned("light", 1), repetition.get()).result())
                .isEqualTo(Result.UNKNOWN);
    }

    @Test
    void aReplacedRunWithFindingsIsKeptHoweverManyCameBefore() throws InterruptedException {
        for (int i = 0; i < 20; i++) {
            assertThat(start("light", 1)).isDone();
            delays.add(Instant.now());
            repetitions.settle(
                    planned("light", 1), found(AnomalyKind.NO_PROGRESS).movedTo("run-" + i));
        }

        assertThat(kept).hasSize(20);
        assertThat(repetitions.remarks().getLast()).endsWith("see run-19");
    }
}
