/**
 * Checks the invariants of Kafka's replication protocol on the protocol trace, in one pass and with bounded memory.
 *
 * <p>A trace shows messages, not the state of the brokers, and a message can be older than the entries before it. So
 * the model keeps only bounds that hold for every order in which the brokers can have processed the messages: the most
 * that a log can contain, and the highest offset that a leader can know to be committed. Leader epochs and the order
 * within a connection take the place of a clock.
 *
 * <p>The invariants follow the TLA+ specifications of the protocol: {@code hachikuji/kafka-specification}, and the
 * specification of KIP-966 in {@code Vanlightly/kafka-tlaplus}.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.invariant;
