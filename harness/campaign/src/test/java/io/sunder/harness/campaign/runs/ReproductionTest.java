package io.sunder.harness.campaign.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReproductionTest {
    private static final RunSummary LOST = Results.of("s", 1, Status.INVALID, Map.of("lost-write", 3L));
    private static final RunSummary DUPLICATE = Results.of("s", 1, Status.INVALID, Map.of("duplicate", 1L));
    private static final RunSummary VALID = Results.of("s", 1, Status.VALID, Map.of());
    private static final RunSummary OTHER = Results.of("s", 1, Status.INVALID, Map.of("phantom", 1L));
    private static final RunSummary ERROR = Results.of("s", 1, Status.HARNESS_ERROR, Map.of());

    @TempDir
    private Path store;

    private Reproduction replay(Reproduction reproduction, RunSummary... results) throws InterruptedException {
        PlannedRun attempt = PlannedRun.of(new RunSettings(
                ScenarioFile.parse("s", "name: s"), store, new LinkEngine.Auto(), Duration.ofMinutes(1)));
        AtomicLong nanos = new AtomicLong();
        for (RunSummary result : results) {
            RunDirectory run = RunDirectory.create(store, "s", Instant.EPOCH);
            RunExecutor executor = (_, created) -> result.movedTo(run.path().toString());
            reproduction.replay(
                    new ParallelRunner(
                            new OngoingRuns(RunReporter::new), executor, () -> nanos.addAndGet(12_340_000_000L)),
                    attempt);
        }
        return reproduction;
    }

    private static RunSummary miss(Liveness liveness, String message) {
        return RunSummary.of(VALID.key(), Results.outcome(Outcome.UNKNOWN, message, liveness, List.of()), "");
    }

    private Reproduction mixed(boolean keepAll) throws InterruptedException {
        List<Symptom> anomalies = List.of(Symptom.of(AnomalyKind.LOST_WRITE), Symptom.of(AnomalyKind.DUPLICATE));
        return replay(
                new Reproduction(Outcome.INVALID, anomalies, keepAll), VALID, LOST, OTHER, ERROR, DUPLICATE, LOST);
    }

    @Test
    void countsTheReplaysThatShowOneOfTheAnomaliesAndIgnoresHarnessErrors() throws InterruptedException {
        assertEquals(
                List.of(
                        "reproduced lost-write or duplicate: 3 of 5 (60 %, 95 % interval 23-88 %)",
                        "lost-write: 2 of 5 (40 %, 95 % interval 12-77 %)",
                        "duplicate: 1 of 5 (20 %, 95 % interval 4-62 %)"),
                mixed(false).summary());
    }

    @Test
    void aReplayThatTestedNothingIsNotAMiss() throws InterruptedException {
        RunSummary vacuous = miss(new Liveness(0, true, false, true, Optional.empty()), "");
        Reproduction reproduction = replay(
                new Reproduction(Outcome.INVALID, List.of(Symptom.of(AnomalyKind.LOST_WRITE)), false), LOST, vacuous);
        String summary = reproduction.summary().get(0);
        assertTrue(summary.startsWith("reproduced lost-write: 1 of 1"), summary);
        assertTrue(reproduction.lastRow(2).contains("not counted"), reproduction.lastRow(2));
        assertEquals(new Proportion(0, 1), reproduction.symptom().rate(List.of(vacuous.asMiss())));
    }

    @Test
    void aTargetThatCannotRunTheScenarioHasNoRate() throws InterruptedException {
        Reproduction reproduction = replay(
                new Reproduction(Outcome.INVALID, List.of(Symptom.of(AnomalyKind.LOST_WRITE)), false),
                miss(Liveness.OK, "cannot be run:\n    no share groups"),
                Results.of("s", 1, Status.INVALID, Map.of("node-exit", 2L)),
                ERROR);

        assertEquals("cannot run the scenario: cannot be run: no share groups", reproduction.describeRate());
        String json = reproduction.json(Path.of("run"), 3, "kafka:3.3.2").toString();
        assertTrue(json.contains("\"reproduced\":{\"hits\":0,\"runs\":0,"), json);
        assertTrue(json.contains("\"cannot-run\":\"cannot be run: no share groups\""), json);
        String rate = replay(reproduction, VALID, OTHER).describeRate();
        assertTrue(rate.startsWith("0 of 2"), rate);
    }

    @Test
    void countsTheVerdictOfARunWithoutAnomalies() throws InterruptedException {
        String summary = replay(new Reproduction(Outcome.VALID, List.of(), false), VALID, OTHER)
                .summary()
                .get(0);
        assertTrue(summary.startsWith("reproduced the verdict valid: 1 of 2"), summary);
    }

    @Test
    void keepsTheFirstHitTheFirstMissEachAnomalyAndHarnessErrors() throws InterruptedException {
        assertEquals(
                List.of("lost-write 3", "", "phantom 1", "duplicate 1"),
                mixed(false).kept().stream().map(RunSummary::anomalies).toList());
        assertEquals(5, store.resolve("s").toFile().list((parent, name) -> RunDirectory.isName(name)).length);
        assertEquals(5, mixed(true).kept().size());
    }

    @Test
    void formatsRowsAndJson() throws InterruptedException {
        Reproduction reproduction = mixed(false);
        assertEquals("   6/9    invalid          12.3 s  reproduced   lost-write 3", reproduction.lastRow(9));
        String json = reproduction.json(Path.of("run"), 9).toString();
        assertTrue(json.startsWith("{\"format\":\"sunder-replay/1\",\"run\":\"run\","), json);
        assertTrue(json.contains("\"reproduced\":{\"hits\":3,\"runs\":5,\"rate\":0.6,\"low\":0.23"), json);
        assertTrue(replay(reproduction, ERROR).lastRow(9).contains("not counted"));
    }
}
