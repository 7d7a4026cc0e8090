package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.simulation.ReplayPass;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** Simulates compaction, retention and expiry on Kafka. */
@Tag("features")
@Execution(ExecutionMode.SAME_THREAD)
class CleanupIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path store;

    private static String library(String name) {
        return ScenarioLibrary.text(name).orElseThrow();
    }

    private Verdict simulate(String scenario) {
        ReplayPass.Run run = new ReplayPass("cleanup", store, List.of()).run(scenario, Level.INFO);
        assertThat(run.failure()).isEmpty();
        return run.verdict().orElseThrow();
    }

    @Test
    void logsOfAllKindsAreCleanedWithoutAViolation() {
        assertThat(simulate(library("cleaned-logs")).outcome()).isEqualTo(Outcome.VALID);
    }

    @Test
    void expiredOffsetsAreAllowed() {
        Verdict verdict = simulate(library("offsets-expiry"));

        assertThat(verdict.outcome()).isEqualTo(Outcome.VALID);
        assertThat(verdict.findings()).extracting(Findings::kind).contains(AnomalyKind.LOST_COMMIT);
    }

    @Test
    void aRunInWhichTheCleanerRemovesNothingIsVacuous() {
        Verdict verdict =
                simulate(library("kafka-deleted-key-returns").replace("backoff.ms: 200", "backoff.ms: 600000"));

        assertThat(verdict.unknown())
                .extracting(UnknownReason::kind)
                .containsExactly(UnknownReason.Kind.FAULT_WITHOUT_EFFECT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka-marker-cleaned", "kafka-deleted-key-returns"})
    void aReplicaDivergesOnlyIfItIsAwayForLongerThanTheDeleteRetention(String name) {
        assertThat(simulate(library(name)).violations())
                .extracting(Findings::kind)
                .contains(AnomalyKind.REPLICA_DIVERGENCE);
        assertThat(simulate(library(name).replace("delete.retention.ms: 200", "delete.retention.ms: 60000"))
                        .outcome())
                .isEqualTo(Outcome.VALID);
    }
}
