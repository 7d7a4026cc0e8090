package io.sunder.extension.kafka.disk;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.run.ValidationTest;
import io.sunder.harness.scenario.ScenarioFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TornFileRulesTest {
    private static void require(String files, String properties, String config, String otherFault) {
        String faults = (otherFault.isEmpty() ? "" : "{at: 1s, " + otherFault + "}, ")
                + "{at: 5s, tear-files: {nodes: 1, files: " + files + "}}";
        ValidationTest.require(ScenarioFile.parse(
                "s",
                "{name: s, target: kafka, properties: {%s}, topics: [{name: t, config: {%s}}], faults: [%s]}"
                        .formatted(properties, config, faults)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            all           | ''                       | ''                      | delete-records: {partition: t-0}
            checkpoints   | ''                       | ''                      | delete-records: {partition: t-0}
            snapshots     | ''                       | retention.ms: 1000      | ''
            leader-epochs | ''                       | cleanup.policy: compact | ''
            all           | log.retention.bytes@2: 1 | ''                      | ''
            all           | ''                       | ''                      | config: {topic: t, set: {retention.ms: 1}}
            all | remote.log.storage.system.enable: true | remote.storage.enable: true | ''
            """)
    void refusesFilesThatDescribeRemovedRecords(String files, String properties, String config, String otherFault) {
        assertThatThrownBy(() -> require(files, properties, config, otherFault)).hasMessageContaining("cannot rebuild");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            all         | ''                     | retention.ms: 3600000 | ''
            all         | log.retention.ms: 1000 | retention.ms: -1      | ''
            all         | ''                     | retention.bytes: 1000000000 | ''
            checkpoints | ''                     | retention.ms: 1000    | ''
            indexes     | ''                     | ''                    | delete-records: {partition: t-0}
            """)
    void acceptsFilesThatKafkaCanRebuild(String files, String properties, String config, String otherFault) {
        assertThatCode(() -> require(files, properties, config, otherFault)).doesNotThrowAnyException();
    }
}
