package io.sunder.histories.check.invariant;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The most that a replica's log can contain: for each leader epoch, an upper bound of the end offset of its records.
 * An offset and an epoch identify a record and everything before it (KIP-101), so two bounds limit the prefix that two
 * logs share.
 */
final class LogBound {
    /** The bound of an offset about which nothing is known. */
    static final long UNBOUNDED = Long.MAX_VALUE;

    private static final int MAX_EPOCHS = 32;

    private final NavigableMap<Integer, Long> endOffsets = new TreeMap<>();
    /** Records of any epoch up to a key may also exist below its offset. No offset rises with the epoch. */
    private final NavigableMap<Integer, Long> unknown = new TreeMap<>();

    LogBound copy() {
        LogBound copy = new LogBound();
        copy.endOffsets.putAll(endOffsets);
        copy.unknown.putAll(unknown);
        return copy;
    }

    /** Admits records of one epoch below an offset. */
    void add(int epoch, long endOffset) {
        endOffsets.merge(epoch, endOffset, Math::max);
        if (endOffsets.size() > MAX_EPOCHS) {
            Map.Entry<Integer, Long> oldest = endOffsets.pollFirstEntry();
            addUnknown(oldest.getKey(), oldest.getValue());
        }
    }

    /** Admits records of every epoch up to the given one below an offset, because the trace does not show them. */
    void addUnknown(int epoch, long endOffset) {
        if (endOffset > unknownEndOffset(epoch)) {
            unknown.headMap(epoch, true).values().removeIf(end -> end <= endOffset);
            unknown.put(epoch, endOffset);
        }
    }

    private long unknownEndOffset(int epoch) {
        Map.Entry<Integer, Long> highest = unknown.ceilingEntry(epoch);
        return highest == null ? 0 : highest.getValue();
    }

    /** Records that the log has no records of any epoch up to the given one at or above an offset. */
    void limit(int epoch, long endOffset) {
        endOffsets.headMap(epoch, true).replaceAll((_, end) -> Math.min(end, endOffset));
        long lowest = Math.max(endOffset, unknownEndOffset(epoch + 1));
        unknown.headMap(epoch, true).replaceAll((_, end) -> Math.min(end, lowest));
    }

    /** Returns the bound of the end offset of one epoch. */
    long endOffset(int epoch) {
        return Math.max(endOffsets.getOrDefault(epoch, 0L), unknownEndOffset(epoch));
    }

    /** Returns the bound of the end offset of all epochs up to the given one. */
    long endOffsetUpTo(int epoch) {
        long end = unknownEndOffset(Integer.MIN_VALUE);
        for (long offset : endOffsets.headMap(epoch, true).values()) {
            end = Math.max(end, offset);
        }
        return end;
    }

    /** Returns an offset from which the two logs certainly have no record in common. */
    long commonEndOffset(LogBound other) {
        return Math.max(
                Math.min(unknownEndOffset(Integer.MIN_VALUE), other.unknownEndOffset(Integer.MIN_VALUE)),
                Math.max(commonInOwnEpochs(other), other.commonInOwnEpochs(this)));
    }

    private long commonInOwnEpochs(LogBound other) {
        long common = 0;
        for (Map.Entry<Integer, Long> own : endOffsets.entrySet()) {
            common = Math.max(common, Math.min(own.getValue(), other.endOffset(own.getKey())));
        }
        return common;
    }
}
