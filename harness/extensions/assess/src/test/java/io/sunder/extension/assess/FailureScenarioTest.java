package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.Configuration.Property;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Requirements;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailureScenarioTest {

    private static final String COMBINED = "properties: {process.roles: 'broker,controller', min.insync.replicas@2: 2}";

    private static FailureScenario of(String failure, String cluster, boolean ephemeral, boolean simulated) {
        return new FailureScenario(
                Trials.all(failure, configuration(cluster, ephemeral)).get(0), simulated);
    }

    private static Configuration configuration(String cluster, boolean ephemeral) {
        return ephemeral
                ? Trials.configuration(cluster, Property.EPHEMERAL_BROKERS, Property.EPHEMERAL_CONTROLLERS)
                : Trials.configuration(cluster);
    }

    private static String text(Trial trial) {
        return new FailureScenario(trial, true).text("a", 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "brokers: 1, properties: {process.roles: 'broker,controller'}" | 11
            "brokers: 2, topics: [{name: paid, replication-factor: 1}], workload: {name: group}" | 13
            "brokers: 5, controllers: 3, topics: [{name: paid}], workload: {name: group}" | 18
            """)
    void everyFailureThatAppliesIsAValidScenario(String cluster, int applicable) {
        for (boolean ephemeral : List.of(false, true)) {
            List<String> texts = Failure.bundled().stream()
                    .map(failure -> of(failure.name(), cluster, ephemeral, true))
                    .filter(scenario -> scenario.whyNotApplicable().isEmpty())
                    .map(scenario -> scenario.text("a", 1))
                    .toList();
            texts.forEach(text -> Validation.require(RuntimeChoice.NONE
                    .on(Runtimes.forExactReplay())
                    .settings(ScenarioFile.parse("a", text), Path.of("store"), RunSettings.DEFAULT_READY_TIMEOUT)));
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            abc  | abc | a: [101, 1]
            abc  | aaa | a: [101, 102, 103, 1]; b: 2
            abab | abc | a: [101, 1, 3]; b: [102, 2, 4]; c: 103
            abb  | bab | b: [101, 103, 2, 3]; a: [102, 1]
            """)
    void eachZoneThatDiffersFailsWithItsOwnNodes(String brokers, String controllers, String expected) {
        Configuration zoned = Trials.inZones(
                Trials.configuration("controllers: 3, brokers: " + brokers.length()), brokers, controllers);

        assertThat(Trials.all("zone-failure", zoned))
                .map(trial -> trial.zone().orElseThrow() + ": "
                        + ScenarioFile.parse("a", text(trial)).faults().get(0).fault().selectors().stream()
                                .flatMap(selector -> selector.ids().stream())
                                .toList())
                .map(row -> row.replaceAll("\\[(\\d+)]", "$1"))
                .containsExactly(expected.split("; ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "{}" | [2, 4, 1]
            "{broker.rack@1: a, broker.rack@2: b, broker.rack@3: a, broker.rack@4: b}" | [2, 1, 4]
            """)
    void theZoneThatFailsHasAsManyReplicasAsTheRacksPermit(String properties, String replicas) {
        Configuration zoned =
                Trials.inZones(Trials.configuration("brokers: 4, properties: " + properties), "abab", "a");

        assertThat(text(Trials.all("zone-failure", zoned).get(1))).contains(replicas);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "workload: {name: group}" |
            "properties: {offsets.topic.replication.factor@2: 1}" | coordinator-disk-lost
            "properties: {transaction.state.log.replication.factor: 1, transaction.state.log.min.isr: 1}" | transaction-coordinator-crash
            "properties: {transaction.state.log.replication.factor: 1}" |
            "workload: {name: group, consumer: {enable.auto.commit: true}}" | consumer-stalls
            "properties: {unclean.leader.election.enable: true}" | stale-replica-returns
            "topics: [{name: a, config: {unclean.leader.election.enable: true}}]" | stale-replica-returns
            "properties: {unclean.leader.election.enable: true}, topics: [{name: a, config: {unclean.leader.election.enable: false}}]" |
            "workload: {name: group, producer: {enable.idempotence: false}}" | requests-retried
            "workload: {name: group, producer: {acks: 1}}" | requests-retried
            "workload: {name: group, producer: {acks: 0}}" |
            """)
    void aWeaknessCallsForTheFailureThatAimsAtIt(String cluster, String failure) {
        assertThat(Stream.of(Weakness.values())
                        .filter(weakness -> weakness.isIn(Trials.configuration(cluster)))
                        .map(weakness -> weakness.failure))
                .containsExactlyElementsOf(Stream.ofNullable(failure).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{name: group, commit-metadata: 10}",
                "{name: group, group-protocols: [classic, consumer]}",
                "{name: group, consumer: {enable.auto.commit: true, group.protocol: consumer}}",
                "{name: log, producers: 2, producer-acks: [1, all]}",
                "{name: txn}"
            })
    void eachFailureAcceptsTheUsersWorkload(String workload) {
        Configuration users = Trials.configuration("workload: " + workload, Property.values());

        assertThat(Failure.bundled().stream()
                        .flatMap(failure -> Trial.all(failure, users).stream())
                        .map(trial -> new FailureScenario(trial, true))
                        .filter(scenario -> scenario.whyNotApplicable().isEmpty())
                        .map(scenario -> ScenarioFile.parse("s", scenario.text("s", 1))))
                .anyMatch(scenario -> scenario.workload().kind().name().equals("group"))
                .anyMatch(scenario -> scenario.workload().kind().name().equals("txn"));
    }

    /** The assessment reports such a row as one that cannot be run, and so as unknown. */
    @Test
    void clientsThatConflictWithTheConfigurationMakeOnlyTheFileOfTheirFailureInvalid() {
        Configuration users = Trials.configuration("topics: [{name: sunder-input}]", Property.TRANSACTIONS);

        var scenario = new FailureScenario(
                Trials.all("transaction-coordinator-crash", users).getFirst(), true);
        String text = scenario.text("s", 1);

        assertThat(scenario.whyNotApplicable()).isEmpty();
        assertThatThrownBy(() -> ScenarioFile.parse("s", text))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("sunder-input");
    }

    @Test
    void theStaleReplicaIsTheLastOneAndTheQuorumOutlastsTheOthers() {
        String cluster = "brokers: 4, controllers: 3, properties: {process.roles: 'broker,controller'},"
                + " topics: [{name: paid, replication-factor: 4}]";
        assertThat(of("stale-replica-returns", cluster, false, true).text("a", 1))
                .contains("stop: 4", "kill: [1, 2, 3]")
                .doesNotContain("process.roles");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            leader-crash        | "brokers: 3"                                       | 29 | 30
            leader-crash        | "properties: {broker.session.timeout.ms: 39000}"   | 59 | 30
            leader-crash        | "properties: {broker.session.timeout.ms: 3000}"    | 29 | 30
            leader-crash        | "properties: {replica.lag.time.max.ms: 130000}"    | 29 | 30
            cut-followers-crash | "properties: {replica.lag.time.max.ms: 130000}"    | 24 | 195
            leader-cut-off      | "workload: {name: group, producer: {request.timeout.ms: 90000}}" | 114 | 30
            """)
    void aFaultOutlastsTheTimeoutsForWhichItWaits(String failure, String cluster, long seconds, long spare) {
        Scenario scenario =
                ScenarioFile.parse("a", of(failure, cluster, false, true).text("a", 1));

        assertThat(scenario.schedule().plannedTime().toSeconds()).isEqualTo(seconds);
        assertThat(scenario.limits().time().toSeconds()).isGreaterThan(seconds + spare);
    }

    @Test
    void aTimeoutOfHoursIsNotWaitedFor() {
        String cluster = "properties: {replica.lag.time.max.ms: 7200000}";
        assertThat(of("cut-followers-crash", cluster, false, true).takesTooLong())
                .isTrue();
        assertThat(of("leader-crash", cluster, false, true).takesTooLong()).isFalse();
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
    void eachTopicHasItsOwnRunUnlessTheFailureConcernsNone() {
        Configuration two = Trials.configuration("topics: [{name: orders, replication-factor: 2}, {name: paid}]");
        List<Trial> trials = Trials.all("cut-followers-crash", two);

        assertThat(trials)
                .map(Trial::name)
                .containsExactly("cut-followers-crash (orders)", "cut-followers-crash (paid)");
        assertThat(text(trials.get(1)))
                .contains("isr-shrunk: paid-0", "leader(paid-0)")
                .doesNotContain("orders");
        assertThat(Trials.all("controller-crash", two))
                .map(trial -> trial.topic().name())
                .containsExactly("paid");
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

    @Test
    void aFailureThatDoesNotFitTheClusterIsWrittenSoThatItsRowCanSayWhy() {
        Failure own = new Failure(ScenarioFile.parse("own", "brokers: 5\nfaults: [{at: 1s, kill: 5}]"), false);

        String text = text(Trial.all(own, Trials.configuration("brokers: 3")).getFirst());

        assertThatThrownBy(() -> ScenarioFile.parse("a", text)).hasMessageContaining("scenario.faults[0].kill");
    }

    @Test
    void theAdviceOnAcksReplacesThoseOfSingleProducers() {
        Configuration mixed = Trials.configuration("workload: {producer-acks: [1, all]}");

        WorkloadSettings changed = Changes.ofClient(mixed, Workload.PRODUCER, Map.of("acks", "all"))
                .scenario()
                .workload();

        assertThat(changed.get(Workload.PRODUCER_ACKS)).isEmpty();
        assertThat(changed.get(Workload.PRODUCER)).containsEntry("acks", "all");
    }
}
