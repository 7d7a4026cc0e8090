package io.sunder.histories.check.index;

import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.history.event.TransactionEntry;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.ReplicaLogs;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/**
 * One replica's log of a partition: the records of the latest read, followed by those of earlier reads beyond its
 * range. Memory grows with the size of the log, not with the number of reads.
 */
public final class ObservedLog {
    private final int replica;
    private long[] offsets = {};
    private long[] values = {};
    private long[] observedAt = {};
    private int size;
    private List<TransactionEntry> transactions = List.of();
    private List<LogBatch> batches = List.of();
    private NavigableMap<Long, Long> segmentGaps = Collections.emptyNavigableMap();
    private long[] epochs = {};
    private long[] epochStarts = {};
    private long start;
    private long highWatermark;
    private long committed;
    private long invoked = Records.NONE;
    private long event = Records.NONE;

    ObservedLog(int replica) {
        this.replica = replica;
    }

    /** Replaces the contents with those of a read, and keeps the records beyond the read's range. */
    void replace(Event read, int log, long invokedAt) {
        ReplicaLogs logs = read.replicaLogs();
        int first = logs.recordStart(log);
        int count = logs.recordEnd(log) - first;
        int tail = atOrBeyond(logs.end(log));
        int kept = size - tail;
        long[] newOffsets = new long[count + kept];
        long[] newValues = new long[count + kept];
        long[] newObservedAt = new long[count + kept];
        for (int i = 0; i < count; i++) {
            newOffsets[i] = read.recordOffset(first + i);
            newValues[i] = read.recordValue(first + i);
        }
        Arrays.fill(newObservedAt, 0, count, read.index());
        System.arraycopy(offsets, tail, newOffsets, count, kept);
        System.arraycopy(values, tail, newValues, count, kept);
        System.arraycopy(observedAt, tail, newObservedAt, count, kept);
        offsets = newOffsets;
        values = newValues;
        observedAt = newObservedAt;
        size = count + kept;
        replaceEpochs(logs, log);
        transactions = logs.transactions(log);
        batches = logs.batches(log);
        segmentGaps = logs.segmentGaps(log);
        start = logs.start(log);
        highWatermark = logs.highWatermark(log);
        committed = Math.max(committed, highWatermark);
        invoked = invokedAt;
        event = read.index();
    }

    private void replaceEpochs(ReplicaLogs logs, int log) {
        int first = logs.epochFirst(log);
        int count = logs.epochEnd(log) - first;
        epochs = new long[count];
        epochStarts = new long[count];
        for (int i = 0; i < count; i++) {
            epochs[i] = logs.epoch(first + i);
            epochStarts[i] = logs.epochStart(first + i);
        }
    }

    /** Returns whether an offset lies between two segments of a dump. */
    public boolean isBetweenSegments(long offset) {
        Map.Entry<Long, Long> gap = segmentGaps.floorEntry(offset);
        return gap != null && offset < gap.getValue();
    }

    /** Returns the position of the first record at or beyond an offset. */
    public int atOrBeyond(long offset) {
        // Most logs have no gaps.
        long guess = size == 0 ? -1 : offset - offsets[0];
        if (guess >= 0 && guess < size && offsets[(int) guess] == offset) {
            return (int) guess;
        }
        int found = Arrays.binarySearch(offsets, 0, size, offset);
        return found >= 0 ? found : -found - 1;
    }

    /** Returns the replica's node id. */
    public int replica() {
        return replica;
    }

    public int size() {
        return size;
    }

    public long offset(int position) {
        return offsets[position];
    }

    public long value(int position) {
        return values[position];
    }

    /** Returns the index of the latest read that contained the record. */
    public long observedAt(int position) {
        return observedAt[position];
    }

    /** Returns the transactional records and the markers of the latest read, in offset order. */
    public List<TransactionEntry> transactions() {
        return transactions;
    }

    /** Returns the batches of the latest read, if that was a dump. */
    public List<LogBatch> batches() {
        return batches;
    }

    /** Returns the number of leader epochs in the latest read. */
    public int epochs() {
        return epochs.length;
    }

    public long epoch(int position) {
        return epochs[position];
    }

    public long epochStart(int position) {
        return epochStarts[position];
    }

    /** Returns the log start offset. */
    public long start() {
        return start;
    }

    public long highWatermark() {
        return highWatermark;
    }

    /** Returns the highest high watermark that the replica ever reported. All offsets below it were committed. */
    long committed() {
        return committed;
    }

    /** Returns the index of the latest read's invocation, or {@link Records#NONE}. */
    public long invoked() {
        return invoked;
    }

    /** Returns the index of the latest read's completion, or {@link Records#NONE}. */
    public long event() {
        return event;
    }
}
