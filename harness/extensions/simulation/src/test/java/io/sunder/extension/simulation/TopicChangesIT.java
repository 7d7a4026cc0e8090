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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/**
 * Simulates the faults that change topics. A valid verdict implies that each of them had its witness and was healed.
 */
@Tag("features")
@Execution(ExecutionMode.SAME_THREAD)
class TopicChangesIT {
    private static final String ALL_CHANGES = """
            name: all-changes
            target: %s
            brokers: 4
            topics: [{name: orders, partitions: 1, replication-factor: 3}]
            workload: {%s, producers: 1, consumers: 1, rate: 40}
            time-limit: 9s
            faults:
              - {at: 1s, add-partitions: {topic: orders, by: 1}, for: 200ms}
              - {at: 2s, shuffle-replicas: {topic: orders, every: 100ms, always-cancel: true}, for: 1s}
              - {at: 4s, delete-records: {topic: orders}, for: 500ms}
              - {at: 5s, recreate-topic: orders, for: 500ms}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path store;

    private Verdict simulate(String scenario) {
        ReplayPass.Run run = new ReplayPass("topics", store, List.of()).run(scenario, Level.INFO);
        assertThat(run.failure()).isEmpty();
        return run.verdict().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"kafka, 'name: group, stay: 0s'", "target-broker, name: log"})
    void theClientsFollowEveryChange(String target, String workload) {
        Verdict verdict = simulate(ALL_CHANGES.formatted(target, workload));

        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(Outcome.VALID);
        assertThat(verdict.availability()).containsOnlyKeys("orders-0", "orders-1", "orders~2-0", "orders~2-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"partitions-added", "records-deleted", "topic-recreated", "replicas-shuffled"})
    void kafkaSurvives(String name) {
        Verdict verdict = simulate(ScenarioLibrary.text(name).orElseThrow());

        assertThat(verdict.outcome()).as(verdict::toPrettyJson).isEqualTo(Outcome.VALID);
    }
}
