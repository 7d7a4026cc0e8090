package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicDefaultsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            brokers: 3                                                                     | 2 | 3 | 2
            brokers: 1                                                                     | 2 | 1 | 1
            properties: {default.replication.factor: 1}                                    | 2 | 1 | 1
            properties: {default.replication.factor: 1}, topics: [{name: t}]               | 1 | 1 |
            properties: {num.partitions: 4}, faults: [{at: 1s, kill: leader(orders-3)}]    | 4 | 3 | 2
            properties: {num.partitions: 4}, topics: [{name: t}]                           | 4 | 3 |
            properties: {num.partitions: 4}, topics: [{name: t, partitions: 2}]            | 2 | 3 |
            properties: {num.partitions: 4}, topics: [{name: t, replicas: [[1, 2]]}]       | 1 | 2 |
            properties: {min.insync.replicas: 1}                                           | 2 | 3 |
            properties: {min.insync.replicas@2: 1}                                         | 2 | 3 |
            """)
    void propertiesPrecedeSundersDefaults(String yaml, int partitions, int replicas, String minIsr) {
        TopicSpec topic =
                ScenarioFile.parse("s", "{name: s, " + yaml + "}").topics().get(0);

        assertThat(topic.partitions()).isEqualTo(partitions);
        assertThat(topic.replicationFactor()).isEqualTo(replicas);
        assertThat(topic.config().get("min.insync.replicas")).isEqualTo(minIsr);
    }

    @Test
    void anOverrideReplacesTheSameSettingInAnotherUnit() {
        Map<String, String> hours = Map.of("log.roll.hours", "1");
        ClusterSettings cluster = new ClusterSettings(3, 1, Map.of("log.roll.ms", "200"), Map.of());

        assertThat(cluster.overriding(hours).properties()).isEqualTo(hours);
    }
}
