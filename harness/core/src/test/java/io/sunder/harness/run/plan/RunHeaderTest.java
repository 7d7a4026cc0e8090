package io.sunder.harness.run.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.observe.InternalTopics;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.Lifetimes;
import io.sunder.histories.history.Requirements;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunHeaderTest {
    @TempDir
    private Path store;

    private boolean keepsEligibleLeaders = true;
    private boolean externalClients;
    private List<TopicSpec> internalTopics = List.of();

    private HistoryHeader header(String yaml) {
        return header(yaml, Map.of());
    }

    private HistoryHeader header(String yaml, Map<String, Map<String, String>> topicConfigurations) {
        Scenario scenario = ScenarioFile.parse("s.yaml", "name: s\n" + yaml);
        RunDirectory directory = RunDirectory.create(store, "s", Instant.EPOCH);
        return RunHeader.of(
                scenario,
                directory,
                new RunHeader.EffectiveSettings(
                        topicConfigurations, internalTopics, keepsEligibleLeaders, externalClients, true),
                RunProvenanceTest.provenance(""));
    }

    @Test
    void recordsWhetherEligibleLeaderReplicasAreEnabled() {
        assertTrue(header("").contract().eligibleLeaderReplicas());
        keepsEligibleLeaders = false;
        assertFalse(header("").contract().eligibleLeaderReplicas());
    }

    @Test
    void recordsTheLowestDeliveryCountLimitOfAnyBroker() {
        String limit = "properties: {group.share.delivery.count.limit%s}";
        assertEquals(5, header("").contract().deliveryCountLimit());
        assertEquals(8, header(limit.formatted(": 8")).contract().deliveryCountLimit());
        assertEquals(2, header(limit.formatted("@2: 2")).contract().deliveryCountLimit());
        assertEquals(5, header(limit.formatted("@2: 8")).contract().deliveryCountLimit());
    }

    @Test
    void recordsTheEffectiveContract() {
        HistoryHeader header = header("workload: {producer: {acks: 1}}");

        assertEquals(Acks.LEADER, header.contract().acks());
        assertFalse(header.contract().idempotence(), "acks=1 silently disables idempotence");
        assertEquals(2, header.contract().minInsyncReplicas());
        assertEquals(Requirements.DEFAULT, header.requirements());
    }

    @Test
    void anAssumedContractReplacesOnlyTheFieldsThatItNames() {
        HistoryHeader header = header("workload: {producer: {acks: 1}}\ncontract: {acks: all, min-insync-replicas: 3}");

        assertEquals(Acks.ALL, header.judgedBy().acks());
        assertEquals(3, header.judgedBy().minInsyncReplicas());
        assertFalse(header.judgedBy().idempotence());
    }

    @Test
    void rejectsAnInvalidAssumedSetting() {
        ScenarioException error = assertThrows(ScenarioException.class, () -> header("contract: {acks: most}"));

        assertTrue(error.getMessage().contains("acks must be one of 0, 1, all"), error.getMessage());
    }

    @Test
    void eachTopicHasItsOwnContract() {
        Map<String, Map<String, String>> inForce = Map.of(
                "orders", Map.of("min.insync.replicas", "2"),
                "audit", Map.of("min.insync.replicas", "2", "unclean.leader.election.enable", "true"));

        HistoryHeader header = header("topics: [{name: orders}, {name: audit, replication-factor: 2}]", inForce);
        assertFalse(header.judgedBy("orders-0").uncleanLeaderElection());
        assertEquals(
                "unclean-leader-election=true, replication-factor=2",
                header.topics().get(1).contract().describe());
    }

    @Test
    void anAssumedSettingAppliesToEveryTopic() {
        HistoryHeader header = header("""
                topics: [{name: a, config: {min.insync.replicas: 2}}, {name: b, config: {cleanup.policy: compact}}]
                contract: {min-insync-replicas: 2}
                """);
        assertEquals(1, header.contract("b-0").minInsyncReplicas());
        assertEquals(2, header.judgedBy("b-0").minInsyncReplicas());
        assertEquals(CleanupPolicy.COMPACT, header.judgedBy("b-0").cleanupPolicy());
    }

    @Test
    void eachLifetimeIsTheShortestOfAnyBroker() {
        HistoryHeader header = header("""
                topics: [{name: a, config: {cleanup.policy: compact, delete.retention.ms: 900, min.compaction.lag.ms: 7}}]
                properties: {producer.id.expiration.ms: 5000, producer.id.expiration.ms@2: 4000, offsets.retention.minutes: 2}
                """);
        assertEquals(new Lifetimes(900, 7, 4_000, 120_000), header.contract().lifetimes());
    }

    @Test
    void recordsOfOtherClientsMayBeAsLargeAsTheTopicAllows() {
        externalClients = true;
        HistoryHeader header = header("topics: [{name: a, config: {retention.bytes: 9, max.message.bytes: 7000}}]");
        assertEquals(7000, header.contract().retentionLimits().orElseThrow().maxRecordBytes());
    }

    @Test
    void internalTopicsHaveTheSettingsWithWhichTheBrokerCreatesThem() {
        Map<String, String> broker = Map.of(
                "offsets.topic.replication.factor", "2",
                "unclean.leader.election.enable", "true",
                "transaction.state.log.replication.factor", "5",
                "transaction.state.log.min.isr", "4");
        internalTopics = List.of(
                InternalTopics.toBeCreated("__consumer_offsets", broker).orElseThrow(),
                InternalTopics.toBeCreated("__transaction_state", broker).orElseThrow());
        HistoryHeader header = header("workload: {name: txn}");

        Contract offsets = header.judgedBy("__consumer_offsets-0");
        assertEquals(List.of(2, 1), List.of(offsets.replicationFactor(), offsets.minInsyncReplicas()));
        assertTrue(offsets.uncleanLeaderElection());
        Contract transactions = header.judgedBy("__transaction_state-7");
        assertEquals(List.of(5, 4), List.of(transactions.replicationFactor(), transactions.minInsyncReplicas()));
        assertFalse(transactions.uncleanLeaderElection());
        assertEquals(Optional.empty(), InternalTopics.toBeCreated("__consumer_offsets", Map.of()));
    }

    @Test
    void refusesClientPropertiesThatKafkaRefuses() {
        RunException error = assertThrows(
                RunException.class, () -> header("workload: {producer: {acks: 1, enable.idempotence: true}}"));

        assertTrue(error.getMessage().contains("client properties"), error.getMessage());
    }

    @Test
    void onlyATopicThatAllBrokersFlushHasAFlushInterval() {
        HistoryHeader header = header("topics: [{name: a, config: {flush.messages: 1}}, {name: b}]");
        assertEquals(1, header.contract("a-0").flushMessages());
        assertEquals(Contract.NEVER_FLUSHED, header.contract("b-0").flushMessages());

        Map<String, Map<String, String>> reported = Map.of("orders", Map.of("flush.messages", "1"));
        assertEquals(1, header("", reported).contract().flushMessages());
        assertEquals(
                Contract.NEVER_FLUSHED,
                header("properties: {log.flush.interval.messages@1: 1}", reported)
                        .contract()
                        .flushMessages());
    }
}
