package io.sunder.harness.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Fault;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the errors in the faults of this extension. */
class KafkaFaultsSyntaxTest {
    private static Scenario parse(String text) {
        return ScenarioFile.parse("s.yaml", text);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "name: x\\nfaults: [{at: 1s, wipe: 101}]"                       | only brokers can lose their data
            "name: x\\nfaults: [{at: 1s, lose-unflushed: [1, controller]}]" | 'controller' is a controller
            "name: x\\nfaults: [{at: 1s, reassign: {partition: orders-0, to: any}}]" | 'any' is not a list of brokers; rotate or random
            "name: x\\nfaults: [{at: 1s, reassign: {partition: orders-0, to: [1, 1]}}]" | a list of distinct brokers
            "name: x\\nfaults: [{at: 1s, reassign: {partition: orders-0, to: [1, 4]}}]" | there is no broker '4'
            "name: x\\nfaults: [{at: 1s, throttle-replication: {partition: orders-0, bytes-per-second: 0}}]" | 0 is out of range
            "name: x\\nfaults: [{at: 1s, config: {set: {a: 1}}}]"           | the key 'topic' or 'brokers' is missing
            "name: x\\nfaults: [{at: 1s, config: {topic: nope, set: {a: 1}}}]" | there is no topic 'nope'
            "name: x\\nfaults: [{at: 1s, config: {brokers: controller, set: {a: 1}}}]" | only brokers have settings that can be changed
            "name: x\\nfaults: [{at: 1s, config: {brokers: all, set: {min.insync.replicas: 1}}}]" | set it for a topic instead
            "name: x\\nworkload: {name: group}\\nfaults: [{at: 1s, config: {topic: __consumer_offsets, set: {unclean.leader.election.enable: true}}}]" | cannot be changed for an internal topic
            "name: x\\nfaults: [{at: 1s, config: {topic: orders, set: {}}}]" | at least one setting was expected
            """)
    void saysWhereAndWhatIsWrong(String text, String problem) {
        ScenarioException error =
                assertThrows(ScenarioException.class, () -> parse(text == null ? "" : text.replace("\\n", "\n")));

        assertTrue(error.getMessage().contains(problem), error.getMessage());
    }

    private static Fault fault(String fault) {
        return parse("name: x\nfaults: [{at: 1s, " + fault + "}]")
                .faults()
                .get(0)
                .fault();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            reassign: {partition: orders-0, to: [broker-2]} | reassign: {partition: orders-0, to: [2]}
            """)
    void acceptsTheNamesThatSunderPrints(String printed, String plain) {
        assertEquals(fault(plain), fault(printed));
    }
}
