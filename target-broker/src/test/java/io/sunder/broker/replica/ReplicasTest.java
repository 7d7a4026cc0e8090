package io.sunder.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.Peers.AlterIsr;
import io.sunder.broker.replica.Peers.AlterIsrReply;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.replica.Peers.Outcome;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import io.sunder.broker.replica.ReplicaLog.ReplicaLogs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Drives broker 1 of three directly. It leads partition 0 and follows broker 2 for partition 1. */
class ReplicasTest {
    private static final TopicPartition LED = new TopicPartition("orders", 0);
    private static final TopicPartition FOLLOWED = new TopicPartition("orders", 1);

    private final MetadataImage image = new MetadataImage();
    private final Map<TopicPartition, MemoryLog> logs = new HashMap<>();
    private final List<FetchCall> fetches = new ArrayList<>();
    private final List<Peers.Outcome<FetchReply>> outcomes = new ArrayList<>();
    private final List<AlterIsr> changes = new ArrayList<>();
    private final List<Errors> acks = new ArrayList<>();
    private final List<FetchReply> replies = new ArrayList<>();
    private long nowMs = 1000;

    private Replicas replicas = replicas(Behaviour.correct());

    private Replicas replicas(Behaviour behaviour) {
        return new Replicas(
                new ReplicaSettings(1, 500, 200, 1, 1000, 10_000, 50, 2, Map.of()),
                behaviour,
                () -> nowMs,
                new ReplicaLogs() {
                    @Override
                    public ReplicaLog open(TopicPartition id) {
                        return logs.computeIfAbsent(id, i -> new MemoryLog());
                    }

                    @Override
                    public long checkpointedHighWatermark(TopicPartition id) {
                        return 0;
                    }

                    @Override
                    public void delete(TopicPartition id) {
                        logs.remove(id);
                    }
                },
                new Peers() {
                    @Override
                    public void fetch(int leader, FetchCall call, Outcome<FetchReply> outcome) {
                        fetches.add(call);
                        outcomes.add(outcome);
                    }

                    @Override
                    public void fetchEpochEndOffsets(int leader, EpochCall call, Outcome<EpochReply> outcome) {
                        throw new AssertionError("not in this era");
                    }

                    @Override
                    public void alterIsr(AlterIsr change, Outcome<AlterIsrReply> outcome) {
                        changes.add(change);
                    }
                },
                image,
                () -> 11,
                NOPLogger.NOP_LOGGER);
    }

    @BeforeEach
    void twoPartitions() {
        for (int id = 1; id <= 3; id++) {
            image.apply(new MetadataRecord.Broker(
                    new BrokerState(id, 10 + id, "life", "rack-" + id, List.of(), false, false)));
        }
        List<Integer> all = List.of(1, 2, 3);
        set(PartitionRegistration.created(LED, all, all, 1));
        set(PartitionRegistration.created(FOLLOWED, all, all, 2));
    }

    private void set(PartitionRegistration state) {
        image.apply(new MetadataRecord.Partition(state));
        replicas.metadataChanged(image.drainChanged());
    }

    private void write(int count) {
        replicas.produce(LED, MemoryLog.records(0, count, 0), true, 1000, acks::add);
    }

    private void fetchOf(int follower, long offset, int maxWaitMs) {
        FetchCall.Part part = new FetchCall.Part(LED, 0, offset, -1, 0, 1000);
        replicas.fetch(new FetchCall(follower, 10 + follower, maxWaitMs, 1, 10_000, List.of(part)), replies::add);
    }

    private LocalPartition led() {
        return replicas.partition(LED).orElseThrow();
    }

    @Test
    void aWriteIsAcknowledgedOnceTheIsrHasFetchedPastIt() {
        write(3);
        fetchOf(2, 3, 0);
        assertEquals(List.of(), acks);
        fetchOf(3, 3, 0);
        assertEquals(List.of(Errors.NONE), acks);
        assertEquals(3, led().highWatermark());
    }

    @Test
    void aWriteBelowTheMinimumIsrIsRefused() {
        set(led().state().withIsr(List.of(1), List.of(2, 3)));
        write(1);
        assertEquals(List.of(Errors.NOT_ENOUGH_REPLICAS), acks);
    }

    @Test
    void aLongPollCompletesOnARecordOrOnTimeout() {
        fetchOf(2, 0, 0);
        replies.clear();
        fetchOf(2, 0, 100);
        assertEquals(0, replies.size());
        write(1);
        assertEquals(100, replies.get(0).partitions().get(0).records().sizeInBytes());
        fetchOf(2, 1, 100);
        nowMs += 100;
        replicas.tick();
        assertEquals(0, replies.get(1).partitions().get(0).records().sizeInBytes());
    }

    @Test
    void aFollowerThatKeepsPaceStaysAndOneThatDoesNotLeavesTheIsr() {
        for (int i = 1; i <= 10; i++) {
            write(1);
            nowMs += 100;
            fetchOf(2, i - 1, 0); // never at the current log end, but always at the one of its previous fetch
            replicas.tick();
        }
        assertEquals(1, changes.size());
        assertEquals(
                List.of(1, 2),
                changes.get(0).isr().stream().map(AlterIsr.Member::brokerId).toList());
        assertEquals(List.of(1, 2, 3), led().maximalIsr(), "until the controller commits the change");
    }

    @Test
    void requestsFromAnotherLeaderEpochAreRejected() {
        FetchCall.Part late = new FetchCall.Part(LED, 5, 0, -1, 0, 1000);
        replicas.fetch(new FetchCall(2, 12, 0, 1, 1000, List.of(late)), replies::add);
        set(led().state().withLeader(1, List.of(1, 2, 3), List.of()));
        fetchOf(2, 0, 0);
        assertEquals(
                List.of(Errors.UNKNOWN_LEADER_EPOCH, Errors.FENCED_LEADER_EPOCH),
                replies.stream().map(r -> r.partitions().get(0).error()).toList());
    }

    @Test
    void aFollowerAppendsFetchedRecordsAndUpdatesItsHighWatermark() {
        assertEquals(0, fetches.get(0).partitions().get(0).offset());
        assertEquals(200, fetches.get(0).maxWaitMs());
        answer(0, 5, 9);
        assertEquals(5, replicas.partition(FOLLOWED).orElseThrow().highWatermark(), "not beyond its own end");
        assertEquals(5, fetches.get(1).partitions().get(0).offset());
        assertEquals(0, fetches.get(1).maxWaitMs(), "a follower that is behind must not wait");
        assertEquals(4, replicas.partition(FOLLOWED).orElseThrow().lags().get(0).records());
    }

    @Test
    void aGapIsNotAppended() {
        FetchReply.Part gap = new FetchReply.Part(
                FOLLOWED, Errors.NONE, 0, 0, java.util.Optional.empty(), MemoryLog.records(3, 5, 0));
        outcomes.get(0).reply(new FetchReply(List.of(gap)));
        assertEquals(0, logs.get(FOLLOWED).endOffset());
        assertEquals(1, fetches.size(), "the follower backs off first");
        nowMs += 50;
        replicas.tick();
        assertEquals(2, fetches.size());
    }

    private void answer(long from, long to, long highWatermark) {
        FetchReply.Part part = new FetchReply.Part(
                FOLLOWED, Errors.NONE, highWatermark, 0, java.util.Optional.empty(), MemoryLog.records(from, to, 0));
        outcomes.get(outcomes.size() - 1).reply(new FetchReply(List.of(part)));
    }

    @Test
    void aFollowerServesConsumersUpToItsHighWatermark() {
        answer(0, 5, 3);
        assertEquals(300, consume(0).records().sizeInBytes());
        assertEquals(Errors.NONE, consume(4).error());
        assertEquals(0, consume(4).records().sizeInBytes());
        assertEquals(Errors.OFFSET_NOT_AVAILABLE, consume(9).error());
    }

    private FetchReply.Part consume(long offset) {
        FetchCall.Part part = new FetchCall.Part(FOLLOWED, -1, offset, -1, -1, 1000);
        replicas.fetch(new FetchCall(FetchCall.CONSUMER, -1, 0, 1, 10_000, List.of(part)), replies::add);
        return replies.get(replies.size() - 1).partitions().get(0);
    }

    @Test
    void aThrottledFollowerOutsideTheIsrWaits() {
        image.apply(new MetadataRecord.Settings("broker:1", Map.of("follower.replication.throttled.rate", "1000")));
        image.apply(
                new MetadataRecord.Settings("topic:orders", Map.of("follower.replication.throttled.replicas", "1:1")));
        set(replicas.partition(FOLLOWED).orElseThrow().state().withIsr(List.of(2, 3), List.of()));
        answer(0, 20, 20);
        assertEquals(1, fetches.size(), "2000 bytes were fetched at a limit of 1000 per second");
        nowMs += 900;
        replicas.tick();
        assertEquals(1, fetches.size());
        nowMs += 200;
        replicas.tick();
        assertEquals(2, fetches.size());
        assertEquals(Map.of("leader", 0L, "follower", 1000L), replicas.throttledMs());
    }

    @Test
    void aFetchAboveTheHighWatermarkIsOutOfRangeOnlyWithTheDefect() {
        write(3);
        fetchOf(-1, 2, 0);
        replicas = replicas(Behaviour.of(List.of(Defect.RP_16146)));
        twoPartitions();
        fetchOf(-1, 2, 0);
        fetchOf(-1, 0, 0);
        assertEquals(
                List.of(Errors.NONE, Errors.OFFSET_OUT_OF_RANGE, Errors.NONE),
                replies.stream().map(r -> r.partitions().get(0).error()).toList());
    }

    @Test
    void aThrottledLeaderSendsNothingToReplicasOutsideTheIsr() {
        image.apply(new MetadataRecord.Settings("broker:", Map.of("leader.replication.throttled.rate", "100")));
        image.apply(new MetadataRecord.Settings("topic:orders", Map.of("leader.replication.throttled.replicas", "*")));
        set(led().state().withIsr(List.of(1, 2), List.of()));
        write(4);
        fetchOf(3, 0, 0);
        fetchOf(3, 0, 0);
        fetchOf(2, 0, 0);
        List<Integer> sizes = replies.stream()
                .map(r -> r.partitions().get(0).records().sizeInBytes())
                .toList();
        assertEquals(List.of(400, 0, 400), sizes);
    }

    @Test
    void aConsumerIsNotSentToAReplicaThatHasDeletedItsOffset() {
        write(3);
        replicas.fetch(
                new FetchCall(3, 13, 0, 1, 10_000, List.of(new FetchCall.Part(LED, 0, 3, -1, 2, 1000))), replies::add);
        assertEquals(OptionalInt.empty(), led().preferredReplica("rack-3", 1, -1));
        assertEquals(OptionalInt.of(3), led().preferredReplica("rack-3", 2, -1));
    }

    @Test
    void aConsumerIsSentToAReplicaOfItsRack() {
        fetchOf(3, 0, 0);
        assertEquals(OptionalInt.of(3), led().preferredReplica("rack-3", 0, -1));
        assertEquals(
                OptionalInt.empty(),
                led().preferredReplica("rack-3", 1, -1),
                "the follower has not reached the offset");
        assertEquals(OptionalInt.empty(), led().preferredReplica("rack-1", 0, -1));
        assertEquals(
                OptionalInt.of(3),
                led().preferredReplica("rack-3", 0, led().state().leaderEpoch()));
        assertEquals(
                OptionalInt.empty(),
                led().preferredReplica("rack-3", 0, led().state().leaderEpoch() + 1));
        assertFalse(led().lags().isEmpty());
        assertTrue(led().isLeader());
    }

    @Test
    void aHighWatermarkChangeAloneDoesNotCompleteAFetch() {
        write(1);
        fetchOf(3, 1, 0);
        replies.clear();
        replicas.fetch(
                new FetchCall(2, 12, 500, 300, 10_000, List.of(new FetchCall.Part(LED, 0, 1, -1, 0, 1000))),
                replies::add);
        assertEquals(1, led().highWatermark());
        write(2);
        assertEquals(List.of(), replies);
        write(1);
        assertEquals(300, replies.get(0).partitions().get(0).records().sizeInBytes());
    }

    @Test
    void aFollowerThatDivergesBelowTheLeadersLogStartTruncatesFully() {
        answer(0, 20, 5);
        outcomes.get(1)
                .reply(new FetchReply(List.of(new FetchReply.Part(
                        FOLLOWED, Errors.NONE, 20, 15, Optional.of(new EpochEnd(0, 15)), LogSlice.EMPTY))));
        assertEquals(15, logs.get(FOLLOWED).startOffset());
    }
}
