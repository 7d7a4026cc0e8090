package io.sunder.histories.history.read;

import io.sunder.histories.history.FieldNames;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.history.event.TransactionEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The logs of one replica in a replica read: for each log the partition, the offset range that was read, the high
 * watermark and the leader epochs. The records are in {@link Event#recordOffset} and {@link Event#recordValue}, in
 * offset order. The instance is reused along with its event.
 */
public final class ReplicaLogs {
    private int replica = -1;
    private int logs;
    private int[] partitions = {};
    private long[] starts = {};
    private long[] logStarts = {};
    private long[] ends = {};
    private boolean[] hasEnds = {};
    private long[] highWatermarks = {};
    private int[] recordEnds = {};
    private int[] epochEnds = {};
    private int epochs;
    private long[] epochNumbers = {};
    private long[] epochStarts = {};
    private final List<List<TransactionEntry>> transactions = new ArrayList<>(0);
    private List<TransactionEntry> pendingTransactions = List.of();
    private final List<List<LogBatch>> batches = new ArrayList<>(0);
    private List<LogBatch> pendingBatches = List.of();
    private final List<NavigableMap<Long, Long>> segmentGaps = new ArrayList<>(0);
    private NavigableMap<Long, Long> pendingGaps = Collections.emptyNavigableMap();

    void clear() {
        replica = -1;
        logs = 0;
        epochs = 0;
        transactions.clear();
        pendingTransactions = List.of();
        batches.clear();
        segmentGaps.clear();
        pendingGaps = Collections.emptyNavigableMap();
        pendingBatches = List.of();
    }

    void replica(int id) {
        replica = id;
    }

    void addEpoch(long epoch, long start) {
        if (epochs == epochNumbers.length) {
            epochNumbers = Arrays.copyOf(epochNumbers, 2 * epochs + 4);
            epochStarts = Arrays.copyOf(epochStarts, 2 * epochs + 4);
        }
        epochNumbers[epochs] = epoch;
        epochStarts[epochs++] = start;
    }

    /** Sets the transactional entries of the log that {@link #endLog} ends next. */
    void setTransactions(List<TransactionEntry> entries) {
        pendingTransactions = List.copyOf(entries);
    }

    /** Sets the batches of the log that {@link #endLog} ends next. */
    void setBatches(List<LogBatch> headers) {
        pendingBatches = List.copyOf(headers);
    }

    /** Ends a log with the records, epochs, transactional entries and batches added since the previous log. */
    void endLog(int partition, long logStart, long start, long end, boolean hasEnd, long highWatermark, int records) {
        if (logs == partitions.length) {
            int capacity = 2 * logs + 4;
            partitions = Arrays.copyOf(partitions, capacity);
            starts = Arrays.copyOf(starts, capacity);
            logStarts = Arrays.copyOf(logStarts, capacity);
            ends = Arrays.copyOf(ends, capacity);
            hasEnds = Arrays.copyOf(hasEnds, capacity);
            highWatermarks = Arrays.copyOf(highWatermarks, capacity);
            recordEnds = Arrays.copyOf(recordEnds, capacity);
            epochEnds = Arrays.copyOf(epochEnds, capacity);
        }
        partitions[logs] = partition;
        starts[logs] = start;
        logStarts[logs] = Math.min(logStart, start);
        ends[logs] = end;
        hasEnds[logs] = hasEnd;
        highWatermarks[logs] = highWatermark;
        recordEnds[logs] = records;
        epochEnds[logs++] = epochs;
        transactions.add(pendingTransactions);
        pendingTransactions = List.of();
        segmentGaps.add(pendingGaps);
        pendingGaps = Collections.emptyNavigableMap();
        batches.add(pendingBatches);
        pendingBatches = List.of();
    }

    /** Returns the id of the node that holds the logs, or -1 if it was not recorded. */
    public int replica() {
        return replica;
    }

    public int logs() {
        return logs;
    }

    public int partition(int log) {
        return partitions[log];
    }

    /** Returns the log start offset, or {@link Event#UNKNOWN_OFFSET} if it was not recorded. */
    public long logStart(int log) {
        return logStarts[log];
    }

    /** Returns the first offset that was read. */
    public long start(int log) {
        return starts[log];
    }

    /** Returns the exclusive end of the offset range that was read. */
    public long end(int log) {
        return ends[log];
    }

    /** Returns whether {@link #end} is the replica's log end offset. Otherwise, the log may have more records. */
    public boolean hasEnd(int log) {
        return hasEnds[log];
    }

    /** Returns the high watermark, which is at most {@link #end}. */
    public long highWatermark(int log) {
        return highWatermarks[log];
    }

    /** Returns the index of a log's first record. */
    public int recordStart(int log) {
        return log == 0 ? 0 : recordEnds[log - 1];
    }

    /** Returns the index after a log's last record. */
    public int recordEnd(int log) {
        return recordEnds[log];
    }

    /** Returns the index of a log's first leader epoch. */
    public int epochFirst(int log) {
        return log == 0 ? 0 : epochEnds[log - 1];
    }

    /** Returns the index after a log's last leader epoch. */
    public int epochEnd(int log) {
        return epochEnds[log];
    }

    public long epoch(int i) {
        return epochNumbers[i];
    }

    /** Returns the start offset of a leader epoch. */
    public long epochStart(int i) {
        return epochStarts[i];
    }

    /** Returns the transactional records and the markers of a log, in offset order. The list is immutable. */
    public List<TransactionEntry> transactions(int log) {
        return transactions.get(log);
    }

    /** Returns the exclusive end of each range between two dumped segments, by its first offset. */
    public NavigableMap<Long, Long> segmentGaps(int log) {
        return segmentGaps.get(log);
    }

    /** Returns the batches of a dumped log, in the order of its files. The list is immutable. */
    public List<LogBatch> batches(int log) {
        return batches.get(log);
    }

    /**
     * Parses the value of a {@code replica-read}: {@code {"replica":2,"keys":["orders-0"]}} in the invocation, and
     * {@code {"replica":2,"orders-0":{"start":0,"hw":1010,"records":[[1009,317]]}}} in the completion. A log may also
     * have {@code "epochs":[[4,0],[5,1009]]} (leader epoch and start offset) and {@code "end":1012} (the log end
     * offset). Without {@code end}, the read ends at the high watermark or after the last record. Offsets must increase
     * within a log. {@code "transactions":[[1009,7,"record"],[1010,7,"commit"]]} lists the {@link TransactionEntry}s,
     * and {@code batches} the {@link LogBatch}es, each as a list of its components.
     */
    static final class ReplicaReads {
        private static final FieldNames LOG_FIELDS = new FieldNames(List.of(
                "start", "log-start", "hw", "end", "records", "epochs", "transactions", "segment-gaps", "batches"));

        private final PartitionIds partitions;
        private final MicroOps microOps;

        ReplicaReads(PartitionIds partitions, MicroOps microOps) {
            this.partitions = partitions;
            this.microOps = microOps;
        }

        void read(JsonParser parser, Event event) {
            if (parser.currentToken() == JsonToken.VALUE_NULL) {
                return;
            }
            Tokens.expect(parser, JsonToken.START_OBJECT, "a map with replica and keys or logs");
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                if (name.equals("replica")) {
                    event.logs.replica(replica(parser));
                } else if (name.equals("keys")) {
                    requestedPartitions(parser, event);
                } else if (parser.currentToken() != JsonToken.VALUE_NULL) {
                    log(parser, partitions.id(name), event);
                }
            }
        }

        private static int replica(JsonParser parser) {
            long id = Tokens.nonNegative(parser, "replica");
            if (id > Integer.MAX_VALUE) {
                throw new MalformedEventException("replica must fit in 32 bits, found " + id);
            }
            return (int) id;
        }

        private void requestedPartitions(JsonParser parser, Event event) {
            Tokens.expect(parser, JsonToken.START_ARRAY, "a list of partitions");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                event.addPartition(microOps.partition(parser), Event.UNKNOWN_OFFSET);
            }
        }

        private void log(JsonParser parser, int partition, Event event) {
            Tokens.expect(parser, JsonToken.START_OBJECT, "a log with start, hw and records");
            long logStart = Event.UNKNOWN_OFFSET;
            long start = Event.UNKNOWN_OFFSET;
            long highWatermark = Event.UNKNOWN_OFFSET;
            long end = Event.UNKNOWN_OFFSET;
            int first = event.records();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                switch (name) {
                    case "start" -> start = Tokens.nonNegative(parser, "start");
                    case "log-start" -> logStart = Tokens.nonNegative(parser, "log-start");
                    case "hw" -> highWatermark = Tokens.nonNegative(parser, "hw");
                    case "end" -> end = Tokens.nonNegative(parser, "end");
                    case "records" -> records(parser, event, first);
                    case "epochs" -> epochs(parser, event);
                    case "transactions" -> event.logs.setTransactions(transactions(parser));
                    case "segment-gaps" -> event.logs.pendingGaps = segmentGaps(parser);
                    case "batches" -> event.logs.setBatches(batches(parser));
                    default -> {
                        LOG_FIELDS.rejectMisspelt(List.of(name));
                        parser.skipChildren();
                    }
                }
            }
            if (start < 0 || highWatermark < 0) {
                throw new MalformedEventException("a log must have start and hw");
            }
            long last = event.records() == first ? start : event.recordOffset(event.records() - 1) + 1;
            if (end >= 0 && Math.max(highWatermark, last) > end) {
                throw new MalformedEventException("the start, the records and the hw of a log must not exceed its end "
                        + end + ", found " + Math.max(highWatermark, last));
            }
            long covered = end < 0 ? Math.max(last, highWatermark) : end;
            event.logs.endLog(partition, logStart, start, covered, end >= 0, highWatermark, event.records());
        }

        private void records(JsonParser parser, Event event, int first) {
            if (parser.currentToken() == JsonToken.VALUE_NULL) {
                return;
            }
            microOps.recordList(parser, event);
            for (int i = first + 1; i < event.records(); i++) {
                if (event.recordOffset(i) <= event.recordOffset(i - 1)) {
                    throw new MalformedEventException("offsets of a replica's log must increase, found "
                            + event.recordOffset(i) + " after " + event.recordOffset(i - 1));
                }
            }
        }

        private static List<TransactionEntry> transactions(JsonParser parser) {
            List<TransactionEntry> entries = new ArrayList<>();
            if (parser.currentToken() == JsonToken.VALUE_NULL) {
                return entries;
            }
            Tokens.expect(parser, JsonToken.START_ARRAY, "a list of transactional entries");
            long previousOffset = -1;
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                Tokens.expect(parser, JsonToken.START_ARRAY, "an entry [offset,producer,type]");
                parser.nextToken();
                long offset = Tokens.nonNegative(parser, "an offset");
                if (offset <= previousOffset) {
                    throw new MalformedEventException("offsets of a replica's transactions must increase, found "
                            + offset + " after " + previousOffset);
                }
                previousOffset = offset;
                parser.nextToken();
                long producerId = Tokens.integer(parser, "a producer id");
                parser.nextToken();
                entries.add(new TransactionEntry(
                        offset,
                        producerId,
                        type(parser, "an entry", TransactionEntry.Type.values(), TransactionEntry.Type::json)));
                Tokens.end(parser, "an entry [offset,producer,type]");
            }
            return entries;
        }

        private static NavigableMap<Long, Long> segmentGaps(JsonParser parser) {
            NavigableMap<Long, Long> gaps = new TreeMap<>();
            Tokens.expect(parser, JsonToken.START_ARRAY, "a list of gaps");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                Tokens.expect(parser, JsonToken.START_ARRAY, "a gap [from,to]");
                parser.nextToken();
                long from = Tokens.nonNegative(parser, "an offset");
                parser.nextToken();
                gaps.put(from, Tokens.nonNegative(parser, "an offset"));
                Tokens.end(parser, "a gap [from,to]");
            }
            return Collections.unmodifiableNavigableMap(gaps);
        }

        private static List<LogBatch> batches(JsonParser parser) {
            List<LogBatch> batches = new ArrayList<>();
            Tokens.expect(parser, JsonToken.START_ARRAY, "a list of batches");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                Tokens.expect(parser, JsonToken.START_ARRAY, "a batch");
                long[] numbers = new long[LogBatch.NUMBERS];
                for (int i = 0; i < numbers.length; i++) {
                    parser.nextToken();
                    numbers[i] = Tokens.integer(parser, "a field of a batch");
                }
                parser.nextToken();
                LogBatch batch =
                        LogBatch.of(numbers, type(parser, "a batch", LogBatch.Type.values(), LogBatch.Type::json));
                if (batch.firstOffset() < 0 || batch.offsets() < 1 || batch.offsets() > Integer.MAX_VALUE) {
                    throw new MalformedEventException(
                            "a batch cannot span the offsets " + batch.firstOffset() + " to " + batch.lastOffset());
                }
                batches.add(batch);
                Tokens.end(parser, "a batch");
            }
            return batches;
        }

        private static <T> T type(JsonParser parser, String of, T[] types, Function<T, String> json) {
            Tokens.requireString(parser, "the type");
            for (T type : types) {
                if (Tokens.isString(parser, json.apply(type))) {
                    return type;
                }
            }
            throw new MalformedEventException("the type of " + of + " must be " + json.apply(types[0]) + ", "
                    + json.apply(types[1]) + " or " + json.apply(types[2]) + ", found " + Tokens.quoted(parser));
        }

        private static void epochs(JsonParser parser, Event event) {
            if (parser.currentToken() == JsonToken.VALUE_NULL) {
                return;
            }
            Tokens.expect(parser, JsonToken.START_ARRAY, "a list of epochs");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                Tokens.expect(parser, JsonToken.START_ARRAY, "an epoch [epoch,offset]");
                parser.nextToken();
                long epoch = Tokens.nonNegative(parser, "an epoch");
                parser.nextToken();
                event.logs.addEpoch(epoch, Tokens.nonNegative(parser, "an epoch's offset"));
                Tokens.end(parser, "an epoch [epoch,offset]");
            }
        }
    }
}
