package io.sunder.harness.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.ScenarioFile;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parsing of node faults. */
class NodeFaultsReadTest {
    private static FaultSpec read(String fault) {
        return ScenarioFile.parse("s", "name: s\ncontrollers: 3\nfaults: [{at: 1s, " + fault + "}]")
                .faults()
                .get(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stop: leader(orders-0), restart-after: 4s                      | StopFault[nodes=leader(orders-0)]
            stop: [1, controller], for: 4s                                 | StopFault[nodes=[1, controller]]
            rolling-restart: brokers                                       | RollingFault[nodes=[1, 2, 3], eachWithin=PT1M, upgrade=Optional.empty]
            rolling-restart: controllers                                   | RollingFault[nodes=[101, 102, 103], eachWithin=PT1M, upgrade=Optional.empty]
            rolling-restart: all                                           | RollingFault[nodes=[101, 102, 103, 1, 2, 3], eachWithin=PT1M, upgrade=Optional.empty]
            rolling-restart: {nodes: [3, leader(orders-0)], each-within: 9s} | RollingFault[nodes=[3, leader(orders-0)], eachWithin=PT9S, upgrade=Optional.empty]
            upgrade: kafka:4.4.0                                           | RollingFault[nodes=[101, 102, 103, 1, 2, 3], eachWithin=PT1M, upgrade=Optional[Upgrade[target=kafka:4.4.0, finalizing=false]]]
            upgrade: {to: kafka:4.4.0, nodes: brokers, finalize: true, each-within: 2m} | RollingFault[nodes=[1, 2, 3], eachWithin=PT2M, upgrade=Optional[Upgrade[target=kafka:4.4.0, finalizing=true]]]
            """)
    void isRead(String fault, String action) {
        Fault read = read(fault).fault();
        assertEquals(action, read.toString());
        assertTrue(fault.startsWith(read.name() + ":"));
    }

    @ParameterizedTest
    @CsvSource({"'stop: 2, restart-after: 4s'", "'stop: 2, for: 4s'"})
    void lasts(String fault) {
        assertEquals(Duration.ofSeconds(4), read(fault).duration());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            stop: 4                                       | there is no node 4
            rolling-restart: {each-within: 9s}            | the key 'nodes' is missing
            rolling-restart: {nodes: brokers, pause: 1s}  | unknown key 'pause'
            upgrade: pulsar                               | unknown target 'pulsar'
            rolling-restart: everybody                    | 'everybody' is not a node
            rolling-restart: brokers, restart-after: 2s   | applies only to kill and other
            """)
    void isRefused(String fault, String why) {
        ScenarioException refused = assertThrows(ScenarioException.class, () -> read(fault));
        assertTrue(refused.getMessage().contains(why), refused.getMessage());
    }
}
