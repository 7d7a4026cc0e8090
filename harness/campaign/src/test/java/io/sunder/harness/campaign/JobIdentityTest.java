package io.sunder.harness.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.campaign.runs.JobFile;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.trust.Seal.SecretDigest;
import io.sunder.harness.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobIdentityTest {
    @TempDir
    Path directory;

    private static JobIdentity identity(String keys) {
        return identity(keys, "process");
    }

    private static JobIdentity identity(String keys, String runtime) {
        String text = "{name: calm, " + keys + "}";
        return JobIdentity.of(RuntimeChoice.NONE
                .on(Runtimes.named(runtime))
                .settings(ScenarioFile.parse("calm.yaml", text), Path.of(""), RunSettings.DEFAULT_READY_TIMEOUT));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            target: kafka:4.3.1                   | target: kafka:4.4.0                   | target was kafka:4.3.1
            brokers: 3                            | brokers: 4                            | brokers was 3 and is now 4
            properties: {}                        | properties: {a: 1}                    | properties.a was not set
            workload: {rate: 1}                   | workload: {rate: 2}                   | workload.rate
            workload: {producer: {acks: 1}}       | workload: {producer: {acks: all}}     | workload.producer
            faults: [{at: 1s, kill: 1}]           | faults: [{at: 1s, kill: 2}]           | faults
            faults: [{at: 1s, pause: 1, for: 1s}] | faults: [{at: 1s, pause: 1, for: 5s}] | faults
            nemesis: {kinds: kill}                | nemesis: {kinds: pause}               | nemesis.kinds
            require: contract                     | require: order                        | require
            contract: {acks: 1}                   | contract: {acks: all}                 | contract.acks
            expect: valid                         | expect: unknown                       | expect
            properties: {ssl.key.password: a}     | properties: {ssl.key.password: b}     | a secret in properties.ssl.key.password
            """)
    void aChangedScenarioIsAnotherJob(String before, String after, String difference) {
        assertThat(identity(before).differencesFrom(identity(before))).isEmpty();
        assertThat(identity(after).differencesFrom(identity(before))).anyMatch(one -> one.startsWith(difference));
    }

    @Test
    void theSeedTheDescriptionAndTheSpellingDoNotCount() {
        assertThat(identity("seed: 9, about: Calm., brokers: 3, target: kafka, properties: {b: 2, a: 1}"))
                .isEqualTo(identity("properties: {a: '1', b: 2}"));
    }

    @Test
    void anotherRuntimeOrImageIsAnotherJob() {
        assertThat(identity("", "docker").differencesFrom(identity("")))
                .containsExactly("runtime was process and is now docker");
        assertThat(identity("images: {kafka: 'mine:2'}", "docker")
                        .differencesFrom(identity("images: {kafka: 'mine:1'}", "docker")))
                .contains("image of kafka was mine:1 and is now mine:2");
    }

    @Test
    void anotherBuildInTheSameDirectoryIsAnotherJob() throws IOException {
        Path jar = Files.writeString(
                Files.createDirectory(directory.resolve("libs")).resolve("kafka.jar"), "one");
        String target = "target: 'kafka-home:" + directory + "'";
        JobIdentity first = identity(target);
        Files.writeString(jar, "two");

        assertThat(identity(target).differencesFrom(first))
                .singleElement()
                .asString()
                .startsWith("build");
        assertThat(identity(target).onAnyBuild().hash())
                .isEqualTo(first.onAnyBuild().hash());
    }

    @Test
    void noSecretIsSavedAndNoGuessCanBeConfirmed() throws IOException {
        JobIdentity secret =
                identity("properties: {ssl.key.password: hunter2}").with("--fault", "run: curl -u me:hunter2 host");
        JobIdentity guess =
                identity("properties: {ssl.key.password: hunter3}").with("--fault", "run: curl -u me:hunter3 host");
        new JobFile(directory).write(Map.of("calm", secret));

        assertThat(Files.readString(directory.resolve(JobFile.NAME))).doesNotContain("hunter2");
        assertThat(guess.hash()).isEqualTo(secret.hash());
        assertThat(guess.differencesFrom(new JobFile(directory).read().get("calm")))
                .containsExactly("a secret in --fault changed", "a secret in properties.ssl.key.password changed");
    }

    @Test
    void theSecretsOfAnotherMachineAreNotCompared() {
        assertThat(new SecretDigest("here", "1").differsFrom(new SecretDigest("there", "2")))
                .isFalse();
    }

    @Test
    void onlyAJobWithResultsMustStayTheSame() {
        JobFile file = new JobFile(directory);
        file.register(Map.of("a", identity(""), "b", identity("")), List.of(), "");
        file.register(Map.of("b", identity("brokers: 4"), "c", identity("")), List.of("a"), "");

        assertThatThrownBy(() -> file.register(Map.of("a", identity("brokers: 4")), List.of("a"), "Start again"))
                .isInstanceOf(UsageException.class)
                .hasMessageEndingWith("for a: brokers was 3 and is now 4. Start again");
        assertThatThrownBy(() -> file.register(Map.of("d", identity("")), List.of("d"), ""))
                .hasMessageContaining("does not say");
        assertThat(file.read()).containsOnlyKeys("a", "b", "c").containsEntry("a", identity(""));
    }

    @Test
    void scenariosWithTheSameDifferenceShareALine() {
        JobIdentity three = identity("");
        JobIdentity four = identity("brokers: 4");

        assertThat(JobFile.differences(
                        Map.of("a", three, "b", three, "c", three),
                        new TreeMap<>(Map.of("a", four, "b", four, "c", three, "d", four))))
                .containsExactly("other settings (brokers was 3 and is now 4): a, b");
    }
}
