package io.sunder.histories.check.invariant;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TracedBatch;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The first batches that the trace shows in a replica's log after its last truncation. They have taken the offsets of
 * the removed batches, which the replica must no longer acknowledge.
 */
final class RewrittenLog {
    private static final int MAX_BATCHES = 4096;

    private final NavigableMap<Long, TracedBatch> byBaseOffset = new TreeMap<>();
    /** The latest leader epoch in which the replica was told to truncate. */
    private int truncatedInEpoch = -1;

    void onTruncation(int leaderEpoch) {
        byBaseOffset.clear();
        truncatedInEpoch = Math.max(truncatedInEpoch, leaderEpoch);
    }

    /**
     * Records the latest fetch of the replica. If it continues after the batches of the previous response, the replica
     * has them, because an offset and an epoch identify a record and everything before it (KIP-101).
     */
    void onFetch(FetchApi.Position position, List<TracedBatch> received) {
        byBaseOffset.tailMap(position.fetchOffset()).clear();
        if (!received.isEmpty()) {
            TracedBatch last = received.get(received.size() - 1);
            if (last.lastOffset() + 1 == position.fetchOffset() && last.leaderEpoch() == position.lastFetchedEpoch()) {
                add(position.currentLeaderEpoch(), received);
            }
        }
    }

    /** Records batches that the replica had in a leader epoch. */
    void add(int leaderEpoch, List<TracedBatch> batches) {
        if (0 <= truncatedInEpoch && truncatedInEpoch <= leaderEpoch && byBaseOffset.size() < MAX_BATCHES) {
            batches.forEach(batch -> byBaseOffset.put(batch.baseOffset(), batch));
        }
    }

    /**
     * Returns the batch at an offset, if it is certainly not the one that a producer sent. Checksums prove nothing,
     * because a broker may rewrite a batch.
     */
    Optional<TracedBatch> otherThan(TracedBatch sent, long baseOffset) {
        return Optional.ofNullable(byBaseOffset.floorEntry(baseOffset))
                .map(Map.Entry::getValue)
                .filter(found -> baseOffset <= found.lastOffset())
                .filter(found -> found.producerId() != sent.producerId()
                        || found.producerEpoch() != sent.producerEpoch()
                        || found.baseSequence() != sent.baseSequence()
                        || found.baseOffset() != baseOffset);
    }
}
