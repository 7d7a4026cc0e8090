package io.sunder.histories.check.progress;

import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.OpenTransaction;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the evidence about transactions that stay open: the last end offsets, and the brokers' own responses. */
public final class StableOffsetProgress {
    private final QuietPeriod period;
    private final Map<Integer, EndOffset> latest = new HashMap<>();
    private final Map<OpenTransaction, Orphan> orphans = new LinkedHashMap<>();
    private List<OpenTransaction> previous = List.of();
    private long previousEvent;

    /**
     * An end offset that was requested after the last heal.
     *
     * @param requestEvent index of the request
     * @param requestNanos time of the request
     * @param responseEvent index of the response
     */
    public record EndOffset(long offset, long requestEvent, long requestNanos, long responseEvent) {}

    /**
     * A transaction that was open in its partition both before and after its coordinator reported that it will write
     * no marker there. A coordinator completes a transaction only after the markers are written, so this needs no
     * clock.
     *
     * @param firstEvent index of the response that includes the coordinator's state
     * @param secondEvent index of the later response
     */
    public record Orphan(OpenTransaction transaction, long firstEvent, long secondEvent) {}

    StableOffsetProgress(QuietPeriod period) {
        this.period = period;
    }

    void returned(int partition, long offset, Event response, OpenOperation request) {
        latest.put(partition, new EndOffset(offset, request.invokeIndex(), request.invokeTime(), response.index()));
    }

    void described(Event response) {
        List<OpenTransaction> open = OpenTransaction.of(response);
        orphans.keySet().retainAll(open);
        for (OpenTransaction transaction : open) {
            if (!transaction.coordinated() && previous.contains(transaction) && period.contains(previousEvent)) {
                orphans.putIfAbsent(transaction, new Orphan(transaction, previousEvent, response.index()));
            }
        }
        previous = open;
        previousEvent = response.index();
    }

    /** Returns the names of the partitions that have an orphaned transaction. */
    public List<String> orphanedPartitions() {
        return orphans.keySet().stream()
                .map(OpenTransaction::partition)
                .distinct()
                .toList();
    }

    /** Returns a partition of the offsets topic with an orphaned transaction, whose offsets stay unstable (KIP-447). */
    public Optional<String> orphanedOffsetsPartition() {
        return orphanedPartitions().stream()
                .filter(name -> PartitionName.topicOf(name).equals(ClusterTimeline.OFFSETS_TOPIC))
                .findFirst();
    }

    /** Returns the orphaned transactions of a partition. */
    public List<Orphan> orphans(String partition) {
        return orphans.values().stream()
                .filter(orphan -> orphan.transaction.partition().equals(partition))
                .toList();
    }

    /** Returns the last end offset of a partition, if it was requested after the last heal. */
    public Optional<EndOffset> lastEndOffset(int partition) {
        return Optional.ofNullable(latest.get(partition)).filter(end -> period.contains(end.requestEvent));
    }

    /** Returns whether a transaction that ended at a time must have had its markers by the time of a request. */
    public boolean isOverdue(long endedNanos, EndOffset end) {
        return end.requestNanos - Math.max(endedNanos, period.startNanos()) >= period.limitNanos();
    }
}
