package io.sunder.harness.run.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the workload of a run whose faults will change settings. */
class WorkloadWithAdminFaultsTest {

    @Test
    void aTopicThatIsToBeCompactedLaterTakesOnlyRecordsWithKeys() {
        assertEquals(50, keys(of("properties: {log.cleanup.policy: compact}")));
        String later = "faults: [{at: 5s, config: {topic: orders, set: {cleanup.policy: compact}}, for: 5s}]";
        assertEquals(50, keys(of(later)));
    }

    private static int keys(Scenario scenario) {
        return keys(scenario, "orders");
    }

    private static int keys(Scenario scenario, String topic) {
        return RunWorkload.addresses(scenario, "127.0.0.1:1", Map.of()).recordKeys(topic, scenario.workload());
    }

    private static Scenario of(String text) {
        return ScenarioFile.parse("s.yaml", "name: x\n" + text);
    }
}
