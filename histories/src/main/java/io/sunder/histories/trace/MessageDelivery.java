package io.sunder.histories.trace;

/**
 * The end of the wait of a {@linkplain TraceMessage.Handling#HELD held} message.
 *
 * @param message the sequence number of the message
 * @param delivered true if the link passed it to the receiver's socket, false if the link discarded it
 */
public record MessageDelivery(long sequence, long timeNanos, long eventsBefore, long message, boolean delivered)
        implements TraceEntry {}
