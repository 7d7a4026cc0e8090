package io.sunder.histories.check.invariant;

import io.sunder.histories.trace.TraceEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The consecutive leader epochs of one leader, without another leader in between. Its log only grows during them, so
 * what a follower has acknowledged in one of these epochs remains true in the later ones.
 */
final class LeaderTenure {
    /** What the fetches of one follower have shown. */
    private static final class Progress {
        private long acknowledgedOffset = -1;
        private long highestFetchOffset = -1;
        private Sighting accepted = Sighting.NONE;
        private long brokerEpoch = -1;
        private long acknowledgedOffsetInBrokerEpoch = -1;
        /** The highest offset of the later fetches without a broker epoch, which any incarnation can have sent. */
        private long acknowledgedOffsetWithoutBrokerEpoch = -1;
    }

    private final TracedReplica leader;
    private final TraceEntry election;
    private final int firstEpoch;
    private final boolean clean;
    private final Map<Integer, Progress> followers = new HashMap<>();
    private int lastEpoch;
    private List<Integer> isr;
    private LogBound log;
    /** The highest high watermark that the ISRs before the last expansion permitted. */
    private long earlierIsrsOffset = -1;

    private long inheritedBound = LogBound.UNBOUNDED;
    private Sighting committed = Sighting.NONE;
    private long servedEndOffset;
    private long endSequence = Long.MAX_VALUE;

    /**
     * Starts a leadership.
     *
     * @param clean whether the leader was in the ISR or an eligible leader replica, and cannot have lost data
     */
    LeaderTenure(TracedReplica leader, TraceEntry election, int epoch, List<Integer> isr, boolean clean) {
        this.leader = leader;
        this.election = election;
        this.firstEpoch = epoch;
        this.lastEpoch = epoch;
        this.isr = isr;
        this.clean = clean;
        this.log = leader.log();
    }

    TracedReplica leader() {
        return leader;
    }

    TraceEntry election() {
        return election;
    }

    int firstEpoch() {
        return firstEpoch;
    }

    int lastEpoch() {
        return lastEpoch;
    }

    boolean isClean() {
        return clean;
    }

    /** Returns the last ISR that the controller committed for this leader. */
    List<Integer> isr() {
        return isr;
    }

    /** Returns the bound of the log that the leader had in these epochs. */
    LogBound log() {
        return log;
    }

    /**
     * Applies a committed state. The leader may still use a larger ISR, which only permits less. It has used a new
     * member since it proposed it, because the high watermark follows the maximal ISR (KIP-497).
     */
    void onState(int epoch, List<Integer> newIsr) {
        long permitted = permittedOffset();
        for (int member : newIsr) {
            if (member != leader.id() && !isr.contains(member)) {
                permitted = Math.min(permitted, acknowledgedOffset(member));
            }
        }
        earlierIsrsOffset = isr.containsAll(newIsr) ? earlierIsrsOffset : permitted;
        lastEpoch = epoch;
        isr = newIsr;
    }

    /** Records a fetch that may reach the leader. It counts only as far as the two logs can match (KIP-595). */
    void onFetch(TracedReplica follower, long brokerEpoch, long offset) {
        Progress progress = progress(follower.id());
        progress.highestFetchOffset = Math.max(progress.highestFetchOffset, offset);
        long matching = Math.min(offset, follower.log().commonEndOffset(log));
        progress.acknowledgedOffset = Math.max(progress.acknowledgedOffset, matching);
        if (brokerEpoch < 0) {
            progress.acknowledgedOffsetWithoutBrokerEpoch =
                    Math.max(progress.acknowledgedOffsetWithoutBrokerEpoch, offset);
        } else if (brokerEpoch > progress.brokerEpoch) {
            progress.brokerEpoch = brokerEpoch;
            progress.acknowledgedOffsetWithoutBrokerEpoch = -1;
            progress.acknowledgedOffsetInBrokerEpoch = offset;
        } else if (brokerEpoch == progress.brokerEpoch) {
            progress.acknowledgedOffsetInBrokerEpoch = Math.max(progress.acknowledgedOffsetInBrokerEpoch, offset);
        }
    }

    /** Records a fetch that the leader served without a diverging epoch. */
    void onAccepted(int follower, Sighting fetch) {
        Progress progress = progress(follower);
        progress.accepted = progress.accepted.max(fetch);
        progress.acknowledgedOffset = Math.max(progress.acknowledgedOffset, fetch.offset());
    }

    /** Records that the leader has sent a follower the records below an offset. */
    void onServed(long endOffset) {
        servedEndOffset = Math.max(servedEndOffset, endOffset);
    }

    /** Returns an offset that the leader's log has certainly reached. */
    long servedEndOffset() {
        return servedEndOffset;
    }

    private Progress progress(int follower) {
        return followers.computeIfAbsent(follower, _ -> new Progress());
    }

    /** Returns the highest log end offset that the leader can have learned of a follower; -1 before any fetch. */
    long acknowledgedOffset(int follower) {
        return progress(follower).acknowledgedOffset;
    }

    /** Returns {@link #acknowledgedOffset} without the fetches of earlier incarnations of the follower (KIP-903). */
    long acknowledgedOffset(int follower, long brokerEpoch) {
        Progress progress = progress(follower);
        if (progress.brokerEpoch < 0 || progress.brokerEpoch > brokerEpoch) {
            return progress.acknowledgedOffset;
        }
        return Math.max(
                progress.brokerEpoch == brokerEpoch ? progress.acknowledgedOffsetInBrokerEpoch : -1,
                progress.acknowledgedOffsetWithoutBrokerEpoch);
    }

    /** Returns the highest offset of a follower's fetches, whether or not its log matched; -1 before any fetch. */
    long highestFetchOffset(int follower) {
        return progress(follower).highestFetchOffset;
    }

    /** Returns the highest offset up to which a follower certainly had the leader's log. */
    Sighting accepted(int follower) {
        return progress(follower).accepted;
    }

    /** Returns the highest offset to which the fetches of the ISR members can have raised the high watermark. */
    long permittedOffset() {
        long permitted = LogBound.UNBOUNDED;
        for (int member : isr) {
            if (member != leader.id()) {
                permitted = Math.min(permitted, acknowledgedOffset(member));
            }
        }
        return Math.max(permitted, earlierIsrsOffset);
    }

    /** Returns a bound of the high watermark that the leader had when it was elected. */
    long inheritedBound() {
        return inheritedBound;
    }

    /** Lowers {@link #inheritedBound}. Every high watermark that the leader reports is such a bound. */
    void boundInherited(long offset) {
        inheritedBound = Math.min(inheritedBound, offset);
    }

    /** Returns the highest offset below which the leader has treated all records as committed. */
    Sighting committed() {
        return committed;
    }

    void onCommitted(Sighting commit) {
        committed = committed.max(commit);
    }

    /** Records the first message that shows the leader as a follower in a later epoch. */
    void end(long sequence) {
        endSequence = sequence;
        detachLog();
    }

    /** Keeps the present bound of the log, because the replica may lose records from now on. */
    void detachLog() {
        log = log.copy();
    }

    /** Returns whether the leader had certainly stepped down before an entry. */
    boolean endedBefore(long sequence) {
        return endSequence < sequence;
    }

    boolean hasEnded() {
        return endedBefore(Long.MAX_VALUE);
    }
}
