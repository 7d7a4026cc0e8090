package io.sunder.harness.campaign.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RealConfirmationTest {
    /** Scenarios that last from 1 to 8 seconds. */
    private static final List<Scenario> ACCEPTED = IntStream.rangeClosed(1, 8)
            .mapToObj(seconds -> ScenarioFile.parse("s", "name: s\ntime-limit: " + seconds + "s"))
            .toList();

    @ParameterizedTest
    @CsvSource({"1, 1, 3, 3", "2, 2, 3, 10", "7, 7, 3, 9", "8, 8, 3, 7", "9, 1, 0, 6"})
    void selectsTheSmallestScenarioThatFailsOnRealNodes(
            int secondsNeeded, int secondsSelected, int hits, int runs, @TempDir Path directory)
            throws InterruptedException {
        FakeBroker real = new FakeBroker(
                1,
                scenario ->
                        scenario.limits().time().toSeconds() >= secondsNeeded ? Map.of("lost-write", 1.0) : Map.of());
        CandidateEvaluator evaluator = new CandidateEvaluator(
                real,
                "docker",
                Symptom.of(AnomalyKind.LOST_WRITE),
                new ResultFile(directory),
                new TimeBudget(TimeBudget.UNLIMITED),
                new ShrinkListener() {});

        assertEquals(
                new RealConfirmation(ACCEPTED.get(secondsSelected - 1), new Proportion(hits, 3)),
                RealConfirmation.select(evaluator, ACCEPTED));
        assertEquals(runs, real.runs());
    }
}
