package io.sunder.extension.kafka.part;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.run.ValidationTest;
import io.sunder.harness.scenario.ScenarioFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemotePrefixesTest {
    private static void require(String target, String rest) {
        String keys = rest.replace("ENABLED", "remote.log.storage.system.enable: true")
                .replace("TIERED", "topics: [{name: t, config: {remote.storage.enable: true}}]");
        ValidationTest.require(ScenarioFile.parse("s", "{name: s, target: " + target + ", " + keys + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            target-broker | TIERED                | needs a release of Apache Kafka
            target-broker | properties: {ENABLED} | needs a release of Apache Kafka
            kafka | TIERED | need 'remote.log.storage.system.enable: true'
            kafka | properties: {remote.log.storage.system.enable@2: true} | must be set for all nodes
            kafka | properties: {ENABLED}, topics: [{name: t, config: {remote.storage.enable: true, cleanup.policy: compact}}] | does not compact
            kafka | properties: {ENABLED}, faults: [{at: 1s, remote-store-error: 1}] | needs a tiered topic
            kafka | properties: {ENABLED, remote.log.storage.manager.class.name: a.B}, TIERED, faults: [{at: 1s, slow-remote-store: 1}] | Sunder's remote store
            kafka | properties: {ENABLED}, TIERED, faults: [{at: 1s, config: {topic: t, set: {remote.storage.enable: false}}}] | cannot change
            """)
    void refuses(String target, String rest, String message) {
        assertThatThrownBy(() -> require(target, rest)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka:3.9.1   | properties: {ENABLED}, TIERED, faults: [{at: 1s, slow-remote-store: leader(__remote_log_metadata-0)}]
            kafka         | properties: {ENABLED, remote.log.storage.manager.class.name: a.B}, TIERED
            bootstrap:b:1 | TIERED
            """)
    void accepts(String target, String rest) {
        assertThatCode(() -> require(target, rest)).doesNotThrowAnyException();
    }
}
