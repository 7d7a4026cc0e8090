package io.sunder.harness.io.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioSecrets;
import io.sunder.harness.scenario.ScenarioWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretSettingsTest {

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
                "s3.secret.access.key",
                "rsm.config.aws.secret.access.key",
                "rsm.config.azure.account.key",
                "rsm.config.gcs.credentials.json",
                "remote.s3.secretKey",
                "SASL_PASSWORD",
                "basic.auth.user.info",
                "AWS_SESSION_TOKEN",
                "PGPASSWORD",
                "azure.connectionString",
                "store.apikey",
                "db-pwd",
                "confluent.license",
                "hsm.pin",
                "Cookie",
                "plugin.password@orders",
                "KAFKA_SASL_JAAS_CONFIG",
                "delegation.token.master.key",
                "my.password.old",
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
                "key.serializer=org.example.Keys",
                "key.deserializer=a",
                "ssl.client.auth=required",
                "ssl.keymanager.algorithm=PKIX",
                "basic.auth.credentials.source=USER_INFO",
                "sasl.oauthbearer.token.endpoint.url=https://host:8443/token",
                "bypass.cache=1",
                "partitioner.ignore.keys=true",
                "tokenizer=plain",
                "use.token=true",
                "listeners=PLAINTEXT://token:9092,SSL://b:9093",
                "sasl.oauthbearer.client.credentials.client.id=me",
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://me:%s@registry:8081/path",
                "redis://:%s@cache",
                "app:%s@tcp(db)/orders",
                "./adapter \"password=\\\"%s\\\";\"",
                "{\"private_key_id\" : \"%s\"}",
                "https://%s@example.org/repository.git",
                "jdbc:postgresql://db/a?user=me&password=%s&ssl=true",
                "https://account.blob.example/c?sv=1&sig=%s",
                "a.LoginModule required username=\"me\" password=\"%s\";",
                "{\"type\":\"service_account\",\"private_key\":\"%s\"}",
                "PGPASSWORD=%s ./stop-broker 2",
                "./adapter --api-key %s --verbose",
                "curl -u admin:%s localhost",
                "curl -u 1001:%s localhost",
                "curl -u '_svc:%s' localhost",
                "curl -u :%s localhost",
                "curl -H 'Authorization:Bearer %s' localhost",
                "curl -H \"Authorization: Token %s\" localhost",
                "curl -H Private-Token:%s localhost",
                "wget --header='apikey:%s' localhost",
                "http localhost X-Api-Key:%s",
                "curl --cookie '%s' localhost",
                "curl -uadmin:%s localhost",
                "curl --proxy-user 7:%s localhost",
                "curl -H 'Authorization: Bearer %s' localhost",
                "config: {brokers: all, set: {ssl.key.password: %s}}",
                "\tssl.key.password = %s"
            })
    void credentialsInsideValuesAreHidden(String format) {
        String masked = format.formatted("[hidden]");
        assertEquals(masked, SecretSettings.maskedText(format.formatted("hunter2")));
        assertEquals(masked, SecretSettings.maskedText(masked));
        assertEquals(
                Map.of("plugin.option", masked),
                SecretSettings.masked(Map.of("plugin.option", format.formatted("x1"))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PGPASSWORD=$DB_PASSWORD ./stop --token \"${TOKEN}\" --password=$(cat file)",
                "docker run -u 1000:1000 --key orders image",
                "docker exec --user \"$UID:$GID\" broker true",
                "git fetch -u https://host/repository",
                "curl -H \"Authorization:Bearer $TOKEN\" -H \"Cookie: a=$A; b=${B}\" -H Accept:text/csv token:80",
                "test -e token && rm secret",
                "ssh me@host:22 kill"
            })
    void commandsWithoutSecretsAreUnchanged(String command) {
        assertEquals(command, SecretSettings.maskedText(command));
    }

    @Test
    void secretsInCommandsTopicsAndUrlsAreNotWrittenAndMustBeProvidedAgain() {
        Scenario scenario = ScenarioFile.parse("s.yaml", """
                name: s
                properties: {plugin.url: 'https://me:hunter2@host'}
                topics: [{name: t, config: {plugin.api.key: hunter2}}]
                workload: {client: ./adapter --password hunter2}
                faults: [{id: f1, at: 1s, run: TOKEN=hunter2 ./stop, heal: ./start, witness: ./is-down}]
                """);
        String text = ScenarioWriter.text(scenario);
        assertFalse(text.contains("hunter2"), text);
        String message = assertThrows(
                        ScenarioException.class, () -> ScenarioSecrets.require(ScenarioFile.parse("again", text)))
                .getMessage();
        for (String place : List.of("plugin.url", "in its topic t", "'client'", "its fault f1")) {
            assertTrue(message.contains(place), message);
        }
    }

    @Test
    void passwordsWithSlashesOrBracesAreHidden() {
        assertEquals("s3://AKIA:[hidden]@bucket", SecretSettings.maskedText("s3://AKIA:abc/def@bucket"));
        assertEquals("password=[hidden];", SecretSettings.maskedText("password={a;b};"));
        assertEquals("http://host:80/a@b", SecretSettings.maskedText("http://host:80/a@b"));
    }

    @Test
    void allCookiesOfAHeaderAreHidden() {
        assertEquals(
                "curl -H 'Cookie: [hidden]' localhost",
                SecretSettings.maskedText("curl -H 'Cookie: theme=dark; session=hunter2' localhost"));
    }
}
