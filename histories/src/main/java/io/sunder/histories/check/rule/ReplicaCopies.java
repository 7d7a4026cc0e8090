package io.sunder.histories.check.rule;

import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the replicas that can have had a record when it was committed, for the comparison with
 * {@code min.insync.replicas}. A replica counts unless the history rules it out: it was not running, it was polled
 * without the record, or it was certainly outside the ISR.
 *
 * <p>See {@code docs/contributing/contract/replicas.md#a-commit-needs-the-minimum-number-of-replicas} for a timeline.
 */
public final class ReplicaCopies {
    private final PartitionEvidence partition;
    private final PartitionTimeline timeline;
    private final Truncations truncations;
    private @Nullable Map<Integer, NavigableMap<Long, ReplicaReport>> polls;

    ReplicaCopies(PartitionEvidence partition, Truncations truncations) {
        this.truncations = truncations;
        this.partition = partition;
        this.timeline = partition.timeline();
    }

    /** Returns up to {@code limit} replicas that the history does not rule out as in-sync holders of a record. */
    public List<Integer> possibleHolders(int row, long committedEvent, int limit) {
        long sentEvent = partition.records().invoked(row);
        long offset = partition.records().offset(row);
        Optional<List<List<Integer>>> isrs = timeline.usedIsrs(sentEvent, committedEvent);
        List<Integer> holders = new ArrayList<>();
        for (int node : timeline.replicas()) {
            if (holders.size() < limit
                    && (isrs.isEmpty() || isInAny(node, isrs.get()))
                    && !partition.nodes().wasStopped(node, sentEvent, committedEvent)
                    && !wasPolledWithout(node, offset, sentEvent, committedEvent)) {
                holders.add(node);
            }
        }
        return holders;
    }

    /** This runs for every record, where a stream would take most of the time. */
    private static boolean isInAny(int node, List<List<Integer>> isrs) {
        for (List<Integer> isr : isrs) {
            if (isr.contains(node)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns how many further replicas may have been in the ISR at that event, although none was ever observed there.
     */
    public int unobservedHolders(int row, long committedEvent) {
        return timeline.usedIsrs(partition.records().invoked(row), committedEvent)
                        .isPresent()
                ? 0
                : Math.max(
                        0,
                        partition.contract().replicationFactor()
                                - timeline.replicas().size());
    }

    /**
     * Returns the first event by which the log of every replica had been polled without an acknowledged record, or
     * {@link EventIndex#NEVER}.
     */
    public long missingFromAllBy(int row) {
        if (timeline.replicas().size() < partition.contract().replicationFactor()) {
            return EventIndex.NEVER;
        }
        long offset = partition.records().offset(row);
        long acknowledgedEvent = partition.records().completed(row);
        return timeline.replicas().stream()
                .mapToLong(node -> pollsOf(node).tailMap(acknowledgedEvent, false).values().stream()
                        .filter(poll -> poll.logEnd() <= offset)
                        .mapToLong(ReplicaReport::event)
                        .findFirst()
                        .orElse(EventIndex.NEVER))
                .max()
                .orElse(EventIndex.NEVER);
    }

    /** Returns the observer's polls of a replica, by the event before which they were sent. */
    private NavigableMap<Long, ReplicaReport> pollsOf(int node) {
        if (polls == null) {
            polls = new HashMap<>();
            for (ReplicaReport report : timeline.replicaReports()) {
                if (report.isPolled()) {
                    polls.computeIfAbsent(report.broker(), _ -> new TreeMap<>())
                            .putIfAbsent(report.asOfEvent(), report);
                }
            }
        }
        return polls.getOrDefault(node, Collections.emptyNavigableMap());
    }

    /** A replica that had a committed record keeps it, unless it loses its log or follows a lossy leader. */
    private boolean wasPolledWithout(int node, long offset, long sentEvent, long committedEvent) {
        Map.Entry<Long, ReplicaReport> next = pollsOf(node).higherEntry(committedEvent);
        if (next == null || next.getValue().logEnd() > offset) {
            return false;
        }
        long polledEvent = next.getValue().event();
        return !timeline.mayHaveLostLog(node, sentEvent, polledEvent)
                && truncations.lossy().stream().noneMatch(lossy -> lossy.covers(offset, sentEvent, polledEvent))
                && timeline.elections().stream()
                        .noneMatch(election ->
                                election.earliestEvent() <= polledEvent && election.observedEvent() > sentEvent);
    }
}
