package io.sunder.harness.diagnosis.evidence;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.ProduceApi;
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
import java.util.function.Function;

/**
 * A partition's log as the Fetch responses in a trace show it: each batch as it was first fetched, before compaction or
 * retention could remove it. Of logs that diverge, it follows the one that was served in the later leader epoch. That
 * log can have the older batches, since a replica that has missed an epoch can be elected while it is in the ISR.
 */
public final class TracedLog {
    private final String partition;
    private final AcknowledgedBatches acknowledged;
    private final NavigableMap<Long, TracedBatch> batches = new TreeMap<>();
    private final Map<TracedBatch, Long> firstFetchNanos = new HashMap<>();
    private final List<Hole> holes = new ArrayList<>();

    /** The latest leader epoch in which each batch was served. */
    private final Map<TracedBatch, Integer> servingEpochs = new HashMap<>();

    /** The leader epoch in the last request of each connection. A broker serves a request only in that epoch. */
    private final Map<Long, Integer> requestedEpochs = new HashMap<>();

    /** The fetch offset of each follower's connection. */
    private final Map<Long, Long> positions = new HashMap<>();

    /**
     * Offsets whose records a follower did not receive, because its leader had compacted them.
     *
     * @param lastOffset inclusive
     * @param partial whether the follower received some of the records
     */
    public record Hole(int follower, long firstOffset, long lastOffset, boolean partial, long timeNanos, long event) {
        public boolean contains(long offset) {
            return firstOffset <= offset && offset <= lastOffset;
        }
    }

    private TracedLog(String partition) {
        this.partition = partition;
        this.acknowledged = new AcknowledgedBatches(partition);
    }

    /** The logs of all partitions. */
    record All(Function<String, TracedLog> byPartition) {
        TracedLog of(String partition) {
            return byPartition.apply(partition);
        }
    }

    static All in(TraceFile trace) {
        return new All(TraceSearch.runByPartition(trace, TracedLog::new, TracedLog::accept));
    }

    static TracedLog empty() {
        return new TracedLog("");
    }

    /** Returns the batches in offset order. */
    public Collection<TracedBatch> batches() {
        return batches.values();
    }

    /** Returns the batch that contains an offset, if it was fetched before it lost any record. */
    public Optional<TracedBatch> at(long offset) {
        return Optional.ofNullable(batches.floorEntry(offset))
                .map(Map.Entry::getValue)
                .filter(batch -> offset <= batch.lastOffset());
    }

    /** Returns the time of a batch's first Fetch response, in nanoseconds since the start. */
    public long firstFetchNanos(TracedBatch batch) {
        return firstFetchNanos.getOrDefault(batch, 0L);
    }

    /** Returns the holes in the order of their responses. */
    public List<Hole> holes() {
        return holes;
    }

    /** Returns the batches that producers wrote, whether or not they were fetched. */
    AcknowledgedBatches acknowledged() {
        return acknowledged;
    }

    private void accept(TraceSearch.Cursor cursor) {
        TraceMessage message = (TraceMessage) cursor.entry();
        acknowledged.accept(message, cursor.request(ProduceApi.Request.class));
        if (message.body() instanceof FetchApi.Request fetch) {
            fetch.partitions().stream()
                    .filter(position -> position.partition().equals(partition))
                    .forEach(position -> onFetch(message.connection(), fetch, position));
        } else if (message.body() instanceof FetchApi.Response fetched) {
            fetched.partitions().stream()
                    .filter(result -> result.partition().equals(partition))
                    .forEach(result -> onFetched(message, result));
        }
    }

    private void onFetch(long connection, FetchApi.Request fetch, FetchApi.Position position) {
        requestedEpochs.put(connection, position.currentLeaderEpoch());
        if (fetch.replicaId() >= 0) {
            positions.put(connection, position.fetchOffset());
        }
    }

    private void onFetched(TraceMessage response, FetchApi.Result result) {
        List<TracedBatch> fetched = result.batches();
        int epoch = requestedEpochs.getOrDefault(response.connection(), -1);
        fetched.stream()
                .filter(TracedLog::isComplete)
                .forEach(batch -> add(batch, Math.max(epoch, batch.leaderEpoch()), response.timeNanos()));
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

    /** Adds a batch, unless it contradicts one that was served in the same or a later leader epoch. */
    private void add(TracedBatch batch, int servingEpoch, long timeNanos) {
        List<TracedBatch> contradicting = contradicting(batch);
        if (contradicting.stream().anyMatch(other -> servingEpochs.getOrDefault(other, -1) >= servingEpoch)) {
            return;
        }
        contradicting.forEach(other -> batches.remove(other.baseOffset()));
        TracedBatch first = batches.computeIfAbsent(batch.baseOffset(), offset -> batch);
        servingEpochs.merge(first, servingEpoch, Math::max);
        firstFetchNanos.putIfAbsent(first, timeNanos);
    }

    /**
     * Returns the batches that cannot be in one log with a batch, because leader epochs never decrease within a log.
     */
    private List<TracedBatch> contradicting(TracedBatch batch) {
        long from = at(batch.baseOffset()).map(TracedBatch::baseOffset).orElse(batch.baseOffset());
        List<TracedBatch> found = new ArrayList<>();
        for (TracedBatch earlier : batches.headMap(from, false).descendingMap().values()) {
            if (earlier.leaderEpoch() <= batch.leaderEpoch()) {
                break;
            }
            found.add(earlier);
        }
        for (TracedBatch later : batches.tailMap(from, true).values()) {
            if (later.baseOffset() > batch.lastOffset() && later.leaderEpoch() >= batch.leaderEpoch()) {
                break;
            }
            if (later.leaderEpoch() != batch.leaderEpoch()) {
                found.add(later);
            }
        }
        return found;
    }
}
