package io.sunder.harness.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretSettingsTest {
    private static final String TEXT = """
            name: s
            properties: {ssl.key.password@2: hunter2}
            workload: {producer: {sasl.jaas.config: hunter2}, consumer: {ssl.truststore.password: hunter2}}
            faults: [{id: f1, at: 1s, config: {brokers: all, set: {listener.name.client.ssl.keystore.password: hunter2}}}]
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sasl.jaas.config",
                "ssl.keystore.key",
                "ssl.keystore.password",
                "ssl.key.password@2",
                "listener.name.client.plain.sasl.jaas.config",
                "listener.name.client.ssl.keystore.key@1",
                "sasl.oauthbearer.client.credentials.client.secret",
                "password.encoder.secret",
                "delegation.token.secret.key",
                "ssl.key.pem",
                "sasl.oauthbearer.config",
                "my.plugin.password"
            })
    void secretsAreHiddenInMapsAndOnCommandLines(String name) {
        assertEquals(Map.of(name, "[hidden]"), SecretSettings.masked(Map.of(name, "hunter2=")));
        assertEquals(name + "=[hidden]", SecretSettings.masked(name + "=hunter2=\nx"));
        assertEquals("--property=" + name + "=[hidden]", SecretSettings.masked("--property=" + name + "=hunter2"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.keystore.location=/a",
                "password.encoder.iterations=4096",
                "delegation.token.max.lifetime.ms=1",
                "--seed=7",
                "--property",
                "quickstart",
                "ssl.key.password=${env:KEY}"
            })
    void everythingElseIsShown(String word) {
        assertEquals(word, SecretSettings.masked(word));
        String[] parts = word.split("=", 2);
        Map<String, String> settings = Map.of(parts[0], parts.length == 1 ? "" : parts[1]);
        assertEquals(settings, SecretSettings.masked(settings));
    }

    @Test
    void aWrittenScenarioListsItsMissingSecrets() {
        Scenario scenario = ScenarioFile.parse("s.yaml", TEXT);
        scenario.requireSecrets();
        assertEquals(scenario, ScenarioFile.parse("again", ScenarioWriter.textWithSecrets(scenario)));

        Scenario written = ScenarioFile.parse("scenario.yaml", ScenarioWriter.text(scenario));
        assertEquals(scenario.withoutSecrets(), written);
        String message =
                assertThrows(ScenarioException.class, written::requireSecrets).getMessage();
        assertTrue(message.contains("ssl.key.password@2 (--property ssl.key.password@2=VALUE"), message);
        assertTrue(message.contains("sasl.jaas.config (in its workload's 'producer')"), message);
        assertTrue(message.contains("ssl.truststore.password (in its workload's 'consumer')"), message);
        assertTrue(message.contains("listener.name.client.ssl.keystore.password (in its fault f1)"), message);
    }
}
