package io.sunder.histories.check.follower;

import io.sunder.histories.verdict.Bottleneck;

/** Receives the steps from which the figures of one follower of one partition are derived, for charts. */
public interface ReplicaListener {
    /** Ignores everything. */
    ReplicaListener NONE = new ReplicaListener() {};

    /** At a time, the follower lacked at least this many records, of which the oldest had at least this age. */
    default void lagged(long nanos, long records, long ageNanos) {}

    /** A fetch has ended, with or without a response. */
    default void fetched(FetchExchange exchange) {}

    /** The follower was kept behind between two times. */
    default void limited(Bottleneck.Kind kind, long fromNanos, long toNanos) {}
}
