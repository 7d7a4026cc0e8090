package io.sunder.broker.coordinator;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.log.DiskLogs;
import io.sunder.broker.log.LogConfig;
import io.sunder.broker.log.LogDirectory;
import io.sunder.broker.log.MetaProperties;
import io.sunder.broker.replica.BrokerState;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.MetadataRecord;
import io.sunder.broker.replica.Partition;
import io.sunder.broker.replica.PartitionRegistration;
import io.sunder.broker.replica.Peers;
import io.sunder.broker.replica.Peers.AlterIsr;
import io.sunder.broker.replica.Peers.AlterIsrReply;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.replica.Peers.Outcome;
import io.sunder.broker.replica.ReplicaSettings;
import io.sunder.broker.replica.Replicas;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.helpers.NOPLogger;

/**
 * A {@code __consumer_offsets} partition with an on-disk log on broker 1 of three, which is the initial leader. The
 * test plays the controller and the followers.
 */
final class OffsetsPartition implements Peers, AutoCloseable {
    static final TopicPartition ID = new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, 0);
    static final long WALL_MS = 1_700_000_000_000L;
    private static final List<Integer> ALL = List.of(1, 2, 3);

    final LogDirectory directory;
    private final MetadataImage image = new MetadataImage();
    private final Replicas replicas;
    private long nowMs = 1000;

    OffsetsPartition(Path path) {
        LogConfig config = LogConfig.defaults();
        directory = LogDirectory.open(
                path, new MetaProperties("cluster", 1, new Uuid(5, 6)), topic -> config, () -> WALL_MS);
        replicas = new Replicas(
                new ReplicaSettings(1, 10_000, 200, 1, 1000, 10_000, 50, 2, Map.of()),
                Behaviour.correct(),
                () -> nowMs,
                new DiskLogs(directory, config, () -> image),
                this,
                image,
                () -> 11,
                NOPLogger.NOP_LOGGER);
        for (int id : ALL) {
            image.apply(
                    new MetadataRecord.Broker(new BrokerState(id, 10 + id, "life", "rack", List.of(), false, false)));
        }
        create();
    }

    /** Creates the topic, or recreates it after {@link #delete}. */
    void create() {
        image.apply(new MetadataRecord.Topic(ID.topic(), Uuid.randomUuid()));
        set(PartitionRegistration.created(ID, ALL, ALL, 1));
    }

    void delete() {
        image.apply(new MetadataRecord.TopicRemoved(ID.topic()));
        replicas.metadataChanged(image.drainChanged());
    }

    /** Elects a leader in the next epoch. */
    void elect(int leader) {
        set(image.partition(ID).orElseThrow().withLeader(leader, ALL, List.of()));
    }

    /** Shrinks the ISR to the leader. */
    void shrinkToOne() {
        set(image.partition(ID).orElseThrow().withIsr(List.of(1), List.of(2, 3)));
    }

    private void set(PartitionRegistration state) {
        image.apply(new MetadataRecord.Partition(state));
        replicas.metadataChanged(image.drainChanged());
    }

    Partition partition() {
        return replicas.partition(ID).orElseThrow();
    }

    /** Returns the coordinator log for the current leader epoch. */
    ReplicatedLog log(int timeoutMs) {
        return new ReplicatedLog(replicas, partition(), timeoutMs);
    }

    /** Simulates a follower's fetch from the offset. */
    void fetched(int follower, long offset) {
        FetchCall.Part part = new FetchCall.Part(ID, partition().state().leaderEpoch(), offset, -1, 0, 1000);
        replicas.fetch(new FetchCall(follower, 10 + follower, 0, 1, 1000, List.of(part)), reply -> {});
    }

    /** Simulates all followers catching up. */
    void replicated() {
        fetched(2, partition().log().endOffset());
        fetched(3, partition().log().endOffset());
    }

    void pass(long ms) {
        nowMs += ms;
        replicas.tick();
    }

    Path segment() {
        return directory.log(ID).orElseThrow().directory().resolve("00000000000000000000.log");
    }

    @Override
    public void fetch(int leader, FetchCall call, Outcome<FetchReply> outcome) {
        // the other leader never responds
    }

    @Override
    public void fetchEpochEndOffsets(int leader, EpochCall call, Outcome<EpochReply> outcome) {
        throw new AssertionError("not in this era");
    }

    @Override
    public void alterIsr(AlterIsr change, Outcome<AlterIsrReply> outcome) {
        throw new AssertionError("unexpected ISR change: " + Map.of(change.partition(), change.isr()));
    }

    @Override
    public void close() {
        directory.abandon();
    }
}
