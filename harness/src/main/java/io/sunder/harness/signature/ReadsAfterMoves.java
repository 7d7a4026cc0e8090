package io.sunder.harness.signature;

import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.history.LoggedChange.CompletedMove;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the Fetch responses that gave a consumer records beyond a high watermark from before a move between log
 * directories. Such a high watermark can have a position in the old log; see
 * {@code docs/findings/kafka-read-after-move.md}.
 */
final class ReadsAfterMoves {
    /**
     * The uncommitted records of one response.
     *
     * @param lastOffset inclusive
     */
    record UncommittedRead(String partition, long sequence, long eventsBefore, long firstOffset, long lastOffset) {}

    private final ReplicaTimeline replicas;
    private final TracedIncarnations incarnations = new TracedIncarnations();
    private final Set<Long> consumerRequests = new HashSet<>();
    private final List<UncommittedRead> reads = new ArrayList<>();

    private ReadsAfterMoves(ReplicaTimeline replicas) {
        this.replicas = replicas;
    }

    /** Reads a trace. A damaged trace proves nothing. */
    static List<UncommittedRead> in(TraceFile trace, ReplicaTimeline replicas) {
        return TraceSearch.run(trace, () -> new ReadsAfterMoves(replicas), ReadsAfterMoves::accept).reads;
    }

    private void accept(TraceEntry entry) {
        incarnations.accept(entry);
        if (entry instanceof TraceMessage message) {
            if (message.body() instanceof FetchApi.Request fetch && fetch.replicaId() < 0) {
                consumerRequests.add(message.sequence());
            } else if (message.body() instanceof FetchApi.Response fetched
                    && consumerRequests.remove(message.request())) {
                fetched.partitions().forEach(result -> onFetched(message, result));
            }
        }
    }

    private void onFetched(TraceMessage response, FetchApi.Result result) {
        if (result.batches().isEmpty()) {
            return;
        }
        String partition = incarnations.historyName(result.partition());
        long lastOffset = result.batches().get(result.batches().size() - 1).lastOffset();
        // A follower's position in the old log is at most the log end offset at the move.
        if (lastOffset >= result.highWatermark()
                && replicas.changes(partition, CompletedMove.class).stream()
                        .anyMatch(move -> move.broker() == response.fromNode()
                                && move.time() <= response.timeNanos()
                                && result.highWatermark() <= move.logEnd())) {
            reads.add(new UncommittedRead(
                    partition, response.sequence(), response.eventsBefore(), result.highWatermark(), lastOffset));
        }
    }
}
