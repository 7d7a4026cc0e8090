package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.run.ValidationTest;
import io.sunder.harness.scenario.ScenarioFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicRulesTest {
    private static void require(String target, String rest) {
        String text = rest.replace("DELETION", "{at: 2s, delete-records: {partition: t-0}}");
        ValidationTest.require(ScenarioFile.parse("s", "{name: s, target: '" + target + "', " + text + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kafka       | topics: [{name: t, config: {cleanup.policy: compcat}}]          | the topic t: Invalid value compcat for configuration cleanup.policy: String must be one of: compact, delete
            kafka:3.9.1 | topics: [{name: t, config: {cleanup.policy: 'compact,delet'}}]  | Invalid value delet
            kafka       | topics: [{name: t, config: {segment.ms: 2s}}]                   | Not a number of type LONG
            kafka       | topics: [{name: t, config: {compression.type: zip}}]            | String must be one of
            kafka       | properties: {log.cleanup.policy@2: compcat}                     | the property log.cleanup.policy@2: Invalid value
            kafka:4.4.0 | features: {metadata.version: 1}  | is 1, but the target supports the levels from 7 to 33
            kafka:4.4.0 | features: {metadata.version: 99} | is 99, but the target supports the levels from 7 to 33
            kafka:3.9.1 | features: {metadata.version: 22} | from 4 to 21
            kafka:9.0.0 | features: {metadata.version: 6}  | from 7 on
            kafka:3.9.1 | workload: {name: share}          | needs share groups
            kafka:4.0.0 | workload: {name: share}          | needs share groups
            """)
    void whatKafkaWouldRejectIsRefused(String target, String rest, String message) {
        assertThatThrownBy(() -> require(target, rest)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kafka:3.9.1 | topics: [{name: t, config: {cleanup.policy: 'compact, delete', segment.bytes: 100}}]
            kafka       | topics: [{name: t, config: {cleanup.policy: '', plugin.of.mine: x}}]
            kafka:9.0.0 | topics: [{name: t, config: {cleanup.policy: future}}], features: {metadata.version: 99}
            kafka:4.4.0 | features: {metadata.version: 7}
            kafka:4.4.0 | features: {metadata.version: 33}
            kafka:4.4.0 | features: {metadata.version: 34}, properties: {unstable.feature.versions.enable: true}
            kafka:4.1.1 | workload: {name: share}, features: {share.version: 1}
            """)
    void whatCanWorkIsAccepted(String target, String rest) {
        require(target, rest);
    }
}
