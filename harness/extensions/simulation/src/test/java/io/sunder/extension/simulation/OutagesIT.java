package io.sunder.extension.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** Simulates faults that stay active. */
@Tag("features")
@Execution(ExecutionMode.SAME_THREAD)
class OutagesIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path store;

    private Verdict simulate(String scenario) {
        ReplayPass.Run run = new ReplayPass("outages", store, List.of()).run(scenario, Level.INFO);
        assertThat(run.failure()).isEmpty();
        return run.verdict().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker-outage", "log-dir-outage", "old-metadata-version"})
    void kafkaSurvives(String name) {
        Verdict verdict = simulate(ScenarioLibrary.text(name).orElseThrow());

        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(Outcome.VALID);
    }
}
