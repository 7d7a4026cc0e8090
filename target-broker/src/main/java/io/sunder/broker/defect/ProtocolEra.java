package io.sunder.broker.defect;

/**
 * The mechanism by which a follower detects that its log has diverged from the leader's. Each era fixes a flaw of the
 * previous one. The last two are safe; the first three are historical and can lose committed data.
 */
public enum ProtocolEra {
    /** A new follower truncates to its own high watermark, which lags by one fetch. KIP-101 describes the data loss. */
    HIGH_WATERMARK,
    /** A new follower requests the end offset of its latest epoch once, and gets the start of the next larger epoch. */
    KIP_101,
    /** The response names the largest epoch up to the requested one. The follower repeats until both have the epoch. */
    KIP_279,
    /** Requests carry the sender's current leader epoch, and are rejected if it differs from the leader's. */
    KIP_320,
    /** Fetch requests carry the last fetched epoch and responses report divergence, replacing OffsetForLeaderEpoch. */
    KIP_595;

    /** Returns whether Fetch and OffsetForLeaderEpoch requests carry the current leader epoch. */
    public boolean fencesByEpoch() {
        return compareTo(KIP_320) >= 0;
    }

    /** Returns whether fetch requests carry the last fetched epoch and responses report divergence. */
    public boolean detectsDivergenceInFetch() {
        return this == KIP_595;
    }
}
