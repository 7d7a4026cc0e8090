/**
 * The protocol trace: a summary of the Kafka messages that crossed the links during a run, in a file next to the
 * history. {@link io.sunder.histories.trace.TraceFile} finds and reads it.
 *
 * <p>As in the Kafka protocol, a number that is absent is -1. A string that is absent is empty. An error is the name of
 * a Kafka error code, or {@code NONE}. A partition is named as in the history, such as {@code orders-0}.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.trace;
