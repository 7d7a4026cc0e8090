/**
 * The transaction coordinator as a state machine without I/O: producers' epochs, and the two phases of a commit (KIP-98, KIP-360,
 * KIP-890). Time, the log and the way to other brokers are handed in. Its records are Kafka's, of {@code __transaction_state}.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.broker.transaction;
