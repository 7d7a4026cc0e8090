package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.run.ValidationTest;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests Kafka's rules for topics on the faults that change one, and on the whole library. */
class TopicRulesOfExtensionsTest {
    private static void require(String target, String rest) {
        String text = rest.replace("DELETION", "{at: 2s, delete-records: {partition: t-0}}");
        ValidationTest.require(ScenarioFile.parse("s", "{name: s, target: '" + target + "', " + text + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kafka       | faults: [{at: 1s, config: {topic: orders, set: {cleanup.policy: compcat}}}] | 'f1' (config): Invalid value
            kafka       | topics: [{name: t, config: {cleanup.policy: compact}}], faults: [DELETION]          | of t, which is only compacted
            kafka       | topics: [{name: t}], properties: {log.cleanup.policy: compact}, faults: [DELETION]  | of t, which is only compacted
            """)
    void whatKafkaWouldRejectIsRefused(String target, String rest, String message) {
        assertThatThrownBy(() -> require(target, rest)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kafka       | topics: [{name: t, config: {cleanup.policy: 'compact,delete'}}], faults: [DELETION]
            kafka       | topics: [{name: t}, {name: u, config: {cleanup.policy: compact}}], faults: [DELETION]
            kafka       | topics: [{name: t, config: {cleanup.policy: compact}}], faults: [{at: 1s, config: {topic: t, set: {cleanup.policy: delete}}}, DELETION]
            """)
    void whatCanWorkIsAccepted(String target, String rest) {
        require(target, rest);
    }

    static List<String> library() {
        return ScenarioLibrary.names();
    }

    @ParameterizedTest
    @MethodSource("library")
    void theLibraryIsAccepted(String name) {
        ValidationTest.require(
                ScenarioFile.parse(name, ScenarioLibrary.text(name).orElseThrow()));
    }
}
