package io.sunder.histories.check.rule;

import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.PartitionTimeline;
import java.util.List;

/** Rules on a group's committed offset that is no longer in effect. Commits are records of the offsets topic. */
public final class CommittedOffsets {
    private static final String OFFSETS_TOPIC = "__consumer_offsets";

    private final PartitionEvidence partition;

    CommittedOffsets(PartitionEvidence partition) {
        this.partition = partition;
    }

    /**
     * Rules on the loss of a commit. If several partitions of the offsets topic were observed, the group may use any.
     *
     * @param committedEvent index of the commit's acknowledgement
     * @param detectedEvent index of the event that reveals the loss
     */
    public Ruling loss(long committedEvent, long detectedEvent) {
        if (partition.timeline().mayHaveBeenRecreated(committedEvent, detectedEvent)) {
            return Ruling.permitted("the topic was deleted and recreated, so its old offsets are obsolete");
        }
        ClusterTimeline cluster = partition.history().cluster();
        List<String> observed = cluster.partitionsOf(OFFSETS_TOPIC);
        return Ruling.anyOf((observed.isEmpty() ? List.of(OFFSETS_TOPIC) : observed)
                .stream().map(cluster::partition).map(timeline -> loss(timeline, committedEvent, detectedEvent)));
    }

    private Ruling loss(PartitionTimeline offsets, long committedEvent, long detectedEvent) {
        LossyElections elections = new LossyElections(partition.history(), offsets);
        return Ruling.anyOf(offsets.elections().stream()
                .filter(election -> election.earliestEvent() <= detectedEvent && committedEvent < steppedDownBy(offsets, election))
                .flatMap(election -> elections.of(election).stream())
                .filter(loss -> committedEvent >= loss.inSyncUntilEvent())
                .map(LossyElections.Loss::ruling));
    }

    private long steppedDownBy(PartitionTimeline offsets, Election election) {
        if (!election.wasObserved() || election.from() == election.to()) {
            return election.observedEvent();
        }
        long dead = partition.nodes().deadUntilAfter(election.from(), election.observedEvent());
        long knew = Math.min(offsets.reportedBy(election.from(), election), offsets.rejoinedAfter(election.from(), election.observedEvent()));
        return Math.max(election.observedEvent(), Math.min(dead, knew));
    }
}
