package io.sunder.histories.history.write;

import io.sunder.histories.history.LineBuffer;
import io.sunder.histories.history.LineBuffer.LongPairs;
import io.sunder.histories.history.event.TransactionEntry;
import io.sunder.histories.history.read.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Builds the result of a replica read for {@link HistoryRecorder#okReplicaRead}. {@link #log} starts a log, to which
 * subsequent records and epochs are added. Not thread-safe.
 */
public final class ReplicaLogRead {
    private record Log(
            String partition,
            long logStart,
            long start,
            long highWatermark,
            long end,
            LongPairs records,
            LongPairs epochs,
            List<TransactionEntry> transactions) {}

    private final int replica;
    private final List<Log> logs = new ArrayList<>();

    /** Creates an empty result for the node with the id {@code replica}, which must not be negative. */
    public ReplicaLogRead(int replica) {
        if (replica < 0) {
            throw new IllegalArgumentException("a replica's id must not be negative, got " + replica);
        }
        this.replica = replica;
    }

    /** Starts the log of a partition, with its start offset, high watermark and log end offset. */
    public ReplicaLogRead log(String partition, long start, long highWatermark, long end) {
        return add(partition, Event.UNKNOWN_OFFSET, start, highWatermark, end);
    }

    /** Starts a read from the offset {@code start} of a log whose log start offset is {@code logStart}. */
    public ReplicaLogRead logFrom(String partition, long logStart, long start, long highWatermark) {
        return add(partition, logStart, start, highWatermark, Event.UNKNOWN_OFFSET);
    }

    private ReplicaLogRead add(String partition, long logStart, long start, long highWatermark, long end) {
        logs.add(new Log(
                Objects.requireNonNull(partition),
                logStart,
                start,
                highWatermark,
                end,
                new LongPairs(),
                new LongPairs(),
                new ArrayList<>()));
        return this;
    }

    /** Adds a record to the current log. Offsets must increase. */
    public ReplicaLogRead record(long offset, long value) {
        LongPairs records = last().records;
        if (!records.isEmpty() && records.lastFirst() >= offset) {
            throw new IllegalArgumentException(
                    "offsets must increase, got " + offset + " after " + records.lastFirst());
        }
        records.add(offset, value);
        return this;
    }

    /** Adds a leader epoch and its start offset to the current log. */
    public ReplicaLogRead epoch(int epoch, long start) {
        last().epochs.add(epoch, start);
        return this;
    }

    /** Adds a marker to the current log, or declares one of its records transactional. Offsets must increase. */
    public ReplicaLogRead transaction(TransactionEntry entry) {
        List<TransactionEntry> entries = last().transactions;
        if (!entries.isEmpty() && entries.get(entries.size() - 1).offset() >= entry.offset()) {
            throw new IllegalArgumentException(
                    "offsets must increase, got " + entry + " after " + entries.get(entries.size() - 1));
        }
        entries.add(entry);
        return this;
    }

    /** Adds the logs of another read of this replica. */
    public void addAll(ReplicaLogRead other) {
        logs.addAll(other.logs);
    }

    /**
     * Returns whether the current log has the same range, and as many records and markers, as that of an earlier read.
     */
    public boolean repeats(ReplicaLogRead earlier) {
        return !earlier.logs.isEmpty()
                && last().start == earlier.last().start
                && last().highWatermark == earlier.last().highWatermark
                && last().records.size() == earlier.last().records.size()
                && last().transactions.equals(earlier.last().transactions);
    }

    private Log last() {
        if (logs.isEmpty()) {
            throw new IllegalStateException("no log has been started");
        }
        return logs.get(logs.size() - 1);
    }

    void write(LineBuffer line, Function<String, byte[]> encoded) {
        line.put('{').putString("replica").put(':').put(replica);
        for (Log log : logs) {
            line.put(',').put(encoded.apply(log.partition)).put(':');
            line.put('{').putString("start").put(':').put(log.start);
            line.put(',').putString("hw").put(':').put(log.highWatermark);
            if (log.start > 0 && log.logStart != Event.UNKNOWN_OFFSET) {
                line.put(',').putString("log-start").put(':').put(log.logStart);
            }
            if (log.end != Event.UNKNOWN_OFFSET) {
                line.put(',').putString("end").put(':').put(log.end);
            }
            log.records.write(line.put(',').putString("records").put(':'));
            if (!log.epochs.isEmpty()) {
                log.epochs.write(line.put(',').putString("epochs").put(':'));
            }
            if (!log.transactions.isEmpty()) {
                write(line.put(',').putString("transactions").put(':'), log.transactions);
            }
            line.put('}');
        }
        line.put('}');
    }

    private static void write(LineBuffer line, List<TransactionEntry> entries) {
        line.put('[');
        for (TransactionEntry entry : entries) {
            line.next().put('[').put(entry.offset()).put(',').put(entry.producerId());
            line.put(',').putString(entry.type().json()).put(']');
        }
        line.put(']');
    }
}
