package io.sunder.harness.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which targets are valid for a fault, and when. */
class FaultTargetsTest {
    private static Scenario scenario(String workload, String faults) {
        return ScenarioFile.parse("s", "{name: s, workload: {name: " + workload + "}, faults: [" + faults + "]}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{at: 1s, kill: leader(__consumer_offsets-0)}",
                "{at: start, blackhole: {from: [1, 2], to: 101}, for: 5s}",
                "{at: 1s, hold: {links: client, api: EndTxn, message: request, transactional-id: a}}",
                "{when: {leader-changed: __transaction_state-0}, stop: not(txn-coordinator(a))}",
                "{at: 1s, elect: {partition: __transaction_state-0, leader: isr-follower(__transaction_state-0)}}",
            })
    void isWrittenAsItWasRead(String fault) {
        Scenario read = scenario("txn", fault);
        assertEquals(read, ScenarioFile.parse("again", ScenarioWriter.text(read)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            log | {at: 1s, kill: leader(__transaction_state-0)} | the workload's internal partitions are []
            txn | {at: 1s, elect: {partition: __transaction_state-0, type: unclean}} | cannot have an unclean election
            log | {at: 1s, kill: not(leader(nope-0))} | has a partition 'nope-0'
            log | {at: 1s, kill: not(controller)} | chooses among brokers
            log | {at: start, kill: 1, for: 1s} | supports only link faults
            log | {at: start, cut: {from: [1, any], to: 101}, for: 1s} | roles and partitions do not exist yet
            log | {at: start, cut: 1>101} | needs 'for'
            log | {at: start, cut: 1>101, for: 1s}, {after: f1, kill: 1} | healed before the workload
            txn | {at: 1s, hold: {links: client, api: EndTxn, message: response, transactional-id: a}} | only requests of
            txn | {at: 1s, hold: {links: client, api: Fetch, message: request, transactional-id: a}} | only requests of
            """)
    void isRefused(String workload, String faults, String problem) {
        String message = assertThrows(ScenarioException.class, () -> scenario(workload, faults))
                .getMessage();
        assertTrue(message.contains(problem), message);
    }
}
