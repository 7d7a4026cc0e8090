package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.CommittedPrefix.Commitment;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;
import java.util.Optional;

/**
 * Detects records that were committed on fewer replicas than {@code min.insync.replicas}. {@code ack-below-min-isr}: a
 * send with acks=all succeeded ({@code Partition.appendRecordsToLeader} refuses it). {@code commit-below-min-isr}: a
 * consumer could read a record, although the high watermark must not advance below the minimum ISR if eligible leader
 * replicas are enabled (KIP-966).
 */
public final class MinIsrCommits {
    private MinIsrCommits() {}

    public static void check(PartitionCheck partition, Report report) {
        if (partition.timeline().replicas().isEmpty()) {
            return; // nothing can rule out a replica that was never observed
        }
        Records records = partition.records();
        for (int row = 0; row < records.size(); row++) {
            if (records.offset(row) == Event.UNKNOWN_OFFSET) {
                continue;
            }
            boolean acknowledged = records.isAcknowledgedOccurrence(row)
                    && partition.evidence().acks(row) == Acks.ALL;
            long acknowledgedEvent = acknowledged ? records.completed(row) : EventIndex.NEVER;
            if (!acknowledged || !reportAt(partition, report, AnomalyKind.ACK_BELOW_MIN_ISR, row, acknowledgedEvent)) {
                long visibleEvent = visibleEvent(partition, row);
                if (visibleEvent < acknowledgedEvent) {
                    reportAt(partition, report, AnomalyKind.COMMIT_BELOW_MIN_ISR, row, visibleEvent);
                }
            }
        }
    }

    /** Reports a record if it had too few copies at an event that shows it committed. Returns whether it had. */
    private static boolean reportAt(PartitionCheck partition, Report report, AnomalyKind kind, int row, long event) {
        Records records = partition.records();
        int minimum = partition.evidence().contract(records.invoked(row), event).effectiveMinIsr();
        List<Integer> holders = partition.rules().copies().possibleHolders(row, event, minimum);
        // The leader itself had a copy, even if it led under another controller, whose ISR was never observed.
        boolean tooFewCopies = holders.size() < minimum
                && Math.max(1, holders.size() + partition.rules().copies().unobservedHolders(row, event)) < minimum;
        if (!tooFewCopies && !partition.timeline().allLeadersHadIsrBelow(minimum, records.invoked(row), event)) {
            return false;
        }
        String proof = tooFewCopies
                ? "it can only have been on the in-sync replicas " + holders
                : "the ISR of its leader was too small";
        report.add(partition.anomaly(
                kind,
                Ruling.FORBIDDEN,
                records.offset(row),
                row,
                () -> "value " + partition.value(row) + " at offset " + records.offset(row) + " of "
                        + partition.name() + " was "
                        + (kind == AnomalyKind.ACK_BELOW_MIN_ISR ? "acknowledged" : "visible to consumers") + " ("
                        + partition.at(event) + ") when " + proof + "; min.insync.replicas is " + minimum,
                records.invoked(row),
                event));
        return true;
    }

    /** Returns the first event that shows the high watermark beyond a record, if the contract restricts it. */
    private static long visibleEvent(PartitionCheck partition, int row) {
        Records records = partition.records();
        if (!partition.contract().eligibleLeaderReplicas() || !records.wasRead(row)) {
            return EventIndex.NEVER;
        }
        long readEvent = records.firstRead(row);
        Optional<Commitment> earlier = records.conflicting(row)
                ? Optional.empty()
                : partition.rules().endOffsets().committedBefore(records.offset(row), readEvent, readEvent);
        return earlier.isPresent() && earlier.get().event() > records.invoked(row)
                ? earlier.get().event()
                : readEvent;
    }
}
