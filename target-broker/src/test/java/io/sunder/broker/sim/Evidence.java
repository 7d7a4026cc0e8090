package io.sunder.broker.sim;

/** The evidence that a history has besides operations and faults. It does not affect what happens in the run. */
enum Evidence {
    /** Controller rows, brokers' metadata, replica polls, node incarnations and the leader epochs of responses. */
    FULL,
    /** No controller rows, as with third-party brokers. Each other kind of evidence may be missing as well. */
    BROKERS,
    /** No observer. */
    CLIENTS,
    /** A header without {@code started}, so the checker takes rows at face value. They are exact and immediate. */
    EXACT
}
