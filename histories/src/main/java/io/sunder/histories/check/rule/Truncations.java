package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.ReplicaOffsets;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.rule.LossyElections.Loss;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives one {@link Truncation} from each election of a partition. The evidence of what survived the election gives
 * the lowest offset that it can have removed, and {@link LossyElections} decides whether it may have removed committed
 * records. The truncations are derived once, on first use.
 *
 * <p>See {@code docs/contributing/contract/losses.md#a-record-that-survived-may-not-vanish-later} for a timeline.
 */
final class Truncations {
    private final PartitionEvidence partition;
    private final PartitionTimeline timeline;
    private final CommittedPrefix prefix;
    private final DeposedLeaders deposed;
    private final LossyElections lossy;
    private @Nullable List<Optional<Loss>> losses;
    private @Nullable List<Truncation> all;
    private @Nullable List<Truncation> lossyOnly;

    Truncations(PartitionEvidence partition, CommittedPrefix prefix, DeposedLeaders deposed) {
        this.partition = partition;
        this.timeline = partition.timeline();
        this.prefix = prefix;
        this.deposed = deposed;
        this.lossy = new LossyElections(partition);
    }

    /** Returns one truncation for each election, in order. */
    List<Truncation> all() {
        if (all == null) {
            all = IntStream.range(0, timeline.elections().size())
                    .mapToObj(this::derive)
                    .toList();
        }
        return all;
    }

    /** Returns the truncations that may legally have removed committed data. Most histories have none. */
    List<Truncation> lossy() {
        if (lossyOnly == null) {
            boolean any = IntStream.range(0, timeline.elections().size()).anyMatch(this::isLossy);
            lossyOnly = any ? all().stream().filter(Truncation::isLossy).toList() : List.of();
        }
        return lossyOnly;
    }

    private Optional<Loss> loss(int position) {
        if (losses == null) {
            losses = timeline.elections().stream().map(lossy::of).toList();
        }
        return losses.get(position);
    }

    private boolean isLossy(int position) {
        return loss(position).filter(loss -> !loss.ruling().isForbidden()).isPresent();
    }

    private Truncation derive(int position) {
        Election election = timeline.elections().get(position);
        int count = timeline.elections().size();
        // An unobserved election stands for any number of elections, and one of them can reverse another.
        boolean repeats = !election.wasObserved() && partition.contract().replicationFactor() > 1;
        boolean reversible = IntStream.range(repeats ? position : position + 1, count)
                .anyMatch(later -> mayRestore(later, position));
        boolean restores = IntStream.range(0, position).anyMatch(earlier -> mayRestore(position, earlier));
        long fromOffset = reversible || restores ? 0 : prefix.survivingEndOffset(election.earliestEvent());
        if (isLinear(position)) {
            fromOffset = Math.max(fromOffset, prefix.writtenSurvivingEndOffset(election.earliestEvent()));
        }
        if (!reversible && !restores && followedPreviousLeader(position)) {
            fromOffset = Math.max(fromOffset, Math.max(endOfEarlierEpochs(election), logEndOfElected(position)));
        }
        if (!reversible && IntStream.range(0, position).noneMatch(this::isLossy)) {
            fromOffset =
                    Math.max(fromOffset, Math.max(highWatermarkOfElected(election), lossy.durableEndOffset(election)));
        }
        long servedUntilEvent = timeline.elections().subList(0, position + 1).stream()
                .mapToLong(deposed::steppedDownBy)
                .max()
                .orElseThrow();
        return new Truncation(
                election,
                deposed.steppedDownBy(election),
                servedUntilEvent,
                partition.contract().followerReads()
                        ? Math.max(servedUntilEvent, followedBy(election))
                        : servedUntilEvent,
                fromOffset,
                uncommitted(election),
                loss(position).map(Loss::ruling).orElse(Ruling.FORBIDDEN),
                loss(position).map(Loss::inSyncUntilEvent).orElse(EventIndex.NEVER),
                reversible);
    }

    /** Returns the first event at which every other replica had certainly adopted the log of the elected leader. */
    private long followedBy(Election election) {
        return !election.wasObserved()
                ? EventIndex.NEVER
                : timeline.replicas().stream()
                        .filter(node -> node != election.to())
                        .mapToLong(node -> deposed.fetchedBy(node, election))
                        .max()
                        .orElse(EventIndex.NONE);
    }

    /**
     * Returns the truncations that a later leader may have escaped, so that it kept the uncommitted tail of its log.
     */
    Stream<Truncation> escaped() {
        int count = all().size();
        return IntStream.range(0, count)
                .filter(position -> IntStream.range(position + 1, count).anyMatch(later -> mayEscape(later, position)))
                .mapToObj(all()::get);
    }

    /** Returns whether an election continues the log of all earlier ones, and all later ones continue its log. */
    private boolean isLinear(int position) {
        return !timeline.elections().get(position).afterMissedEpochs()
                && IntStream.range(0, timeline.elections().size())
                        .noneMatch(other ->
                                other != position && mayEscape(Math.max(other, position), Math.min(other, position)));
    }

    private boolean mayRestore(int position, int earlierPosition) {
        return isLossy(position) && mayEscape(position, earlierPosition);
    }

    /** Returns whether an elected leader may still have had the log that an earlier election discarded. */
    private boolean mayEscape(int position, int earlierPosition) {
        Election election = timeline.elections().get(position);
        Election earlier = timeline.elections().get(earlierPosition);
        boolean discards = isLossy(earlierPosition) || earlier.changesLeader();
        // An election is observed late, so a commit before that may already be the new leader's own.
        boolean followed = election.to() == earlier.to()
                || deposed.fetchedBy(election.to(), earlier) < election.earliestEvent()
                || timeline.rejoinedAfter(election.to(), earlier) < election.observedEvent();
        return discards && (election.afterMissedEpochs() || !followed);
    }

    /** Returns whether the new leader's log was a prefix of the previous leader's, and not a branch of an older one. */
    private boolean followedPreviousLeader(int position) {
        Election election = timeline.elections().get(position);
        return !election.afterMissedEpochs() && followedSince(position) < election.earliestEvent();
    }

    /** Returns the first event at which the elected replica had certainly adopted the log of the previous leader. */
    private long followedSince(int position) {
        return position == 0
                ? EventIndex.NONE
                : deposed.fetchedBy(
                        timeline.elections().get(position).to(),
                        timeline.elections().get(position - 1));
    }

    /**
     * Returns an offset that the log of the elected replica had reached, or 0. A follower truncates only for a new
     * leader, and a leader never does (KIP-101). The replica must have followed the previous leader.
     */
    private long logEndOfElected(int position) {
        Election election = timeline.elections().get(position);
        int node = election.to();
        long followedEvent = followedSince(position);
        long readEndOffset = partition.index().replicas().readsAfter(node, followedEvent).stream()
                .filter(read -> read.event() < election.earliestEvent()
                        && !timeline.mayHaveLostLog(node, read.requestEvent(), election.observedEvent()))
                .mapToLong(ReplicaOffsets::endOffset)
                .reduce(0, Math::max);
        return timeline.replicaReports().stream()
                .filter(report -> report.broker() == node)
                .filter(report -> report.isPolled()
                        ? followedEvent <= report.asOfEvent()
                                && report.event() < election.earliestEvent()
                                && !timeline.mayHaveLostLog(node, report.asOfEvent(), election.observedEvent())
                        : isStartOfEpoch(report, election))
                .mapToLong(ReplicaReport::logEnd)
                .reduce(readEndOffset, Math::max);
    }

    /** A restarted leader announces its old epoch again, with the records that it has written since. */
    private boolean isStartOfEpoch(ReplicaReport report, Election election) {
        long lastEvent = Math.max(report.event(), election.observedEvent());
        return report.leads()
                && election.changesLeader()
                && report.epoch() == election.after().epoch()
                && !timeline.mayHaveBeenRecreated(EventIndex.NONE, EventIndex.NEVER)
                && !timeline.mayHaveLostLog(report.broker(), election.earliestEvent(), lastEvent)
                && !partition.nodes().mayHaveRestarted(report.broker(), election.earliestEvent(), lastEvent);
    }

    /** Returns a high watermark that the elected replica had before, and below which it has kept its log; or 0. */
    private long highWatermarkOfElected(Election election) {
        if (election.afterMissedEpochs()
                || timeline.mayHaveLostLog(election.to(), EventIndex.NONE, election.observedEvent())) {
            return 0;
        }
        return Math.max(
                partition.index().replicas().highWatermarkBefore(election.to(), election.earliestEvent()),
                prefix.reportedHighWatermarks(report -> report.broker() == election.to())
                        .highestBefore(election.earliestEvent()));
    }

    /** Returns the end of the records of earlier epochs in the final read, or 0 if it records no epochs. */
    private long endOfEarlierEpochs(Election election) {
        int epoch = election.after().epoch();
        List<PartitionIndex.EpochStart> starts = partition.finalEpochStarts();
        if (starts.isEmpty() || starts.get(0).epoch() >= epoch) {
            return 0;
        }
        long nextOffset = starts.stream()
                .filter(start -> start.epoch() >= epoch)
                .mapToLong(PartitionIndex.EpochStart::offset)
                .min()
                .orElse(partition.finalRead().orElseThrow().reached());
        return partition
                .records()
                .rowsBelow(nextOffset)
                .intStream()
                .filter(partition::survived)
                .mapToLong(row -> partition.records().offset(row) + 1)
                .findAny()
                .orElse(0);
    }

    /** With acks=1, a record is safe only while its leader stays leader and keeps its disk ({@code ProducerConfig}). */
    private Ruling uncommitted(Election election) {
        if (!election.wasObserved()) {
            boolean possible = partition.contract().replicationFactor() > 1
                    || lossy.of(election).isPresent();
            return possible
                    ? Ruling.undecided("acks=1: an election would explain it, and the history does not record who led "
                            + timeline.name())
                    : Ruling.FORBIDDEN;
        }
        return election.changesLeader()
                ? lossy.truncated(election, new Setting("acks", 1, election.describe()))
                : lossy.lostAppends(election)
                        .map(fault -> lossy.truncated(
                                election,
                                new Setting(
                                        "acks",
                                        1,
                                        "fault " + fault.describe() + " destroyed data on the leader's disk")))
                        .orElse(Ruling.FORBIDDEN);
    }
}
