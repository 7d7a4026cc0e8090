package io.sunder.harness.io.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioSecrets;
import io.sunder.harness.scenario.ScenarioWriter;
import org.junit.jupiter.api.Test;

/** Tests the secrets in the faults and workloads of extensions. */
class SecretsOfExtensionsTest {
    private static final String TEXT = """
            name: s
            properties: {ssl.key.password@2: hunter2}
            workload: {producer: {sasl.jaas.config: hunter2}, consumer: {ssl.truststore.password: hunter2}}
            faults: [{id: f1, at: 1s, config: {brokers: all, set: {listener.name.client.ssl.keystore.password: hunter2}}}]
            """;

    @Test
    void aWrittenScenarioListsItsMissingSecrets() {
        Scenario scenario = ScenarioFile.parse("s.yaml", TEXT);
        ScenarioSecrets.require(scenario);
        assertEquals(scenario, ScenarioFile.parse("again", ScenarioWriter.textWithSecrets(scenario)));

        Scenario written = ScenarioFile.parse("scenario.yaml", ScenarioWriter.text(scenario));
        assertEquals(ScenarioSecrets.masked(scenario), written);
        String message = assertThrows(ScenarioException.class, () -> ScenarioSecrets.require(written))
                .getMessage();
        assertTrue(message.contains("ssl.key.password@2 (--property ssl.key.password@2=VALUE"), message);
        assertTrue(message.contains("sasl.jaas.config (in its workload's 'producer')"), message);
        assertTrue(message.contains("ssl.truststore.password (in its workload's 'consumer')"), message);
        assertTrue(message.contains("listener.name.client.ssl.keystore.password (in its fault f1)"), message);
    }
}
