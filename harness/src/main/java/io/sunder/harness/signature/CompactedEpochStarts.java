package io.sunder.harness.signature;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.LoggedChange.CompletedMove;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Finds the Fetch responses that let a follower keep records beyond the start of a later leader epoch, because the
 * leader had copied its log after compaction removed the first batches of that epoch; see
 * {@code docs/findings/kafka-compacted-epoch-start.md}.
 */
final class CompactedEpochStarts {
    /**
     * The offsets that a follower should have truncated after a response.
     *
     * @param toOffset exclusive
     */
    record KeptOffsets(TraceMessage response, long fromOffset, long toOffset) {
        boolean contains(long offset) {
            return fromOffset <= offset && offset < toOffset;
        }
    }

    /** A leader has stated or accepted that an epoch before its own reaches an offset. */
    private record EpochEnd(TraceMessage response, int epoch, int currentEpoch, long endOffset) {}

    private record ServedBatch(int broker, long timeNanos, TracedBatch batch) {}

    private final String partition;

    /** The position in the last request of each follower's connection. */
    private final Map<Long, FetchApi.Position> positions = new HashMap<>();

    private final List<EpochEnd> epochEnds = new ArrayList<>();
    private final List<ServedBatch> served = new ArrayList<>();

    private CompactedEpochStarts(String partition) {
        this.partition = partition;
    }

    /** Reads a trace, and returns the kept offsets by partition. */
    static Function<String, List<KeptOffsets>> in(
            TraceFile trace, HistoryIndex history, Function<String, TracedLog> logs) {
        Function<String, CompactedEpochStarts> searches =
                TraceSearch.runByPartition(trace, CompactedEpochStarts::new, CompactedEpochStarts::accept);
        Map<String, List<KeptOffsets>> found = new HashMap<>();
        return name -> found.computeIfAbsent(
                name,
                unused -> searches.apply(name).kept(name, history.cluster().replicas(), logs.apply(name)));
    }

    static boolean mayAffect(HistoryIndex history, String partition) {
        return history.contract(partition).cleanupPolicy() == CleanupPolicy.COMPACT;
    }

    private void accept(TraceMessage message) {
        if (message.body() instanceof FetchApi.Request fetch && fetch.replicaId() >= 0) {
            fetch.partitions().stream()
                    .filter(position -> position.partition().equals(partition))
                    .forEach(position -> positions.put(message.connection(), position));
        } else if (message.body() instanceof FetchApi.Response fetched) {
            fetched.partitions().stream()
                    .filter(result -> result.partition().equals(partition)
                            && result.error().equals(MessageBody.NO_ERROR))
                    .forEach(result -> onFetched(message, result));
        }
    }

    private void onFetched(TraceMessage response, FetchApi.Result result) {
        result.batches()
                .forEach(batch -> served.add(new ServedBatch(response.fromNode(), response.timeNanos(), batch)));
        FetchApi.Position position = positions.get(response.connection());
        if (position == null) {
            return;
        }
        int current = position.currentLeaderEpoch();
        EpochEnd end = result.divergingEndOffset() >= 0
                ? new EpochEnd(response, result.divergingEpoch(), current, result.divergingEndOffset())
                : new EpochEnd(response, position.lastFetchedEpoch(), current, position.fetchOffset());
        if (0 <= end.epoch && end.epoch < current) {
            epochEnds.add(end);
        }
    }

    private List<KeptOffsets> kept(String name, ReplicaTimeline replicas, TracedLog log) {
        List<KeptOffsets> kept = new ArrayList<>();
        for (EpochEnd end : epochEnds) {
            for (ReplicaReport role : replicas.roles(name)) {
                if (role.leads()
                        && end.epoch < role.epoch()
                        && role.epoch() <= end.currentEpoch
                        && role.logEnd() < end.endOffset) {
                    KeptOffsets offsets = new KeptOffsets(end.response, role.logEnd(), end.endOffset);
                    if (wereNotFetched(offsets, role, log)
                            || wereNotMoved(offsets, role, replicas.changes(name, CompletedMove.class))) {
                        kept.add(offsets);
                    }
                }
            }
        }
        return kept;
    }

    /** Returns whether the leader, when it was a follower after an election, had received no batch at the offsets. */
    private static boolean wereNotFetched(KeptOffsets offsets, ReplicaReport election, TracedLog log) {
        return log.holes().stream()
                .anyMatch(hole -> !hole.partial()
                        && isCopy(hole.follower(), hole.timeNanos(), election, offsets)
                        && hole.contains(offsets.fromOffset)
                        && hole.contains(offsets.toOffset - 1));
    }

    /** The trace does not show what a move copies, but the leader must never have served the offsets after it. */
    private boolean wereNotMoved(KeptOffsets offsets, ReplicaReport election, List<CompletedMove> moves) {
        return moves.stream()
                .filter(move ->
                        isCopy(move.broker(), move.time(), election, offsets) && move.logEnd() > offsets.toOffset)
                .anyMatch(move -> served.stream()
                        .filter(sent -> sent.broker == move.broker() && sent.timeNanos > move.time())
                        .flatMapToLong(sent -> LongStream.rangeClosed(sent.batch.baseOffset(), sent.batch.lastOffset()))
                        .noneMatch(offsets::contains));
    }

    /** Returns whether a broker's copy at a time was made by the responding leader, between an election and its response. */
    private static boolean isCopy(int broker, long timeNanos, ReplicaReport election, KeptOffsets offsets) {
        return broker == offsets.response.fromNode()
                && election.time() <= timeNanos
                && timeNanos <= offsets.response.timeNanos();
    }
}
