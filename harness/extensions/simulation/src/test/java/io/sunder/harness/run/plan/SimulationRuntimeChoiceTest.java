package io.sunder.harness.run.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when a run is simulated. */
class SimulationRuntimeChoiceTest {
    private static final Scenario SCENARIO = ScenarioFile.parse("test", "name: test");

    @Test
    void aSimulatedRunIsRepeatedInSimulation() {
        ClusterRuntime simulation = Runtimes.forExactReplay();

        assertEquals(simulation, Runtimes.forRepeating(simulation, SCENARIO));
    }

    @Test
    void anImageOfTheNodesImpliesContainersAndRulesOutOtherRuntimes() {
        Scenario withImage = ScenarioFile.parse("test", "{name: test, images: {kafka: 'mine:1'}}");
        RuntimeChoice named = choice(Map.of("kafka", "mine:1"));
        ClusterRuntime simulation = Runtimes.forExactReplay();

        assertTrue(runtime(named, SCENARIO).mayUseImages());
        assertTrue(runtime(RuntimeChoice.NONE, withImage).mayUseImages());
        assertThrows(ScenarioException.class, () -> named.on(simulation));
        assertThrows(ScenarioException.class, () -> runtime(RuntimeChoice.NONE.on(simulation), withImage));
        assertEquals(Runtimes.byDefault(), runtime(choice(Map.of("toxiproxy", "mirror:1")), SCENARIO));
    }

    private static RuntimeChoice choice(Map<String, String> images) {
        return new RuntimeChoice(Optional.empty(), Optional.empty(), images, Optional.empty());
    }

    private static ClusterRuntime runtime(RuntimeChoice choice, Scenario scenario) {
        return choice.settings(scenario, Path.of("store"), Duration.ofMinutes(1))
                .runtime();
    }
}
