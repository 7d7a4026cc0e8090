package io.sunder.histories.check.index;

import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.ReplicaLogs;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The offsets at which one read of a replica found records. They are stored as ranges, so most reads need two numbers.
 */
public final class ReplicaOffsets {
    private final long requestEvent;
    private final long event;
    private final long logStart;
    private final long start;
    private final long highWatermark;
    /** The first offset and the exclusive end of each range, ascending. */
    private final long[] bounds;

    ReplicaOffsets(Event response, int log, long requestEvent) {
        ReplicaLogs read = response.replicaLogs();
        this.requestEvent = requestEvent;
        this.event = response.index();
        this.logStart = read.logStart(log);
        this.start = read.start(log);
        this.highWatermark = read.highWatermark(log);
        LongArrayList found = new LongArrayList(2);
        int end = read.recordEnd(log);
        int first = read.recordStart(log);
        for (int i = first; i < end; i++) {
            if (i + 1 == end || response.recordOffset(i + 1) != response.recordOffset(i) + 1) {
                found.add(response.recordOffset(first));
                found.add(response.recordOffset(i) + 1);
                first = i + 1;
            }
        }
        this.bounds = found.toLongArray();
    }

    /** Returns the index of the event that invoked the read. */
    public long requestEvent() {
        return requestEvent;
    }

    /** Returns the index of the event that completed the read. */
    public long event() {
        return event;
    }

    /** Returns the offset at which the read began. The log started at or below it. */
    public long start() {
        return start;
    }

    /**
     * Returns an offset below which a replica had no records at one of its reads, or 0. Without a recorded log start
     * offset, that is the start of the read, unless the reader may have chosen it: the read continues the previous one,
     * or a later one begins lower.
     */
    public static long logStart(List<ReplicaOffsets> reads, int position) {
        ReplicaOffsets read = reads.get(position);
        if (read.logStart != Event.UNKNOWN_OFFSET || read.start == 0) {
            return Math.max(0, read.logStart);
        }
        boolean partial = (position > 0 && read.start <= reads.get(position - 1).highWatermark)
                || reads.subList(position, reads.size()).stream().anyMatch(later -> later.start < read.start);
        return partial ? 0 : read.start;
    }

    /** Returns whether the read found a record at an offset. */
    public boolean has(long offset) {
        int found = Arrays.binarySearch(bounds, offset);
        return (found >= 0 ? found + 1 : -found - 1) % 2 == 1;
    }

    /** Returns the offset after the last record that the read found, or 0. */
    public long endOffset() {
        return bounds.length == 0 ? 0 : bounds[bounds.length - 1];
    }

    /**
     * Returns whether the log started at its high watermark. A reader overlaps its previous read, so below that read's
     * high watermark, {@code start} may be the reader's choice.
     */
    public boolean isEmptiedAfter(Optional<ReplicaOffsets> previous) {
        return bounds.length == 0
                && 0 < highWatermark
                && highWatermark == start
                && previous.filter(read -> start < read.highWatermark).isEmpty();
    }
}
