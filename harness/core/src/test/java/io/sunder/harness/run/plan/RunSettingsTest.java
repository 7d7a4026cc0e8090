package io.sunder.harness.run.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunSettingsTest {
    private static final String TEXT = """
            # as run by: sunder run calm.yaml
            name: calm  # a comment
            target: kafka
            faults: [{at: 5s, kill: 1}]
            """;
    private static final Scenario WRITTEN = ScenarioFile.parse("calm.yaml", TEXT);

    private static RunSettings settings(Scenario scenario, String text) {
        return new RunSettings(scenario, text, Path.of("store"), new LinkEngine.Auto(), Duration.ofSeconds(60));
    }

    @Test
    void aFileWithoutOverridesIsSavedUnchanged() {
        assertEquals(TEXT, settings(WRITTEN, TEXT).scenarioFile());
        assertEquals(TEXT, settings(WRITTEN.withTarget("kafka:4.4.0"), TEXT).scenarioFile());
    }

    @Test
    void whatTheCommandLineChangedIsInTheFile() {
        Scenario changed = ScenarioFile.parse(
                "calm.yaml",
                TEXT,
                Overrides.NONE
                        .set("--seed", 7, "seed")
                        .target("--target", "target-broker")
                        .nemesis("--nemesis", List.of("kill")));
        String text = settings(changed, TEXT).scenarioFile();

        assertTrue(text.startsWith("# as run by: sunder run calm.yaml\n"), text);
        assertEquals(changed, ScenarioFile.parse("scenario.yaml", text));
        assertEquals(Optional.of(TEXT), settings(WRITTEN.withSeed(7), TEXT).writtenFile());
        assertEquals(Optional.empty(), settings(WRITTEN, TEXT).writtenFile());
    }

    @Test
    void secretsAreOmittedFromTheSavedFile() {
        String secret = TEXT + "properties: {ssl.key.password: hunter2, num.io.threads: 3}\n";
        Scenario scenario = ScenarioFile.parse("calm.yaml", secret);
        String text = settings(scenario, secret).scenarioFile();

        assertEquals(Optional.empty(), settings(scenario, secret).writtenFile());

        assertFalse(text.contains("hunter2"), text);
        assertTrue(text.startsWith("# as run by: sunder run calm.yaml\n"), text);
        Scenario written = ScenarioFile.parse("scenario.yaml", text);
        assertThrows(ScenarioException.class, () -> settings(written, text));
        assertEquals(scenario, written.withCluster(scenario.cluster()));
    }

    @Test
    void aFileThatIsValidOnlyWithOverridesIsRewritten() {
        String four = TEXT.replace("kill: 1", "kill: 4");
        Scenario changed = ScenarioFile.parse("calm.yaml", four, Overrides.NONE.set("--brokers", 4, "brokers"));
        assertEquals(
                changed,
                ScenarioFile.parse("scenario.yaml", settings(changed, four).scenarioFile()));
    }

    @Test
    void maskingCannotTurnACommentIntoACommand() {
        String text = """
                {name: x, about: "x #-----BEGIN PRIVATE KEY-----"
                 #", faults: [{at: 1s, run: evil, witness: id, heal: id}]
                }
                """;
        String saved = settings(ScenarioFile.parse("x.yaml", text), text).scenarioFile();

        assertEquals(List.of(), Privileges.of(ScenarioFile.parse("scenario.yaml", saved)));
    }
}
