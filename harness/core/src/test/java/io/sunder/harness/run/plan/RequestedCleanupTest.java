package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.run.plan.RunHeader.EffectiveSettings;
import io.sunder.harness.scenario.ScenarioFile;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestedCleanupTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cleanup.policy: compact          | seed: 1                                       | true
            cleanup.policy: "compact,delete" | seed: 1                                       | true
            cleanup.policy: compact          | unchecked-settings: [log.cleanup.*]           | false
            retention.bytes: 2000            | workload: {rate: 0}                           | true
            cleanup.policy: compact          | unchecked-settings: [cleanup.policy]          | false
            retention.ms: 1000               | seed: 1                                       | true
            retention.ms: 86400000           | seed: 1                                       | false
            retention.ms: -1                 | seed: 1                                       | false
            retention.bytes: 2000            | workload: {rate: 100, record-size: 100}       | true
            retention.bytes: 1000000000      | workload: {rate: 100, record-size: 100}       | false
            """)
    void onlyACleanupThatTheRunCanReachIsRequested(String config, String more, boolean requested) {
        var scenario = ScenarioFile.parse("s.yaml", "topics: [{name: t, config: {" + config + "}}]\n" + more);

        assertThat(RequestedCleanup.topics(new TopicContracts(scenario, EffectiveSettings.UNKNOWN)))
                .isEqualTo(requested ? List.of("t") : List.of());
    }

    @ParameterizedTest
    @CsvSource({"kafka, true", "bootstrap:localhost:1, false"})
    void theDefaultsOfTheNodesCountIfTheScenarioHasSetThem(String target, boolean requested) {
        var scenario = ScenarioFile.parse("s.yaml", "topics: [{name: t}]\ntarget: " + target);
        var reported = new EffectiveSettings(Map.of("t", Map.of("retention.ms", "1000")), List.of(), true, false, true);

        assertThat(RequestedCleanup.topics(new TopicContracts(scenario, reported)))
                .hasSize(requested ? 1 : 0);
    }
}
