package io.sunder.testkit.reference;

import io.sunder.histories.history.EventType;
import java.util.List;
import java.util.Optional;

/**
 * One value at one offset. A value that was never observed has one occurrence, at an unknown offset.
 *
 * @param reads the reads of the value at this offset, in event order
 * @param duplicated whether the value was also observed at another offset
 * @param readTooEarly whether the value was read before its send was invoked
 */
record Occurrence(
        long value,
        long offset,
        Optional<PartitionEvents.Send> send,
        List<PartitionEvents.Read> reads,
        boolean duplicated,
        boolean readTooEarly) {
    boolean hasOffset() {
        return offset != PartitionEvents.UNKNOWN;
    }

    boolean wasRead() {
        return !reads.isEmpty();
    }

    int firstRead() {
        return wasRead() ? reads.get(0).event() : PartitionEvents.NEVER;
    }

    int lastRead() {
        return wasRead() ? reads.getLast().event() : PartitionEvents.NEVER;
    }

    int invoked() {
        return send.map(PartitionEvents.Send::invoked).orElse(PartitionEvents.NEVER);
    }

    int completed() {
        return send.map(PartitionEvents.Send::completed).orElse(PartitionEvents.NEVER);
    }

    boolean failed() {
        return send.filter(s -> s.type() == EventType.FAIL).isPresent();
    }

    boolean inTransaction() {
        return send.filter(PartitionEvents.Send::inTransaction).isPresent();
    }

    /** Returns whether the send succeeded, at any offset. */
    boolean sendSucceeded() {
        return send.filter(PartitionEvents.Send::acked).isPresent();
    }

    /** Returns whether the acknowledgement refers to this occurrence. */
    boolean acknowledged() {
        return sendSucceeded() && (!duplicated || send.get().offset() == offset);
    }

    /**
     * Returns the offset or, if there is none, the one that the broker returned to a transaction that did not commit.
     */
    long claimedOffset() {
        return hasOffset() ? offset : send.orElseThrow().offset();
    }
}
