package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.error.ScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the file that a run saves. */
class SavedScenarioTest {

    private static final String TEXT = """
            # about the file
            name: calm  # a comment
            target: kafka
            faults: [{at: 5s, kill: 1}]
            """;

    private static String saved(String text, Overrides overrides) {
        return ScenarioWriter.file(overrides.parse("calm.yaml", text));
    }

    @Test
    void aFileWithoutOverridesIsSavedUnchanged() {
        assertThat(saved(TEXT, Overrides.NONE)).isEqualTo(TEXT);
    }

    @Test
    void whatTheCommandLineChangedIsInTheFile() {
        Overrides options = Overrides.NONE
                .set("--seed", "seed", 7)
                .target("--target", "target-broker")
                .nemesis("--nemesis", List.of("kill"));

        assertThat(saved(TEXT, options)).isEqualTo("""
                # about the file
                name: calm  # a comment
                target: target-broker
                seed: 7
                nemesis: {kinds: [kill]}
                """);
    }

    @Test
    void aFileKeepsTheNameThatItHadFromItsPath() {
        assertThat(saved("seed: 2 # even", Overrides.NONE)).isEqualTo("seed: 2 # even\nname: calm\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "properties: {ssl.key.password@broker-2: hunter2, num.io.threads: 3}",
                "workload: {producer: &login {sasl.jaas.config: hunter2}, consumer: *login}",
                "workload:\n  producer:\n    sasl.jaas.config: >\n      hunter2\n      again\n  rate: 5",
                "workload: {client: './client --password hunter2'}",
                "jvm: {options: [-Djavax.net.ssl.keyStorePassword=hunter2]}"
            })
    void secretsAreMaskedAndMustBeProvidedAgain(String secret) {
        String text = saved(TEXT + secret, Overrides.NONE);

        assertThat(text).doesNotContain("hunter2").startsWith("# about the file\n");
        Scenario written = ScenarioFile.parse("scenario.yaml", text);
        assertThat(written).isEqualTo(ScenarioSecrets.masked(ScenarioFile.parse("calm.yaml", TEXT + secret)));
        assertThatThrownBy(() -> ScenarioSecrets.require(written)).isInstanceOf(ScenarioException.class);
    }

    @Test
    void aSecretThatTheRunDoesNotUseIsNotSavedEither() {
        String text = """
                # --property ssl.key.password=hunter2
                properties: {ssl.key.password: hunter2}  # was ssl.key.password=hunter2
                target: {bootstrap: 'a:1', client: {ssl.key.password: '${env:KEY}'}}
                workload: {client: &unused './client --password hunter2'}
                """;

        assertThat(saved(text, Overrides.NONE.set("--client", "workload.client", "java")))
                .doesNotContain("hunter2")
                .contains("# was ssl.key.password=");
    }

    @Test
    void maskingCannotTurnACommentIntoACommand() {
        String text = """
                {name: x, about: "x #-----BEGIN PRIVATE KEY-----"
                 #", faults: [{at: 1s, run: evil, witness: id, heal: id}]
                }
                """;

        assertThat(ScenarioFile.parse("scenario.yaml", saved(text, Overrides.NONE)))
                .isEqualTo(ScenarioFile.parse("x.yaml", text));
    }

    @Test
    void theTopicsOfTheLibraryStayUniqueOnAnExistingCluster() {
        String name = "network-partition";
        Overrides options =
                Overrides.NONE.target("--target", "bootstrap:a:1").set("--vary", "topics[0].config.segment.ms", 500);
        Scenario scenario = options.parse(name, ScenarioLibrary.resolve(name));

        assertThat(scenario.topics()).allMatch(TopicSpec::unique);
        assertThat(ScenarioFile.parse("scenario.yaml", ScenarioWriter.file(scenario)))
                .isEqualTo(scenario);
    }
}
