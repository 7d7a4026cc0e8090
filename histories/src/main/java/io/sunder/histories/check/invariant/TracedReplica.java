package io.sunder.histories.check.invariant;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the trace proves about one replica of a partition, in any role. */
final class TracedReplica {
    private static final int MAX_DIVERGENCES = 8;

    /** A response that told the replica to truncate to an offset, and the leader epoch of its request. */
    record Divergence(int leaderEpoch, long endOffset, TraceMessage response) {
        long sequence() {
            return response.sequence();
        }
    }

    /** The batches of a response, and the leader epoch of its request. */
    private record Served(int leaderEpoch, List<TracedBatch> batches) {}

    private final int id;
    private final LogBound log = new LogBound();
    private final RewrittenLog rewritten = new RewrittenLog();
    private final Deque<Divergence> divergences = new ArrayDeque<>();
    /** For each leader, the last response that no further fetch from that leader has followed. */
    private final Map<Integer, Served> unconfirmed = new HashMap<>();

    private long highWatermarkBound;
    private int fetchEpoch = -1;
    private long fetchConnection = -1;
    private Sighting lastFetch = Sighting.NONE;
    private long registeredFetchEvent = -1;
    private int knownEpoch = -1;
    private long knownEpochSequence = -1;
    private long joinedEvent = -1;
    private boolean removed;

    /** Creates a replica with an empty log. */
    TracedReplica(int id) {
        this.id = id;
    }

    /** Creates a replica that existed before the trace began in the given leader epoch. */
    static TracedReplica unknown(int id, int leaderEpoch) {
        TracedReplica replica = new TracedReplica(id);
        replica.admitUnknownLog(leaderEpoch);
        return replica;
    }

    /** Returns a replica with this one's membership in the ISR and the assignment, whose log is unknown. */
    TracedReplica withUnknownLog(int leaderEpoch) {
        TracedReplica replica = unknown(id, leaderEpoch);
        replica.registeredFetchEvent = registeredFetchEvent;
        replica.joinedEvent = joinedEvent;
        replica.removed = removed;
        return replica;
    }

    /** Admits any records up to a leader epoch, and any high watermark, until the next fetch bounds them. */
    void admitUnknownLog(int leaderEpoch) {
        log.addUnknown(leaderEpoch, LogBound.UNBOUNDED);
        highWatermarkBound = LogBound.UNBOUNDED;
    }

    int id() {
        return id;
    }

    LogBound log() {
        return log;
    }

    RewrittenLog rewritten() {
        return rewritten;
    }

    /**
     * Returns whether a fetch was sent after all of its fetches so far. A request that a link held back on an older
     * connection, or in an older epoch, says nothing about the present log.
     */
    boolean isLatest(TraceMessage request, int leaderEpoch) {
        return leaderEpoch > fetchEpoch || (leaderEpoch == fetchEpoch && request.connection() >= fetchConnection);
    }

    /**
     * Records the {@linkplain #isLatest latest} fetch, whose offset is the log end offset.
     *
     * @param deletedOffset the offset below which no replica needs the records of the leader's log
     */
    void onFetch(TraceMessage request, FetchApi.Position position, long deletedOffset) {
        fetchEpoch = position.currentLeaderEpoch();
        fetchConnection = request.connection();
        Served received = unconfirmed.remove(request.toNode());
        rewritten.onFetch(position, received == null ? List.of() : received.batches);
        lastFetch = new Sighting(position.fetchOffset(), request.sequence());
        if (position.fetchOffset() > log.endOffsetUpTo(fetchEpoch)) {
            log.addUnknown(fetchEpoch, position.fetchOffset());
        } else if (Math.min(position.logStartOffset(), deletedOffset) > 0) {
            // Deleted records are no longer the replica's concern, so they count as present.
            log.addUnknown(fetchEpoch, Math.min(position.logStartOffset(), deletedOffset));
        }
        log.limit(fetchEpoch, position.fetchOffset());
        boundUnknownHighWatermark(position.fetchOffset());
    }

    /** Records that the latest fetch came from the incarnation of the broker that the controller has registered. */
    void onRegisteredFetch(TraceMessage request) {
        registeredFetchEvent = request.eventsBefore();
    }

    /** Records a successful response that may reach the replica. */
    void onFetched(FetchApi.Result result) {
        for (TracedBatch batch : result.batches()) {
            if (batch.baseOffset() > log.endOffsetUpTo(batch.leaderEpoch())) {
                log.addUnknown(batch.leaderEpoch(), batch.baseOffset()); // compaction has left a gap
            }
            log.add(batch.leaderEpoch(), batch.lastOffset() + 1);
        }
        admitHighWatermark(result.highWatermark());
    }

    /** Records the batches that a leader has sent in response to a fetch in a leader epoch. */
    void onServed(int leader, int leaderEpoch, List<TracedBatch> batches) {
        unconfirmed.put(leader, new Served(leaderEpoch, batches));
    }

    /**
     * Admits the last response of a leader again, if that leader was elected again since. Before the fix of
     * KAFKA-18991, a follower then appends the batches, although its log has been shown to end before them in the
     * meantime.
     */
    void admitLateResponse(int leader, int electedInEpoch) {
        Served served = unconfirmed.get(leader);
        if (served != null && served.leaderEpoch < electedInEpoch) {
            served.batches.forEach(batch -> log.add(batch.leaderEpoch(), batch.lastOffset() + 1));
        }
    }

    /** Returns the offset of the latest fetch. */
    Sighting lastFetch() {
        return lastFetch;
    }

    void onDivergence(Divergence divergence) {
        if (divergences.size() == MAX_DIVERGENCES) {
            divergences.removeLast();
        }
        divergences.addFirst(divergence);
        rewritten.onTruncation(divergence.leaderEpoch);
    }

    /** Returns the latest response that told the replica to truncate to this offset. */
    Optional<Divergence> divergenceAt(long offset) {
        return divergences.stream().filter(found -> found.endOffset == offset).findFirst();
    }

    /** Returns the latest response that told the replica to truncate, unless it has fetched since. */
    Optional<Divergence> pendingDivergence() {
        return divergences.stream()
                .limit(1)
                .filter(found -> found.sequence() > lastFetch.sequence())
                .findFirst();
    }

    /** Returns the highest high watermark that it can have from other leaders, or from leaderships that it ended. */
    long highWatermarkBound() {
        return highWatermarkBound;
    }

    void admitHighWatermark(long offset) {
        highWatermarkBound = Math.max(highWatermarkBound, offset);
    }

    /** Bounds a high watermark whose origin the trace does not show. */
    void boundUnknownHighWatermark(long offset) {
        if (highWatermarkBound == LogBound.UNBOUNDED) {
            highWatermarkBound = offset;
        }
    }

    /** Records a message that the replica can only have sent after it applied a leader epoch. */
    void onEpochShown(int leaderEpoch, long sequence) {
        if (leaderEpoch > knownEpoch) {
            knownEpoch = leaderEpoch;
            knownEpochSequence = sequence;
        }
    }

    int knownEpoch() {
        return knownEpoch;
    }

    /** Returns the sequence number of the first message that shows {@link #knownEpoch}. */
    long knownEpochSequence() {
        return knownEpochSequence;
    }

    /**
     * Records that the replica joined the ISR. That vouches for its log only as of its last registered fetch: the
     * controller can accept a late request for a broker that has just lost its disk, until the broker registers again.
     */
    void onJoined() {
        joinedEvent = registeredFetchEvent;
        removed = false;
    }

    /** Returns the number of history events before the fetch with which the replica last joined the ISR. */
    long joinedEvent() {
        return joinedEvent;
    }

    /** Records that the replica left the assignment, after which it deletes its log. */
    void onRemoved() {
        removed = true;
    }

    /** Returns whether it left the assignment, and has not joined the ISR since. */
    boolean wasRemoved() {
        return removed;
    }
}
