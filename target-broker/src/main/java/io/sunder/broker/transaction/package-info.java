/**
 * The transaction coordinator as a state machine without I/O: producer epochs and two-phase commit (KIP-98, KIP-360,
 * KIP-890). The clock, the log and the access to other brokers are passed in. Records use Kafka's
 * {@code __transaction_state} format.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.broker.transaction;
