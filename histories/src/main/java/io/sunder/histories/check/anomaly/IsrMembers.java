package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.ReplicaIndex.LogEnd;
import io.sunder.histories.check.index.ReplicaOffsets;
import io.sunder.histories.check.rule.CommittedPrefix.Commitment;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects {@code incomplete-isr-member}: a replica's log ends before a committed record, or starts after one that it
 * was not entitled to delete, while the replica is in the ISR. A record is committed only once all in-sync replicas
 * have it, and any of them can be elected. There is one finding per replica and log end offset, and one for its log
 * start.
 */
public final class IsrMembers {
    private IsrMembers() {}

    public static void check(PartitionCheck partition, Report report) {
        PartitionTimeline timeline = partition.timeline();
        if (timeline.phases().stream().noneMatch(Phase::isCurrent)) {
            return;
        }
        Stream<LogEnd> polled = timeline.replicaReports().stream()
                .filter(ReplicaReport::isPolled)
                .map(poll -> new LogEnd(poll.broker(), poll.logEnd(), poll.asOfEvent(), poll.event()));
        Set<List<?>> reported = new HashSet<>();
        Stream.concat(partition.index().replicas().logEnds().stream(), polled)
                .forEach(log -> partition
                        .rules()
                        .endOffsets()
                        .committedBefore(log.endOffset(), log.requestEvent(), log.event())
                        .filter(commitment ->
                                isIncomplete(partition, log, commitment) && !isReportedLost(partition, log))
                        .ifPresent(commitment -> {
                            // A replica that an unclean election puts into the ISR may lack records until it has
                            // learned of that election.
                            Ruling ruling = partition
                                    .replicaLosses()
                                    .ofElectedReplica(log.replica(), commitment.event(), log.requestEvent());
                            if (!ruling.isPermitted()
                                    && reported.add(List.of(log.replica(), log.endOffset(), ruling.answer()))) {
                                report(partition, report, log, commitment, ruling);
                            }
                        }));
        partition.index().replicas().logs().stream()
                .filter(log -> log.batches().isEmpty()) // a dump may omit the first segments
                .forEach(log -> checkLogStart(partition, report, log.replica()));
    }

    /** Judges each record at the first read that shows the replica in the ISR without it. */
    private static void checkLogStart(PartitionCheck partition, Report report, int replica) {
        List<ReplicaOffsets> reads = partition.index().replicas().readsAfter(replica, EventIndex.NONE);
        long checkedOffset = 0;
        for (int i = 0; i < reads.size(); i++) {
            ReplicaOffsets read = reads.get(i);
            long logStart = ReplicaOffsets.logStart(reads, i);
            if (logStart > checkedOffset
                    && partition.timeline().wasInIsr(replica, read.requestEvent(), read.event())
                    && !partition.timeline().mayBeRecovering(replica, read.requestEvent(), read.event())) {
                Optional<RuledRecord> lacked = partition.deletedTooEarly(checkedOffset, logStart, replica, read);
                lacked.ifPresent(record -> reportLogStart(partition, report, replica, logStart, record, read.event()));
                if (lacked.isPresent() && lacked.get().ruling().isForbidden()) {
                    return;
                }
                // A record that took its offset after this read is judged at a later one.
                int later = partition
                        .records()
                        .firstBetween(
                                checkedOffset,
                                logStart,
                                row -> partition.evidence().committedEvent(row) > read.event()
                                        && !partition
                                                .losses()
                                                .ofAnotherLog(row, read.requestEvent(), read.event())
                                                .isForbidden());
                checkedOffset =
                        later == Records.NONE ? logStart : partition.records().offset(later);
            }
        }
    }

    private static void reportLogStart(
            PartitionCheck partition, Report report, int replica, long logStart, RuledRecord record, long readEvent) {
        int row = record.row();
        long offset = partition.records().offset(row);
        long committedEvent = partition.evidence().committedEvent(row);
        String text = "replica " + replica + " of " + partition.name() + " was in the ISR with log start offset "
                + logStart + " (" + partition.at(readEvent) + "), although nothing entitled it to remove value "
                + partition.value(row) + ", which was committed at offset " + offset + " ("
                + partition.at(committedEvent) + ")";
        report.add(partition
                .anomaly(
                        AnomalyKind.INCOMPLETE_ISR_MEMBER,
                        record.ruling(),
                        offset,
                        row,
                        () -> text,
                        committedEvent,
                        readEvent)
                .upTo(logStart - 1));
    }

    /**
     * A replica that loses its disk stays in the ISR until the controller notices, so it counts only after it has
     * rejoined.
     */
    private static boolean isIncomplete(PartitionCheck partition, LogEnd log, Commitment commitment) {
        PartitionTimeline timeline = partition.timeline();
        return timeline.wasInIsr(log.replica(), log.requestEvent(), log.event())
                && !timeline.mayHaveBeenRecreated(commitment.event(), log.event())
                && !timeline.mayBeRecovering(log.replica(), log.requestEvent(), log.event());
    }

    /** Returns whether the first record that a log lacks is lost for all consumers, which is a violation of its own. */
    private static boolean isReportedLost(PartitionCheck partition, LogEnd log) {
        return partition
                .records()
                .rowsAt(log.endOffset())
                .intStream()
                .anyMatch(row -> partition.reportedRecords().lost(row) && partition.hasViolation(row));
    }

    private static void report(
            PartitionCheck partition, Report report, LogEnd log, Commitment commitment, Ruling ruling) {
        int row = EndOffsetOrder.committedRow(partition, commitment, log.endOffset());
        report.add(partition.anomaly(
                AnomalyKind.INCOMPLETE_ISR_MEMBER,
                ruling,
                log.endOffset(),
                Records.NONE,
                () -> "replica " + log.replica() + " of " + partition.name() + " was in the ISR with log end offset "
                        + log.endOffset() + " (" + partition.at(log.event()) + "), although "
                        + EndOffsetOrder.describe(partition, commitment, row),
                commitment.event(),
                log.event()));
    }
}
