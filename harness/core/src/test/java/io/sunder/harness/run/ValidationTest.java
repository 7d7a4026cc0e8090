package io.sunder.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.run.phase.TopicSetup;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioCapabilities;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

public class ValidationTest {
    /** Validates a scenario for the most suitable runtime. */
    public static void require(Scenario scenario) {
        Validation.require(
                scenario,
                ScenarioCapabilities.of(
                        scenario, EnumSet.of(Capability.SIMULATED_MACHINES, Capability.HOST_PROCESSES)));
    }

    private static Scenario scenario(String target, String rest) {
        return ScenarioFile.parse("s", "{name: s, target: " + target + ", " + rest + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kfake         | faults: [{at: 1s, cut: 2>1}]           | 'f1' (cut) needs links between brokers
            redpanda      | faults: [{at: 1s, kill: 101}]          | needs the node 101
            kafka         | faults: [{at: 1s, cut: 1>s3}]          | needs the node service(s3)
            kfake         | properties: {num.io.threads: 1}        | the target does not support the property num.io.threads
            target-broker | properties: {log.dirs: 'a,b'}          | the target does not support the property log.dirs
            kfake         | faults: [{when: {event: election}, kill: 1}] | cannot read this target's metadata log
            kafka         | brokers: 1, properties: {process.roles: 'broker,controller'}, faults: [{when: {event: election}, kill: 1}] | of a single combined node
            tansu         | brokers: 1, jvm: {heap-mb: 64}         | whose JVMs Sunder starts
            kafka         | max-unavailable: 5s, workload: {consumer-rate: 5} | 'consumer-rate' causes by itself
            target-broker | workload: {name: txn}                  | the workload txn needs transactions: use --target kafka
            target-broker | workload: {name: group}                | the workload group needs consumer groups
            target-broker | workload: {consumer: {group.id: g}}    | needs consumer groups: remove its consumers' group.id
            target-broker | faults: [{at: 1s, kill: coordinator(g)}] | (kill) needs consumer groups
            target-broker | faults: [{at: 1s, cut: {from: client, to: txn-coordinator(t)}}] | (cut) needs transactions
            target-broker | security: {sasl: plain}                | 'security' needs Apache Kafka
            kafka         | security: {tls: clients}, faults: [{at: 1s, drop: {link: client-to-1, api: Produce, message: request}}] | needs links without TLS
            kafka         | security: {tls: all}, faults: [{at: 1s, drop: {link: 2-to-1, api: Fetch, message: request}}] | needs links without TLS
            kafka         | racks: [a, b], faults: [{at: 1s, kill: rack(c)}] | needs the node rack(c)
            kafka         | security: {tls: all}, faults: [{at: 1s, drop: {links: nodes, api: Fetch, message: request}}] | needs links without TLS
            kafka         | security: {tls: clients}, faults: [{when: {event: {is: request, api: Produce}}, kill: 1}] | TLS hides its event
            kafka         | security: {tls: all}, faults: [{when: {event: truncation}, kill: 1}] | TLS hides its event
            kafka         | require: [availability]                  | outages have no limit
            tansu         | brokers: 3                             | the target supports at most 1
            kafka         | topics: [{name: t, existing: true}]       | require an existing cluster
            bootstrap:b:1 | faults: [{at: 1s, kill: 1}]            | needs a cluster started by Sunder
            target-broker | features: {metadata.version: 14}       | needs Apache Kafka
            kafka         | features: {metadata.version: 14}, properties: {log.dirs: 'a,b'} | need metadata.version 17
            kafka         | properties: {metadata.version: 14}     | belongs among its
            bootstrap:b:1 | features: {transaction.version: 1}     | would modify an existing cluster
            {bootstrap: "b:1", client: {security.protocol: SSL}} | faults: [{at: 1s, cut: client>1}] | do not support TLS or Kerberos
            """)
    void missingCapabilitiesAreNamedInTheError(String target, String rest, String message) {
        assertThatThrownBy(() -> require(scenario(target, rest))).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{is: request, api: Produce}", "{is: election, max-wait: 1s}"})
    void combinedNodesAcceptATriggerThatCanFire(String event) {
        String rest = "properties: {process.roles: 'broker,controller'}, faults: [{when: {event: %s}, kill: 1}]";

        require(scenario("kafka", rest.formatted(event)));
    }

    @ParameterizedTest
    @CsvSource({"clients, 2-to-1, Fetch", "all, 2-to-101, AlterPartition"})
    void aFaultOnMessagesIsAcceptedOnLinksWithoutTls(String tls, String link, String api) {
        String rest = "security: {tls: %s}, faults: [{at: 1s, drop: {link: %s, api: %s, message: request}}]";

        require(scenario("kafka", rest.formatted(tls, link, api)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "kafka:3.6.2", "kfake", "bootstrap:b:1"})
    void otherTargetsThanTheBuiltInBrokerHaveCoordinators(String target) {
        require(scenario(target, "workload: {name: txn}, faults: [{at: 1s, cut: {from: client, to: coordinator(g)}}]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            process | kafka:3.9.0 | security: {sasl: plain}                                  | use --runtime docker
            process | kafka:3.9.1 | security: {sasl: plain}                                  |
            process | kafka:3.9.0 | security: {tls: all}                                     |
            process | kafka:3.9.1 | security: {sasl: plain}, faults: [{at: 1s, upgrade: {to: "kafka:3.9.0"}}] | use --runtime docker
            docker  | kafka:3.9.0 | security: {sasl: plain}                                  |
            docker  | kafka:3.9.0 | security: {sasl: plain}, workload: {client: java:target} | use a later client
            process | kafka       | security: {sasl: plain}, workload: {client: java:2.8.2}  | use a later client
            process | {bootstrap: "b:1", client: {security.protocol: SASL_SSL}} | workload: {client: java:3.8.0} | use a later client
            """)
    void saslIsRefusedWhereAnOldReleaseWouldRunOnSundersJava(
            String runtime, String target, String rest, String remedy, @TempDir Path store) {
        RunSettings settings = RuntimeChoice.NONE
                .on(Runtimes.named(runtime))
                .settings(scenario(target, rest), store, RunSettings.DEFAULT_READY_TIMEOUT);

        if (remedy == null) {
            Validation.require(settings);
        } else {
            assertThatThrownBy(() -> Validation.require(settings)).hasMessageContaining(remedy);
        }
    }

    @Test
    void adaptingMovesOrOmitsFaultsAndReportsEachChange() {
        List<String> messages = new ArrayList<>();
        Scenario adapted = Adaptation.of(
                scenario("tansu", "faults: [{at: 1s, cut: 2>1}, {at: 1s, kill: 3}, {after: f2, pause: 1}]"),
                messages::add);

        require(adapted);
        assertEquals(scenario("tansu", "faults: [{at: 1s, cut: client>1}]").faults(), adapted.faults());
        assertEquals(Map.of("min.insync.replicas", "1"), adapted.topics().get(0).config());
        assertThat(messages)
                .containsExactly(
                        "brokers: 1, not 3",
                        "f1 is applied to client links: it needs links between brokers",
                        "f2 is omitted: it needs the node 3",
                        "f3 is omitted: it waits for f2");
    }

    @Test
    void adaptingDropsTheNamesOfRemovedNodes() {
        String faults = "faults: [{at: 1s, pause: l}, {at: 1s, kill: three}]";
        Scenario adapted =
                Adaptation.of(scenario("tansu", "nodes: {three: 3, l: leader(orders-0)}, " + faults), _ -> {});

        assertThat(adapted.schedule().nodes()).extracting(NamedSelector::name).containsExactly("l");
        assertThat(adapted.faults()).hasSize(1);
    }

    @Test
    void adaptingDoesNotDropTheLimitOfARemovedNode() {
        for (String node : List.of("3", "three")) {
            Scenario limited = scenario("tansu", "nodes: {three: 3}, max-follower-lag: {" + node + ": 1s}");

            assertThatThrownBy(() -> Adaptation.of(limited, _ -> {}))
                    .isInstanceOf(ScenarioException.class)
                    .hasMessageContaining("max-follower-lag." + node);
        }
    }

    @Test
    void adaptingReplacesFollowerReadsOnlyIfItHasMadeThemImpossible() {
        String workload = "workload: {name: follower-read}";

        assertEquals("log", adaptedWorkload("tansu", workload + ", racks: [a, b, c]"));
        assertEquals("follower-read", adaptedWorkload("kafka", workload + ", racks: [a, b, c]"));
        assertEquals("follower-read", adaptedWorkload("tansu", workload));
    }

    private static String adaptedWorkload(String target, String settings) {
        return Adaptation.of(scenario(target, settings), change -> {})
                .workload()
                .kind()
                .name();
    }

    @Test
    void aScenarioIsNeverAdaptedIntoOneWithoutFaults() {
        assertThatThrownBy(() -> Adaptation.of(scenario("kfake", "faults: [{at: 1s, kill: 101}]"), change -> {}))
                .hasMessageContaining("none of its faults");
    }

    @Test
    void missingApisAndReplicationAreRejectedAfterStartup() {
        Scenario txn = scenario(
                "kafka",
                "workload: {name: txn}, faults: [{at: 1s, kill: follower(orders-0)}, {at: 1s, elect: {partition: orders-0, leader: 1}}]");

        TopicSetup.requireApis(txn, api -> true, true);
        assertThatThrownBy(() -> TopicSetup.requireApis(txn, api -> false, true))
                .hasMessageContainingAll(
                        "needs transactions", "needs groups", "needs idempotent producers", "needs ElectLeaders");
        assertThatThrownBy(() -> TopicSetup.replicated(txn, key -> List.of(1)))
                .hasMessageContaining("'f1' (kill) needs replication");
    }
}
