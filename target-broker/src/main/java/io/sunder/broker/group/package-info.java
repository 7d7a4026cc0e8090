/**
 * The group coordinator for the classic and consumer protocols: membership, rebalances and committed offsets as a state
 * machine without I/O. The clock, the id generator and the log are passed in. Every acknowledged change is committed to
 * {@code __consumer_offsets} in Kafka's format.
 */
@NullMarked
package io.sunder.broker.group;

import org.jspecify.annotations.NullMarked;
