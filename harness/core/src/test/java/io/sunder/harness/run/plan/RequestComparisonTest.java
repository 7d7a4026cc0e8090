package io.sunder.harness.run.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.history.event.MissingEvidence;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestComparisonTest {
    private static final String LOG = "INFO Kafka version: 4.4.0 (AppInfoParser)";

    private static RunSettings settings(String yaml) {
        return RunProvenanceTest.settings(yaml.replace("; ", "\n"));
    }

    private static RequestComparison comparison(
            String yaml, Map<String, String> topic, boolean eligibleLeaders, boolean ownClients) {
        RunSettings settings = settings(yaml);
        var reported =
                new RunHeader.EffectiveSettings(Map.of("orders", topic), List.of(), eligibleLeaders, ownClients, true);
        return new RequestComparison(
                settings,
                new TopicContracts(settings.scenario(), reported),
                Map.of("log.initial.task.delay.ms", false),
                Map.of("replica.lag.time.max.ms", "30000"));
    }

    private static List<String> compare(String yaml, Map<String, String> topic, boolean eligibleLeaders) {
        return comparison(yaml, topic, eligibleLeaders, false).ignoredSettings();
    }

    private static Optional<MissingEvidence> release(String yaml, String log) {
        return comparison(yaml, Map.of(), true, false).compareRelease(log, Optional.of("mine:1"));
    }

    @Test
    void anotherValueOnTheBrokerIsReported() {
        assertThat(compare("properties: {replica.lag.time.max.ms: 5000}", Map.of(), true))
                .containsExactly("replica.lag.time.max.ms=5000 is not in effect: broker 1 reports 30000");
        assertThat(compare("properties: {replica.lag.time.max.ms: 30000}", Map.of(), true))
                .isEmpty();
    }

    @Test
    void anotherReleaseIsAnErrorAndAnUnknownOneIsMissingEvidence() {
        assertThatThrownBy(() -> release("target: kafka:4.1.1", LOG))
                .hasMessageContaining("the target is kafka:4.1.1, but the image mine:1 runs Kafka 4.4.0");
        assertThat(release("target: kafka:4.4.0", LOG)).isEmpty();
        assertThat(release("target: target-broker", LOG)).isEmpty();
        assertThat(release("", "")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "properties: {num.partitions: 6}; topics: [{name: orders, partitions: 2}]",
                "properties: {log.retention.ms: 1}; topics: [{name: orders, config: {retention.ms: 5}}]",
                "properties: {remote.log.storage.system.enable: true}"
            })
    void aDefaultMayBeMeantForTheTopicsOfTheUsersClients(String yaml) {
        Map<String, String> reported = Map.of("retention.ms", "5");

        assertThat(comparison(yaml, reported, true, false).ignoredSettings()).hasSize(1);
        assertThat(comparison(yaml, reported, true, true).ignoredSettings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            properties: {KAFKA_MIN_INSYNC_REPLICAS: 2}                                       | did you mean 'min.insync.replicas'
            properties: {no.such.thing@2: 2}                                                 | no setting 'no.such.thing'
            properties: {sunder.defect: KIP-101}                                             | no setting 'sunder.defect'
            properties: {log.retention.hours: 1, log.retention.ms: 5}                        | log.retention.ms takes precedence
            properties: {unclean.leader.election.enable@1: true}                             | only controllers use it
            properties: {default.replication.factor@1: 1}                                    | the topic orders has 3
            properties: {num.partitions: 6}; topics: [{name: t, partitions: 2}]              | the topic t has 2
            properties: {log.roll.hours: 1}; topics: [{name: t, config: {segment.ms: 5}}]    | the topic t has segment.ms=5
            topics: [{name: t, replication-factor: 1, config: {min.insync.replicas: 2}}]     | t has replication factor 1
            topics: [{name: t, config: {MIN_INSYNC_REPLICAS: 2}}]                            | a topic has no setting
            properties: {min.insync.replicas: 3}; topics: [{name: t}, {name: u, replication-factor: 2}] | u has replication factor 2
            workload: {producers: 2, producer-acks: [all, all, 1]}                           | too few producers
            workload: {name: group, group-protocols: [consumer], consumer: {session.timeout.ms: 9000}} | applies to none
            workload: {producer: {KAFKA_ACKS: 1}}                                            | did you mean 'acks'
            workload: {consumer: {enable.idempotence: false}}                                | the consumer has no setting
            workload: {name: txn, producer: {acks: 1}}                                       | transactions require acks=all
            workload: {name: share, consumer: {isolation.level: read_committed}}             | =read_committed is not in effect
            """)
    void aSettingWithoutEffectIsReportedUnlessItIsUnchecked(String yaml, String problem) {
        assertThat(RequestComparison.beforeStart(settings(yaml)))
                .singleElement()
                .asString()
                .contains(problem);
        assertThat(RequestComparison.beforeStart(settings(yaml + "; unchecked-settings: [other, 'other.*']")))
                .hasSize(1);
        assertThat(RequestComparison.beforeStart(settings(yaml + "; unchecked-settings: ['*']")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "properties: {default.replication.factor: 2, num.partitions: 3, min.insync.replicas: 1}",
                "properties: {log.retention.hours: 1, log.retention.ms@2: 5, rsm.config.bucket: b}",
                "properties: {log.retention.ms: 1}; topics: [{name: t, config: {retention.ms: 5}}, {name: u}]",
                "workload: {name: txn, producer: {acks: -1}}",
                "brokers: 1",
                "properties: {unclean.leader.election.enable@1: false}",
                "properties: {my.plugin.url@2: x}; workload: {producer: {my.id: 1}}; unchecked-settings: [my.plugin.url, my.*]"
            })
    void aSettingWithAnEffectGetsNone(String yaml) {
        assertThat(RequestComparison.beforeStart(settings(yaml))).isEmpty();
    }

    @Test
    void theControllersMinimumIsrShadowsTheBrokersOnlyWithEligibleLeaders() {
        String yaml = "properties: {min.insync.replicas@2: 2, min.insync.replicas@3: 2}";
        Map<String, String> reported = Map.of("min.insync.replicas", "1");

        assertThat(compare(yaml, reported, true))
                .singleElement()
                .asString()
                .contains("=1, the value of the controller");
        assertThat(compare(yaml, reported, false)).isEmpty();
    }

    @Test
    void theRunningClusterDecides() {
        String yaml = "topics: [{name: orders, config: {min.cleanable.dirty.ratio: '0.00010'}}]";

        assertThat(compare(yaml, Map.of("min.cleanable.dirty.ratio", "1.0E-4"), true))
                .isEmpty();
        assertThat(compare(yaml, Map.of("min.cleanable.dirty.ratio", "0.5"), true))
                .hasSize(1);
        assertThat(compare("properties: {log.initial.task.delay.ms: 1}", Map.of(), true))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "101, true"})
    void theControllersDecideOnUncleanElections(int node, boolean enabled) {
        RunSettings settings = settings("properties: {unclean.leader.election.enable@" + node + ": true}");

        assertThat(RequestComparison.uncleanElections(settings.cluster())).contains(enabled);
    }
}
