package io.sunder.harness.run.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.HistoryHeader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the header of a history whose faults will change settings. */
class HeaderWithAdminFaultsTest {
    @TempDir
    private Path store;

    private boolean keepsEligibleLeaders = true;
    private boolean externalClients;
    private List<TopicSpec> internalTopics = List.of();

    private HistoryHeader header(String yaml) {
        return header(yaml, Map.of());
    }

    private HistoryHeader header(String yaml, Map<String, Map<String, String>> topicConfigurations) {
        Scenario scenario = ScenarioFile.parse("s.yaml", "name: s\n" + yaml);
        RunDirectory directory = RunDirectory.create(store, "s", Instant.EPOCH);
        return RunHeader.of(
                scenario,
                directory,
                new RunHeader.EffectiveSettings(
                        topicConfigurations, internalTopics, keepsEligibleLeaders, externalClients, true),
                RunProvenanceTest.provenance(""));
    }

    @Test
    void aPlannedFaultChangesNothing() {
        HistoryHeader planned = header("""
                faults:
                  - {at: 1s, config: {topic: orders, set: {min.insync.replicas: 1, retention.ms: 100}}}
                  - {at: 2s, config: {brokers: all, set: {producer.id.expiration.ms: 100}}}
                  - {at: 3s, reassign: {partition: orders-0, to: [1]}}
                  - {at: 4s, clock-skew: {nodes: 1, by: 12000m}}
                """);

        assertEquals(header("").contract(), planned.contract());
    }
}
