package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.EndOffsets;
import io.sunder.histories.check.rule.Excuse.LeaderChange;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.PartitionTimeline;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides until when a deposed leader may have served requests. Kafka has no leader lease: a broker leads until it has
 * applied the metadata that says otherwise ({@code Partition.localLogWithEpochOrThrow}). It may therefore be stale
 * until the history proves that it knew: it reported a later epoch, it fetched from a later leader, or it was not
 * running.
 *
 * <p>See {@code docs/contributing/contract/end-offsets.md#a-deposed-leader-serves-until-it-knows} for a timeline.
 */
final class DeposedLeaders {
    private record Key(int node, Election election) {}

    private final PartitionEvidence partition;
    private final PartitionTimeline timeline;
    private final CommittedPrefix prefix;
    private final Map<Key, Long> knewEvents = new HashMap<>();

    DeposedLeaders(PartitionEvidence partition, CommittedPrefix prefix) {
        this.partition = partition;
        this.timeline = partition.timeline();
        this.prefix = prefix;
    }

    /** Returns the first event at which the leaders that an election deposed had certainly stopped leading. */
    long steppedDownBy(Election election) {
        if (!election.wasObserved() || !election.changesLeader()) {
            return election.observedEvent();
        }
        return deposed(election).mapToLong(node -> knewBy(node, election)).max().orElse(EventIndex.NEVER);
    }

    /** Returns the first event at which a replica had certainly fetched from the elected leader or a later one. */
    long fetchedBy(int node, Election election) {
        long rejoined = timeline.rejoinedAfter(node, election);
        // A record that was sent once the new leader was in office is committed only after the whole ISR has fetched
        // it.
        long committed = prefix.firstCommitOfSendAfter(inOfficeBy(election));
        return committed < rejoined && !timeline.mayHaveLeftIsr(node, election, committed) ? committed : rejoined;
    }

    /** Returns the first event at which the elected replica had certainly stopped fetching from its predecessor. */
    long inOfficeBy(Election election) {
        return Math.max(election.observedEvent(), timeline.reportedBy(election.to(), election));
    }

    private long knewBy(int node, Election election) {
        return knewEvents.computeIfAbsent(
                new Key(node, election), _ -> Math.min(timeline.learnedBy(node, election), fetchedBy(node, election)));
    }

    private Stream<Integer> deposed(Election election) {
        return election.afterMissedEpochs() ? timeline.replicas().stream() : Stream.of(election.from());
    }

    /**
     * Rules on an end offset that excludes a committed record. A leader's high watermark covers all that it committed
     * itself and, by KIP-207, all that its predecessors did. So the response must come from a deposed leader, and a
     * later leader must have committed the record without it: had it been in the ISR, it would have fetched the record
     * and known.
     *
     * @param committedEvent index of the first event that shows the record committed
     * @param writtenAfterEvent index of an event that preceded the write of the last record that the response includes.
     *     A deposed leader cannot commit what was written after its successor had stopped fetching from it
     */
    Ruling staleEndOffset(long committedEvent, long writtenAfterEvent, EndOffsets.Response response) {
        return Ruling.anyOf(timeline.elections().stream()
                .filter(election -> election.changesLeader() && election.earliestEvent() <= committedEvent)
                .filter(election -> election.wasObserved()
                        ? writtenAfterEvent < inOfficeBy(election)
                        : response.requestEvent() < election.observedEvent())
                .map(election ->
                        election.wasObserved() ? staleEndOffset(election, committedEvent, response) : unobserved()));
    }

    /**
     * Rules on a response that only the leader before an election can have sent. An election that was not observed
     * needs a fault as its possible cause.
     *
     * @param byEvent index of an event by which the election must have taken place
     */
    static Ruling ofEarlierLeader(PartitionEvidence partition, Election election, long byEvent, String clause) {
        if (election.wasObserved()) {
            return Ruling.permitted(new LeaderChange(election, clause));
        }
        return partition.history().faults().all().stream().anyMatch(fault -> fault.beginIndex() < byEvent)
                ? Ruling.undecided(clause + ", and the history does not record every election")
                : Ruling.FORBIDDEN;
    }

    private Ruling unobserved() {
        return partition.contract().replicationFactor() == 1
                ? Ruling.FORBIDDEN
                : Ruling.undecided("a deposed leader may have responded, and the history does not record who led "
                        + timeline.name());
    }

    private Ruling staleEndOffset(Election election, long committedEvent, EndOffsets.Response response) {
        boolean ofEarlierEpoch = response.leaderEpoch() == EndOffsets.UNKNOWN_EPOCH
                || election.after().epoch() < 0
                || response.leaderEpoch() < election.after().epoch();
        boolean possible = ofEarlierEpoch
                && deposed(election)
                        .anyMatch(node -> (election.afterMissedEpochs()
                                        || timeline.mayHaveLeftIsr(node, election, committedEvent))
                                && knewBy(node, election) > response.requestEvent()
                                && !partition.nodes().wasStopped(node, response.requestEvent(), response.event()));
        return Ruling.permittedIf(
                possible, new LeaderChange(election, "a deposed leader may return a stale end offset until it knows"));
    }
}
