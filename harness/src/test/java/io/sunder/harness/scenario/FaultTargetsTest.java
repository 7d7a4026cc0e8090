package io.sunder.harness.scenario;

import io.sunder.harness.cluster.FetchTap.Fetch;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.ParameterizedTest;
import io.sunder.harness.yaml.ScenarioException;
import org.junit.jupiter.params.provider.ValueSource;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
/** What faults may aim at, and when. */
class FaultTargetsTest {
private static Scenario scenario(String workload, String faults) {
return ScenarioFile.parse("s", "{name: s, workload: {name: " + workload + "}, faults: [" + faults + "]}"); }

@ParameterizedTest @ValueSource(strings = {
"{at: 1s, kill: leader(__consumer_offsets-0)}",
"{at: 1s, hold: {links: client, api: EndTxn, message: request, transactional-id: a}}",
"{when: {leader-changed: __transaction_state-0}, stop: not(txn-coordinator(a))}",
"{at: 1s, elect: {partition: __transaction_state-0, leader: isr-follower(__transaction_state-0)}}",
})
void isWrittenAsItWasRead(String fault) {
Scenario read = scenario("txn", fault);
assertEquals(read, ScenarioFile.parse("again", ScenarioWriter.text(read))); }

@ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            log | {at: 1s, kill: leader(__transaction_state-0)} | the internal ones of its workload: []
            txn | {at: 1s, elect: {partition: __transaction_state-0, type: unclean}} | can't have an unclean election
            txn | {at: 1s, corrupt: {node: leader(__transaction_state-0)}} | partition
            log | {at: 1s, kill: not(leader(nope-0))} | has a partition 'nope-0'
            log | {at: 1s, kill: not(controller)} | chooses among brokers
            txn | {at: 1s, hold: {links: client, api: EndTxn, message: response, transactional-id: a}} | only requests of
            txn | {at: 1s, hold: {links: client, api: Fetch, message: request, transactional-id: a}} | only requests of
            """)
void isRefused(String workload, String faults, String problem) {
String message = assertThrows(ScenarioException.class, () -> scenario(workload, faults)).getMessage();
assertTrue(message.contains(problem), message); } }
