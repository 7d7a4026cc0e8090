package io.sunder.harness.scenario;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which nodes a fault on a disk can select. */
class DiskFaultTargetsTest {
    private static Scenario scenario(String workload, String faults) {
        return ScenarioFile.parse("s", "{name: s, workload: {name: " + workload + "}, faults: [" + faults + "]}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            txn | {at: 1s, corrupt: {node: leader(__transaction_state-0)}} | partition
            """)
    void isRefused(String workload, String faults, String problem) {
        String message = assertThrows(ScenarioException.class, () -> scenario(workload, faults))
                .getMessage();
        assertTrue(message.contains(problem), message);
    }
}
