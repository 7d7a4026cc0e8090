package io.sunder.broker.replica;

/** The leader's view of one follower: its log offsets and the time at which it was last caught up. */
final class FollowerProgress {
    private long endOffset = -1;
    private long brokerEpoch = -1;
    private long lastFetchMs;
    private long leaderEndAtLastFetch;
    private long lastCaughtUpMs;
    private long startOffset = -1;

    /** Treats the follower as caught up at {@code nowMs}, so it has the full lag time from the start of leadership. */
    FollowerProgress(long nowMs) {
        lastCaughtUpMs = nowMs;
    }

    /**
     * Records a fetch, which shows that the follower has all records below the fetch offset. The follower is caught up
     * now if that offset is the leader's log end offset. It was caught up at its previous fetch if the offset reaches
     * the leader's log end offset at that time. The second rule is needed because, under continuous writes, a follower
     * that keeps up never reaches the current log end.
     */
    void updateFetchState(Peers.FetchCall.Part request, long epochOfBroker, long leaderEnd, long nowMs) {
        if (request.offset() >= leaderEnd) {
            lastCaughtUpMs = Math.max(lastCaughtUpMs, nowMs);
        } else if (request.offset() >= leaderEndAtLastFetch && endOffset >= 0) {
            lastCaughtUpMs = Math.max(lastCaughtUpMs, lastFetchMs);
        }
        endOffset = request.offset();
        startOffset = request.logStartOffset();
        brokerEpoch = epochOfBroker;
        lastFetchMs = nowMs;
        leaderEndAtLastFetch = leaderEnd;
    }

    /** Returns whether the follower is behind the leader and has not caught up within the maximum lag time. */
    boolean isOutOfSync(long leaderEnd, long nowMs, long lagTimeMaxMs) {
        return endOffset != leaderEnd && nowMs - lastCaughtUpMs > lagTimeMaxMs;
    }

    /** Returns the follower's log end offset, or -1 before its first fetch in this leader epoch. */
    long endOffset() {
        return endOffset;
    }

    long brokerEpoch() {
        return brokerEpoch;
    }

    /** Returns the milliseconds since the follower was last known to be caught up. */
    long lagMs(long leaderEnd, long nowMs) {
        return endOffset == leaderEnd ? 0 : nowMs - lastCaughtUpMs;
    }

    /** Returns the follower's log start offset, or -1 before its first fetch in this leader epoch. */
    long startOffset() {
        return startOffset;
    }
}
