package io.sunder.histories.verdict;

import java.util.List;

/**
 * The place in the protocol trace at which an invariant was broken.
 *
 * @param sequence the sequence number of the message that shows the faulty step
 * @param timeNanos the time of that message, in nanoseconds since the start of the history
 * @param messages the sequence numbers of all messages that prove the anomaly, ascending; includes {@code sequence}
 */
public record FaultyStep(long sequence, long timeNanos, List<Long> messages) {
    public FaultyStep {
        messages = messages.stream().distinct().sorted().toList();
        if (!messages.contains(sequence)) {
            throw new IllegalArgumentException("message " + sequence + " is not among the messages " + messages);
        }
    }
}
