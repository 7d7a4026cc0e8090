package io.sunder.harness.signature;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A partition's log as the Fetch responses in a trace show it: each batch as it was first fetched, before compaction or
 * retention could remove it. Of logs that diverge, it follows the one with the later leader epoch.
 */
final class TracedLog {
    private final String partition;
    private final NavigableMap<Long, TracedBatch> batches = new TreeMap<>();
    private final Map<Long, Long> firstFetchNanos = new HashMap<>();
    private final List<Hole> holes = new ArrayList<>();

    /** The fetch offset of each follower's connection. */
    private final Map<Long, Long> positions = new HashMap<>();

    /**
     * Offsets whose records a follower did not receive, because its leader had compacted them.
     *
     * @param lastOffset inclusive
     * @param partial whether the follower received some of the records
     */
    record Hole(int follower, long firstOffset, long lastOffset, boolean partial, long timeNanos, long event) {
        boolean contains(long offset) {
            return firstOffset <= offset && offset <= lastOffset;
        }
    }

    private TracedLog(String partition) {
        this.partition = partition;
    }

    /** Reads a partition's log from a trace. A damaged trace shows nothing. */
    static TracedLog of(String partition, TraceFile trace) {
        TracedLog log = new TracedLog(partition);
        try {
            trace.read(log::accept);
        } catch (HistoryException damaged) {
            return empty();
        }
        return log;
    }

    static TracedLog empty() {
        return new TracedLog("");
    }

    /** Returns the batches in offset order. */
    Collection<TracedBatch> batches() {
        return batches.values();
    }

    /** Returns the batch that contains an offset, if it was fetched before it lost any record. */
    Optional<TracedBatch> at(long offset) {
        return Optional.ofNullable(batches.floorEntry(offset))
                .map(Map.Entry::getValue)
                .filter(batch -> offset <= batch.lastOffset());
    }

    /** Returns the time of a batch's first Fetch response, in nanoseconds since the start. */
    long firstFetchNanos(TracedBatch batch) {
        return firstFetchNanos.getOrDefault(batch.baseOffset(), 0L);
    }

    /** Returns the holes in the order of their responses. */
    List<Hole> holes() {
        return holes;
    }

    private void accept(TraceEntry entry) {
        if (!(entry instanceof TraceMessage message)) {
            return;
        }
        if (message.body() instanceof FetchApi.Request fetch && fetch.replicaId() >= 0) {
            fetch.partitions().stream()
                    .filter(position -> position.partition().equals(partition))
                    .forEach(position -> positions.put(message.connection(), position.fetchOffset()));
        } else if (message.body() instanceof FetchApi.Response fetched) {
            fetched.partitions().stream()
                    .filter(result -> result.partition().equals(partition))
                    .forEach(result -> onFetched(message, result.batches()));
        }
    }

    private void onFetched(TraceMessage response, List<TracedBatch> fetched) {
        fetched.stream().filter(TracedLog::isComplete).forEach(batch -> add(batch, response.timeNanos()));
        Long position = positions.get(response.connection());
        if (position == null) {
            return;
        }
        long next = position;
        for (TracedBatch batch : fetched) {
            if (next < batch.baseOffset()) {
                addHole(response, next, batch.baseOffset() - 1, false);
            }
            if (!isComplete(batch)) {
                addHole(response, batch.baseOffset(), batch.lastOffset(), batch.records() > 0);
            }
            next = batch.lastOffset() + 1;
        }
    }

    private static boolean isComplete(TracedBatch batch) {
        return batch.records() < 0 || batch.records() > batch.lastOffset() - batch.baseOffset();
    }

    private void addHole(TraceMessage response, long firstOffset, long lastOffset, boolean partial) {
        holes.add(new Hole(
                response.toNode(), firstOffset, lastOffset, partial, response.timeNanos(), response.eventsBefore()));
    }

    /** Leader epochs never decrease within a log, so a batch contradicts the earlier ones of later epochs, and the reverse. */
    private void add(TracedBatch batch, long timeNanos) {
        Map.Entry<Long, TracedBatch> before = batches.floorEntry(batch.lastOffset());
        if (before != null && before.getValue().leaderEpoch() > batch.leaderEpoch()) {
            return;
        }
        long from = at(batch.baseOffset()).map(TracedBatch::baseOffset).orElse(batch.baseOffset());
        for (Map.Entry<Long, TracedBatch> later = batches.ceilingEntry(from);
                later != null && later.getValue().leaderEpoch() < batch.leaderEpoch();
                later = batches.ceilingEntry(from)) {
            batches.remove(later.getKey());
        }
        if (batches.putIfAbsent(batch.baseOffset(), batch) == null) {
            firstFetchNanos.put(batch.baseOffset(), timeNanos);
        }
    }
}
