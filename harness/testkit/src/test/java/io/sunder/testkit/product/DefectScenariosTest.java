package io.sunder.testkit.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that the defect catalogue and the scenario library agree. */
class DefectScenariosTest {
    private static DefectCatalogue catalogue() throws IOException {
        return DefectCatalogue.parse(Files.readString(
                Path.of("../../target-broker/src/main/resources/io/sunder/broker/defect/defects.tsv")));
    }

    @Test
    void everyScenarioOfADefectBelongsToOneAndIsForTheBuiltInBroker() throws IOException {
        Map<String, PlantedDefect> byScenario =
                catalogue().defects().stream().collect(Collectors.toMap(PlantedDefect::scenario, d -> d));
        List<String> names = ScenarioLibrary.names().stream()
                .filter(name -> name.startsWith("defect-"))
                .toList();
        assertFalse(names.isEmpty());
        for (String name : names) {
            PlantedDefect defect = byScenario.get(name);
            assertTrue(byScenario.containsKey(name), name);
            Scenario scenario = ScenarioFile.parse(name, defect.scenarioText().orElseThrow());
            assertEquals("target-broker", scenario.namedTarget().name(), name);
            assertEquals("valid", scenario.expected().describe(), name);
            assertFalse(scenario.cluster().properties().containsKey("sunder.defect"), name);
        }
    }

    @Test
    void everyDefectNamesAKnownAnomaly() throws IOException {
        for (PlantedDefect defect : catalogue().defects()) {
            assertTrue(AnomalyKind.named(defect.anomaly()).isPresent(), defect.id());
        }
    }

    @Test
    void theErrorForAnUnknownIdSuggestsTheClosestOne() throws IOException {
        DefectCatalogue catalogue = catalogue();
        assertEquals("KIP-101", catalogue.find("kip-101").id());
        String message = assertThrows(IllegalArgumentException.class, () -> catalogue.find("kip-102"))
                .getMessage();
        assertTrue(message.contains("did you mean 'KIP-101'?"), message);
        assertThrows(ClusterException.class, () -> DefectCatalogue.parse("KIP-101\tlost-write\n"));
    }
}
