package io.sunder.harness.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.ScenarioFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parsing of the faults on disks and clocks. */
class MachineFaultsReadTest {
    private static FaultSpec read(String fault) {
        return ScenarioFile.parse("s", "name: s\ncontrollers: 3\nfaults: [{at: 1s, " + fault + "}]")
                .faults()
                .get(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            corrupt: follower(orders-0)                                    | CorruptFault[nodes=follower(orders-0), partition=orders-0, how=FLIP, where=TAIL]
            corrupt: {node: 2, partition: orders-1, how: truncate, where: any} | CorruptFault[nodes=2, partition=orders-1, how=TRUNCATE, where=ANY]
            corrupt: {node: leader(orders-1), where: index}                | CorruptFault[nodes=leader(orders-1), partition=orders-1, how=FLIP, where=INDEX]
            clock-skew: {nodes: leader(orders-0), by: -10m}                | ClockSkewFault[nodes=leader(orders-0), by=PT-10M]
            clock-skew: {nodes: controller, by: 1.5s}                      | ClockSkewFault[nodes=controller, by=PT1.5S]
            disk-full: leader(orders-0)                                    | DiskFullFault[nodes=leader(orders-0), megabytes=64]
            disk-full: {nodes: [1, 2], megabytes: 32}                      | DiskFullFault[nodes=[1, 2], megabytes=32]
            """)
    void isRead(String fault, String action) {
        Fault read = read(fault).fault();
        assertEquals(action, read.toString());
        assertTrue(fault.startsWith(read.name() + ":"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            corrupt: 2                                    | the key 'partition' is missing
            corrupt: {node: 2, partition: orders-7}       | no topic of this scenario has a partition 'orders-7'
            corrupt: {node: controller, partition: orders-0} | 'controller' is a controller
            corrupt: {node: 2, partition: orders-0, how: melt}   | 'melt' is not a type of corruption
            corrupt: {node: 2, partition: orders-0, where: here} | 'here' is not a location
            clock-skew: {nodes: 1, by: 0s}                | '0s' is not a clock offset
            clock-skew: {nodes: 1, by: fast}              | 'fast' is not a clock offset
            disk-full: controller                         | 'controller' is a controller
            disk-full: {nodes: 1, megabytes: 1}           | 1 is out of range
            """)
    void isRefused(String fault, String why) {
        ScenarioException refused = assertThrows(ScenarioException.class, () -> read(fault));
        assertTrue(refused.getMessage().contains(why), refused.getMessage());
    }
}
