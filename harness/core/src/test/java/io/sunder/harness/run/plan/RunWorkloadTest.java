package io.sunder.harness.run.plan;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.ValidationTest;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import io.sunder.workloads.client.EffectiveContract.TopicGuarantees;
import io.sunder.workloads.workload.RunningWorkload.BrokerAddress;
import io.sunder.workloads.workload.RunningWorkload.ClusterAddresses;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunWorkloadTest {
    private static final BrokerEndpoint ONE = BrokerEndpoint.plain(InetSocketAddress.createUnresolved("broker", 1));
    private static final BrokerEndpoint TWO = BrokerEndpoint.plain(InetSocketAddress.createUnresolved("broker", 2));

    @Test
    void shareGroupsNeedABrokerThatHasThem() {
        ScenarioException refused = assertThrows(
                ScenarioException.class,
                () -> ValidationTest.require(scenario("target: target-broker", "{name: share}")));
        assertTrue(
                refused.getMessage().contains("share") && refused.getMessage().contains("--target kafka"));
        assertDoesNotThrow(() -> ValidationTest.require(scenario("target: kafka", "{name: share}")));
        assertDoesNotThrow(() -> ValidationTest.require(scenario("target: kafka:3.9.1", "{name: txn}")));
    }

    @Test
    void tombstonesNeedRecordKeys() {
        ScenarioException refused = assertThrows(
                ScenarioException.class, () -> ValidationTest.require(of("workload: {tombstone-percent: 5}")));
        assertTrue(refused.getMessage().contains("record-keys"), refused.getMessage());
        assertDoesNotThrow(() -> ValidationTest.require(of("workload: {tombstone-percent: 5, record-keys: 9}")));
    }

    @Test
    void theLogsOfAllBrokersAreReadAsInTheirRacks() {
        ClusterAddresses addresses = RunWorkload.addresses(
                scenario("brokers: 2", "{name: log}", "racks: [a, b]"), "127.0.0.1:1", Map.of(2, TWO, 1, ONE));
        assertEquals(List.of(new BrokerAddress(1, ONE, "a"), new BrokerAddress(2, TWO, "b")), addresses.brokers());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cleanup.policy: compact           | {name: log}                 | 50
            cleanup.policy: 'compact,delete'  | {name: txn}                 | 50
            cleanup.policy: compact           | {name: log, record-keys: 7} | 7
            cleanup.policy: delete            | {name: log}                 | 0
            cleanup.policy: delete            | {name: log, record-keys: 7} | 7
            """)
    void recordsOfACompactedTopicHaveKeysByDefault(String policy, String workload, int keys) {
        String topics = "topics: [{name: orders, config: {" + policy + "}}]";
        assertEquals(keys, keys(of(topics + "\nworkload: " + workload)));
    }

    @Test
    void aPlainTopicBesideACompactedOneGetsNoKeys() {
        Scenario scenario = of("topics: [{name: views}, {name: counts, config: {cleanup.policy: compact}}]");
        assertEquals(0, keys(scenario, "views"));
        assertEquals(50, keys(scenario, "counts"));
    }

    @Test
    void theContractReflectsGroupsFollowerReadsAndTheWeakestProducer() {
        assertEquals(Assignment.SUBSCRIBE, contract("{name: group}").assignment());
        assertEquals(Assignment.ASSIGN, contract("{name: log}").assignment());
        assertEquals(Assignment.SHARE, contract("{name: share}").assignment());
        assertTrue(contract("{name: follower-read}", "racks: [a, b]").followerReads());
        Contract mixed = contract("{producers: 2, producer-acks: [all, 1]}");
        assertEquals(Acks.LEADER, mixed.acks());
        assertEquals(false, mixed.idempotence());
        assertEquals(
                Acks.ALL, contract("{producers: 1, producer-acks: [all, 1]}").acks());
    }

    private static Contract contract(String workload, String... more) {
        Scenario scenario = scenario("brokers: 2", workload, more);
        return scenario.workload().contract(Racks.of(scenario), TopicGuarantees.of(2, Map.of()));
    }

    private static int keys(Scenario scenario) {
        return keys(scenario, "orders");
    }

    private static int keys(Scenario scenario, String topic) {
        return RunWorkload.addresses(scenario, "127.0.0.1:1", Map.of()).recordKeys(topic, scenario.workload());
    }

    private static Scenario of(String text) {
        return ScenarioFile.parse("s.yaml", "name: x\n" + text);
    }

    private static Scenario scenario(String first, String workload, String... more) {
        return ScenarioFile.parse(
                "s.yaml",
                "name: x\ntopics: [{name: orders, replication-factor: 2}]\n" + first + "\nworkload: " + workload + "\n"
                        + String.join("\n", more));
    }
}
