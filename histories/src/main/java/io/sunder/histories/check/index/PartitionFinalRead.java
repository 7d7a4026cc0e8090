package io.sunder.histories.check.index;

import java.util.Optional;

/**
 * The final read of one partition.
 *
 * @param process the reading process, or the one that declares the polls of all others complete
 * @param seekEvent index of its move to the beginning, which may precede or follow the request
 * @param targetOffset the end offset returned after the last heal; unlimited for a declared read
 * @param requestEvent index of the end offsets request
 * @param responseEvent index of the response
 * @param reached the highest offset read, plus one
 * @param complete whether the read covers all offsets below {@code targetOffset}
 * @param emptyTail the later read of a replica that shows no record from {@code reached} to {@code targetOffset}
 */
public record PartitionFinalRead(
        long process,
        long seekEvent,
        long targetOffset,
        long requestEvent,
        long responseEvent,
        long reached,
        boolean complete,
        Optional<ObservedLog> emptyTail) {
    /** Returns the read that consists of all polls between the two events of a {@code read-complete}. */
    static PartitionFinalRead declared(long process, long invokeEvent, long okEvent, long reached) {
        return new PartitionFinalRead(
                process, invokeEvent, Long.MAX_VALUE, invokeEvent, okEvent, reached, true, Optional.empty());
    }

    /** Returns whether the read is declared to return all records, and so has no end offset. */
    public boolean isDeclared() {
        return targetOffset == Long.MAX_VALUE && seekEvent == requestEvent;
    }

    /** Returns an offset that the log had certainly reached. */
    public long knownEndOffset() {
        return isDeclared() ? reached : targetOffset;
    }

    /** Returns whether a poll that a process completed at an event is part of this read. */
    public boolean includesPoll(long reader, long event) {
        return event > requestEvent && (isDeclared() ? event < responseEvent : reader == process);
    }

    /** Returns whether a gap is one of this read. */
    public boolean includes(Gaps gaps, int gap) {
        return gaps.process(gap) == process && gaps.seekEvent(gap) == seekEvent;
    }
}
