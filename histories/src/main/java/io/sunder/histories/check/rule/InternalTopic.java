package io.sunder.histories.check.rule;

import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.history.event.LoggedChange.Resignation;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rules on the loss of a record that a coordinator has stored in an internal topic, such as {@code __consumer_offsets}.
 * Only an election in that topic can lose or hide it. If several partitions of the topic were observed, the record may
 * be in any of them.
 *
 * <p>See {@code docs/contributing/contract/consumers.md#a-commit-is-lost-only-like-a-record} for a timeline.
 */
final class InternalTopic {
    private final PartitionEvidence partition;
    private final String topic;

    private InternalTopic(PartitionEvidence partition, String topic) {
        this.partition = partition;
        this.topic = topic;
    }

    static InternalTopic consumerOffsets(PartitionEvidence partition) {
        return new InternalTopic(partition, ClusterTimeline.OFFSETS_TOPIC);
    }

    static InternalTopic transactionState(PartitionEvidence partition) {
        return new InternalTopic(partition, "__transaction_state");
    }

    static InternalTopic shareGroupState(PartitionEvidence partition) {
        return new InternalTopic(partition, "__share_group_state");
    }

    static InternalTopic remoteLogMetadata(PartitionEvidence partition) {
        return new InternalTopic(partition, "__remote_log_metadata");
    }

    /**
     * Rules on the loss of a record.
     *
     * @param writtenEvent the record can be lost only if its leader stepped down after this event
     * @param committedEvent index of an event by which the record was committed
     * @param detectedEvent index of the event that reveals the loss
     */
    Ruling loss(long writtenEvent, long committedEvent, long detectedEvent) {
        return Ruling.anyOf(losses(writtenEvent, committedEvent, detectedEvent));
    }

    /** Returns the ruling of each election that can have lost a record; see {@link #loss}. */
    Stream<Ruling> losses(long writtenEvent, long committedEvent, long detectedEvent) {
        return timelines()
                .flatMap(timeline -> losses(timeline, writtenEvent, detectedEvent))
                .filter(loss -> committedEvent >= loss.inSyncUntilEvent())
                .map(LossyElections.Loss::ruling);
    }

    /** Rules on a read that misses a record: a later leader may have committed it, and a deposed one responded. */
    Ruling staleRead(long committedEvent, long requestEvent) {
        return Ruling.anyOf(timelines()
                .flatMap(timeline -> timeline.elections().stream()
                        .filter(election -> election.changesLeader()
                                && election.earliestEvent() <= committedEvent
                                && requestEvent < resignedBy(timeline, election))
                        .map(election -> DeposedLeaders.ofEarlierLeader(
                                partition,
                                election,
                                committedEvent,
                                "a deposed coordinator may have returned stale offsets"))));
    }

    private Stream<PartitionTimeline> timelines() {
        ClusterTimeline cluster = partition.history().cluster();
        List<String> observed = cluster.partitionsOf(topic);
        return (observed.isEmpty() ? List.of(topic) : observed).stream().map(cluster::partition);
    }

    private Stream<LossyElections.Loss> losses(PartitionTimeline timeline, long writtenEvent, long detectedEvent) {
        LossyElections elections = new LossyElections(partition.history(), timeline);
        return timeline.elections().stream()
                .filter(election ->
                        election.earliestEvent() <= detectedEvent && writtenEvent < steppedDownBy(timeline, election))
                .flatMap(election -> elections.of(election).stream());
    }

    /**
     * A broker first becomes a follower, and then unloads its coordinator, which serves reads until then
     * ({@code BrokerMetadataPublisher.onMetadataUpdate}). If the history has no such event, the two steps count as one.
     */
    private long resignedBy(PartitionTimeline timeline, Election election) {
        long steppedDown = steppedDownBy(timeline, election);
        return partition
                .history()
                .cluster()
                .replicas()
                .logged(timeline.name(), Resignation.class)
                .filter(resigned -> election.wasObserved()
                        && resigned.change().broker() == election.from()
                        && resigned.change().epoch() >= election.after().epoch())
                .findFirst()
                .filter(resigned -> !partition
                        .nodes()
                        .mayHaveRestarted(election.from(), election.earliestEvent(), resigned.event()))
                .map(resigned -> Math.max(steppedDown, resigned.event()))
                .orElse(steppedDown);
    }

    private static long steppedDownBy(PartitionTimeline timeline, Election election) {
        return election.wasObserved() && election.from() != election.to()
                ? Math.max(election.observedEvent(), timeline.learnedBy(election.from(), election))
                : election.observedEvent();
    }
}
