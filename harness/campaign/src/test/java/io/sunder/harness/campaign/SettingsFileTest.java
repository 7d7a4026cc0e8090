package io.sunder.harness.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Requirements;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsFileTest {
    private static final String TEXT = "name: calm\nproperties: {b: 2, a: 1}\n";

    @TempDir
    Path directory;

    private static String onProcesses(Scenario scenario, String text) {
        return SettingsFile.describe(scenario, Runtimes.named("process"), ImageSettings.none(), text);
    }

    private static String inContainers(Scenario scenario, String kafka) {
        ImageSettings images = ImageSettings.of(Map.of(), Map.of("kafka", kafka), Map.of());
        return SettingsFile.describe(scenario, Runtimes.named("docker"), images, TEXT);
    }

    @Test
    void unchangedAndNewScenariosDoNotConflict() {
        SettingsFile settings = new SettingsFile(directory);
        settings.add(Map.of("calm", "kafka:4.4.0"));
        settings.add(Map.of("other", "kafka:4.4.0"));

        assertEquals(Optional.empty(), settings.conflict(Map.of("calm", "kafka:4.4.0", "third", "x")));
        assertEquals(Optional.empty(), settings.conflict(Map.of("other", "kafka:4.4.0")));
    }

    @Test
    void anotherBrokerConflictsUntilTheFileIsCleared() {
        SettingsFile settings = new SettingsFile(directory);
        settings.add(Map.of("calm", "kafka:4.4.0"));

        String conflict = settings.conflict(Map.of("calm", "target-broker")).orElseThrow();
        assertTrue(conflict.contains("calm") && conflict.contains("kafka:4.4.0"), conflict);
        assertTrue(conflict.contains("target-broker"), conflict);
        settings.clear();
        assertEquals(Optional.empty(), settings.conflict(Map.of("calm", "target-broker")));
    }

    @Test
    void scenariosWithTheSameDifferenceShareALine() {
        SettingsFile settings = new SettingsFile(directory);
        settings.add(Map.of("a", "kafka:4.3.1, {x=1}, 45s", "b", "kafka:4.3.1, {}, 45s", "c", "kafka:4.4.0, {}, 45s"));
        Map<String, String> now = new TreeMap<>(
                Map.of("a", "kafka:4.4.0, {x=1}, 45s", "b", "kafka:4.4.0, {}, 45s", "c", "kafka:4.4.0, {y=2}, 45s"));
        now.put("d", "in neither");

        assertEquals(
                List.of("other settings (then kafka:4.3.1; now kafka:4.4.0): a, b", "other settings (now y=2): c"),
                settings.differences(now));
    }

    @Test
    void theDescriptionDependsOnEverythingButTheSeed() {
        Scenario scenario = ScenarioFile.parse("calm.yaml", TEXT);
        String description = onProcesses(scenario, TEXT);

        assertEquals(description, onProcesses(scenario.withSeed(99), TEXT));
        assertNotEquals(description, onProcesses(scenario.withTarget("target-broker"), TEXT));
        assertNotEquals(description, inContainers(scenario, ""));
        assertNotEquals(description, onProcesses(scenario, TEXT + "# changed\n"));
        assertNotEquals(
                description,
                onProcesses(scenario.withWorkload(scenario.workload().with(Workload.RATE, 1)), TEXT));
        assertNotEquals(description, onProcesses(scenario.requiring(Requirements.parse(List.of("durability"))), TEXT));
        assertTrue(description.startsWith("kafka:4.4.0, ") && description.contains(", a=1, b=2, "), description);
    }

    @Test
    void theDescriptionRevealsNoSecrets() {
        String text = "name: calm\nproperties: {ssl.key.password: hunter2}\n";
        String description = onProcesses(ScenarioFile.parse("calm.yaml", text), text);
        assertTrue(description.contains("ssl.key.password=[hidden]"), description);

        String other = text.replace("hunter2", "hunter3");
        assertEquals(description, onProcesses(ScenarioFile.parse("calm.yaml", other), other));
    }

    @Test
    void anotherImageIsAnotherBroker() {
        Scenario scenario = ScenarioFile.parse("calm.yaml", TEXT);
        assertNotEquals(inContainers(scenario, "mine:1"), inContainers(scenario, "mine:2"));
    }

    @Test
    void anotherBuildInTheSameDirectoryIsAnotherBroker() throws IOException {
        Path jar = Files.createDirectory(directory.resolve("libs")).resolve("kafka.jar");
        Files.writeString(jar, "one");
        Scenario scenario = ScenarioFile.parse("calm.yaml", TEXT).withTarget("kafka-home:" + directory);
        String description = onProcesses(scenario, TEXT);
        assertEquals(description, onProcesses(scenario, TEXT));

        Files.writeString(jar, "two");
        assertNotEquals(description, onProcesses(scenario, TEXT));
    }
}
