package io.sunder.harness.run.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import org.junit.jupiter.api.Test;

class RuntimesTest {
    private static final Scenario SCENARIO = ScenarioFile.parse("test", "name: test");

    @Test
    void anExistingClusterNeedsNoContainers() {
        Scenario existing =
                SCENARIO.document().withTarget("bootstrap:127.0.0.1:9092").compile();

        assertFalse(existing.startsNodes());
        assertFalse(Runtimes.byDefault(existing).mayUseImages());
    }

    @Test
    void aRunOnProcessesIsRepeatedOnTheDefaultEvenIfItsTargetIsGone() {
        assertEquals(
                Runtimes.byDefault(),
                Runtimes.forRepeating(
                        Runtimes.named("process"),
                        SCENARIO.document().withTarget("deleted.yaml").compile()));
    }
}
