package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Requirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureScenarioTest {

    private static final String COMBINED = "properties: {process.roles: 'broker,controller', min.insync.replicas@2: 2}";

    private static FailureScenario of(String failure, String cluster, boolean ephemeral, boolean simulated) {
        return new FailureScenario(
                Failure.standard().stream()
                        .filter(each -> each.name().equals(failure))
                        .findFirst()
                        .orElseThrow(),
                new Configuration(
                        ScenarioFile.parse("a", "{name: a, " + cluster + "}"),
                        ephemeral,
                        ephemeral,
                        Map.of(),
                        List.of()),
                simulated);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "brokers: 1, properties: {process.roles: 'broker,controller'}" | 7
            "brokers: 2, topics: [{name: paid, replication-factor: 1}], workload: {name: group}" | 9
            "brokers: 5, controllers: 3, racks: [a, b], topics: [{name: paid}], workload: {name: group}" | 14
            """)
    void everyFailureThatAppliesIsAValidScenario(String cluster, int applicable) {
        for (boolean ephemeral : List.of(false, true)) {
            List<String> texts = Failure.standard().stream()
                    .map(failure -> of(failure.name(), cluster, ephemeral, true))
                    .filter(scenario -> scenario.whyNotApplicable().isEmpty())
                    .map(scenario -> scenario.text("a", 1))
                    .toList();
            texts.forEach(text -> Validation.require(RuntimeChoice.NONE
                    .on(Runtimes.forExactReplay())
                    .settings(
                            ScenarioFile.parse("a", text), text, Path.of("store"), RunSettings.DEFAULT_READY_TIMEOUT)));
            assertThat(texts)
                    .hasSize(applicable)
                    .allMatch(
                            text -> ScenarioFile.parse("a", text).requirements().equals(Requirements.CONTRACT));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            require: [no-duplicates]              | can require only durability
            require: [durability, order]          | can require only durability
            expect: invalid                       | expect: has no effect
            contract: {acks: all}                 | contract: has no effect
            min-acknowledged: 100000              | min-acknowledged: has no effect
            properties: {min.insync.replicas: 1}  | properties: has no effect
            workload: {name: group, rate: 5}      | rate: has no effect
            topics: [{name: a, partitions: 2}]    | partitions: has no effect
            """)
    void refusesWhatWouldNotReachTheRun(String line, String error, @TempDir Path folder) throws IOException {
        String accepted = "name: own\nbrokers: 3\nfaults: [{at: 1s, pause: 1, for: 1s}]\n";
        Path file = Files.writeString(folder.resolve("own.yaml"), accepted);
        assertThat(Failure.read(file).name()).isEqualTo("own");

        Files.writeString(file, accepted + line);

        assertThatThrownBy(() -> Failure.read(file))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(error);
    }

    @Test
    void theLargerZoneFailsWithTheLeaderAndItsShareOfTheControllers() {
        String cluster = "controllers: 3, properties: {broker.rack@1: a, broker.rack@2: b, broker.rack@3: b}";
        assertThat(of("zone-failure", cluster, false, true).text("a", 1))
                .contains("[2, 1, 3]", "kill: [101, 102, 2, 3]");
    }

    @Test
    void theBrokerThatLacksTheMinimumIsrLeads() {
        String cluster = "properties: {min.insync.replicas@1: 2, min.insync.replicas@2: 2}";
        assertThat(of("leader-crash", cluster, false, true).text("a", 1)).contains("[3, 1, 2]");
    }

    @Test
    void aLossIsPermittedIfMostControllersWithEphemeralStorageStop() {
        assertThat(of("all-nodes-crash", "controllers: 3", true, true).sparesMetadata())
                .isTrue();
        assertThat(of("controller-crash", "controllers: 3", true, true).sparesMetadata())
                .isFalse();
        assertThat(of("all-nodes-crash", "controllers: 3", false, true).sparesMetadata())
                .isFalse();
    }

    @Test
    void onRealNodesAFailureWaitsUntilTheGroupReads() {
        String cluster = "workload: {name: group}";
        assertThat(of("disk-lost", cluster, false, false).text("a", 1))
                .contains("OffsetCommit")
                .doesNotContain("at: 4s");
        assertThat(of("disk-lost", cluster, false, true).text("a", 1)).contains("at: 4s");
    }

    @Test
    void rolesAndTriggersReferToTheTopicWithTheMostReplicas() {
        String cluster = "topics: [{name: orders, replication-factor: 1}, {name: paid}]";
        assertThat(of("cut-followers-crash", cluster, false, true).text("a", 1))
                .contains("isr-shrunk: paid-0", "leader(paid-0)")
                .doesNotContain("orders-0");
    }

    @Test
    void aCombinedNodeThatLosesItsDiskLeavesItsSettingsToItsController() {
        assertThat(of("leader-crash", COMBINED, true, true).text("a", 1))
                .contains("wipe:", "min.insync.replicas@102")
                .doesNotContain("process.roles", "kill:");
    }

    @Test
    void realNodesLoseWhatTheyHaveNotFlushedInPlaceOfTheirPower() {
        assertThat(of("power-loss", "brokers: 4", false, false).text("a", 1))
                .contains("lose-unflushed: [1, 2, 3, 4]", "kill: [101]");
    }
}
