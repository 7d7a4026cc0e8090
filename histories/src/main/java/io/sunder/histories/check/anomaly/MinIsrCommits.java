package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.CommittedPrefix.Commitment;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.NodeTimeline;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Detects records that were committed on fewer replicas than {@code min.insync.replicas}. {@code ack-below-min-isr}: a
 * send with acks=all succeeded ({@code Partition.appendRecordsToLeader} refuses it). {@code commit-below-min-isr}: a
 * consumer could read a record, although the high watermark must not advance below the minimum ISR if eligible leader
 * replicas are enabled (KIP-966).
 */
public final class MinIsrCommits {
    private MinIsrCommits() {}

    public static void check(PartitionCheck partition, Report report) {
        int highest = partition.evidence().contracts().highestMinIsr(EventIndex.NEVER);
        // Too few replicas at the time of a send only select its record. The proof is the number of replicas that can
        // have had the record, or the ISRs that a leader can have used.
        NavigableMap<Long, Boolean> smallIsr = smallIsrFrom(partition.timeline(), highest);
        NavigableMap<Long, Boolean> fewRunning = fewRunningFrom(partition, highest);
        if (!smallIsr.containsValue(true) && !fewRunning.containsValue(true)) {
            return;
        }
        Records records = partition.records();
        for (int row = 0; row < records.size(); row++) {
            if (records.offset(row) != Event.UNKNOWN_OFFSET
                    && (smallIsr.floorEntry(records.invoked(row)).getValue()
                            || fewRunning.floorEntry(records.invoked(row)).getValue())) {
                check(partition, report, row);
            }
        }
    }

    /** Returns, by the event from which on it holds, whether the ISR can have been below the minimum. */
    private static NavigableMap<Long, Boolean> smallIsrFrom(PartitionTimeline timeline, int minimum) {
        NavigableMap<Long, Boolean> small = new TreeMap<>(Map.of(EventIndex.NONE, false));
        for (Phase phase : timeline.phases()) {
            int size = phase.state().isr().size();
            boolean below = phase.state().hasLeader() && size > 0 && size < minimum;
            long fromEvent = below ? phase.earliestEvent() : phase.observedEvent();
            small.tailMap(fromEvent).clear();
            small.put(fromEvent, below);
        }
        return small;
    }

    /** Returns, by the event from which on it holds, whether fewer replicas than the minimum were running. */
    private static NavigableMap<Long, Boolean> fewRunningFrom(PartitionCheck partition, int minimum) {
        NodeTimeline nodes = partition.evidence().nodes();
        Set<Integer> replicas = partition.timeline().replicas();
        NavigableMap<Long, Boolean> few = new TreeMap<>(Map.of(EventIndex.NONE, false));
        replicas.stream()
                .flatMapToLong(nodes::stopAndResumeEvents)
                .forEach(event -> few.put(
                        event,
                        replicas.stream()
                                        .filter(node -> !nodes.wasStopped(node, event, event))
                                        .count()
                                < minimum));
        return few;
    }

    private static void check(PartitionCheck partition, Report report, int row) {
        Records records = partition.records();
        boolean acknowledged =
                records.isAcknowledgedOccurrence(row) && partition.evidence().acks(row) == Acks.ALL;
        long event = acknowledged ? partition.evidence().committedEvent(row) : visibleEvent(partition, row);
        if (event == EventIndex.NEVER || partition.reportedRecords().lost(row)) {
            return;
        }
        int minimum = partition.evidence().contract(records.invoked(row), event).effectiveMinIsr();
        List<Integer> holders = partition.rules().copies().possibleHolders(row, event);
        boolean tooFewCopies = holders.size() + partition.rules().copies().unobservedHolders(row, event) < minimum;
        if (tooFewCopies
                || (acknowledged && partition.timeline().allLeadersHadIsrBelow(minimum, records.invoked(row), event))) {
            String proof = tooFewCopies
                    ? "it can only have been on the in-sync replicas " + holders
                    : "the ISR of its leader was too small";
            report.add(partition.anomaly(
                    acknowledged ? AnomalyKind.ACK_BELOW_MIN_ISR : AnomalyKind.COMMIT_BELOW_MIN_ISR,
                    Ruling.FORBIDDEN,
                    records.offset(row),
                    row,
                    () -> "value " + partition.value(row) + " at offset " + records.offset(row) + " of "
                            + partition.name() + " was "
                            + (event == records.completed(row) ? "acknowledged" : "visible to consumers") + " ("
                            + partition.at(event)
                            + ") when " + proof + "; min.insync.replicas is " + minimum,
                    records.invoked(row),
                    event));
        }
    }

    /** Returns the first event that shows the high watermark beyond a record, if the contract restricts it. */
    private static long visibleEvent(PartitionCheck partition, int row) {
        Records records = partition.records();
        if (!partition.contract().eligibleLeaderReplicas() || !records.wasRead(row)) {
            return EventIndex.NEVER;
        }
        return partition
                .rules()
                .endOffsets()
                .committedBefore(records.offset(row), records.firstRead(row), records.firstRead(row))
                .map(Commitment::event)
                .filter(event -> event > records.invoked(row) && !records.conflicting(row))
                .orElse(records.firstRead(row));
    }
}
