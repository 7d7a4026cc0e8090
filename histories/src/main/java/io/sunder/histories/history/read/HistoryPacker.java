package io.sunder.histories.history.read;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.history.event.TransactionEntry;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/**
 * Parses a history, or a piece of one, into a binary form that {@link PackedHistory} can replay for selected
 * partitions much faster than it was parsed. Pieces are independent, so they can be packed in parallel.
 *
 * <p>The output is a sequence of blocks. Each block has an outline with the process, operation, partitions and time of
 * every event, the offsets of its sends and the extent of its polls, and one column of the other offsets and the values
 * per partition. The format is temporary and valid only within one check.
 */
@SuppressWarnings("EnumOrdinal") // the same build writes and reads the ordinals
public final class HistoryPacker implements Rows.Handler {
    static final int POLLS = 1;
    static final int POLL_RESULTS = 2;
    static final int TO_BEGINNING = 4;
    static final int SEND_DETAILS = 8;
    static final int RARE_FIELDS = 16;
    static final int IN_SLICE = 32;
    static final int AUTO_COMMIT = 64;
    static final int FLAG_BITS = 7;

    /** Precedes the key of a tombstone in a column. A 1 precedes any other key, and a 0 stands for no key. */
    static final int TOMBSTONE = 2;

    /** Marks a text in place of a value's delta. A value that happens to have this delta is packed as a text. */
    static final long TEXT = -64;

    static final int END = -1;

    private static final int BLOCK_BYTES = 1 << 21;

    /**
     * A packed piece of a history.
     *
     * @param where the name of the source in messages
     * @param packed the name under which the packed bytes are stored
     * @param header the header as JSON, if the piece has one
     * @param firstIndex the index of the first event, or -1 if there are no events; likewise {@code lastIndex}
     * @param partitions the partitions, in order of first appearance
     * @param truncation the evidence that the piece is truncated, if any
     */
    public record PackedPiece(
            String where,
            String packed,
            Optional<String> header,
            long firstIndex,
            long lastIndex,
            List<PartitionLoad> partitions,
            Optional<String> truncation) {}

    /**
     * The amount of data in a history for one partition.
     *
     * @param sent the number of records sent
     * @param read the number of records read from leaders or replicas, counting repeated reads
     * @param maxTextLength the length in characters of the longest non-integer value
     * @param inTransactions whether a transaction may have sent or read any of the records
     */
    public record PartitionLoad(String partition, long sent, long read, int maxTextLength, boolean inTransactions) {
        /** Returns the combined load of two pieces. */
        public PartitionLoad and(PartitionLoad more) {
            return new PartitionLoad(
                    partition,
                    sent + more.sent,
                    read + more.read,
                    Math.max(maxTextLength, more.maxTextLength),
                    inTransactions || more.inTransactions);
        }
    }

    private static final class PackedPartition {
        private PackedColumn column = new PackedColumn();
        private long sent;
        private long read;
        private int maxTextLength;
        private boolean inTransactions;
    }

    private final DataOutputStream out;
    private final PartitionIds partitions = new PartitionIds();
    private final List<PackedPartition> byPartition = new ArrayList<>();
    private final Event event = new Event();
    private ValueIds values = new ValueIds();
    private EventParser parser = EventParser.ofPiece(partitions, values);
    private PackedColumn outline = new PackedColumn();
    private Optional<String> header = Optional.empty();
    private boolean inHeader;
    private boolean inTransaction;
    private int events;
    private long columnBytes;
    private long firstIndex = -1;
    private long index = -1;
    private long time;
    private long line;

    private HistoryPacker(OutputStream out) {
        this.out = new DataOutputStream(new BufferedOutputStream(out));
    }

    /**
     * Packs all rows of a source into a stream, which is left open.
     *
     * @param packed the name under which the stream's bytes are stored
     * @throws HistoryException if the source is missing or unreadable, or a row is not a valid event
     * @throws IOException if the stream cannot be written
     */
    public static PackedPiece pack(HistorySource source, String packed, OutputStream out)
            throws IOException, InterruptedException {
        HistoryPacker packer = new HistoryPacker(out);
        try {
            Optional<String> truncation = Rows.read(source, packer);
            packer.endBlock();
            packer.out.writeInt(END);
            packer.out.flush();
            List<PartitionLoad> loads = IntStream.range(0, packer.partitions.count())
                    .mapToObj(packer::load)
                    .toList();
            return new PackedPiece(
                    source.where(), packed, packer.header, packer.firstIndex, packer.index, loads, truncation);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private PartitionLoad load(int id) {
        PackedPartition partition = partition(id);
        return new PartitionLoad(
                partitions.name(id), partition.sent, partition.read, partition.maxTextLength, partition.inTransactions);
    }

    @Override
    public int row(byte[] buffer, int from) {
        return parser.parsePlain(buffer, from, event);
    }

    @Override
    public void row(JsonParser row, boolean first) {
        if (first) {
            JsonNode node = BoundedTree.read(row);
            header = RowParser.first(node, parser, event).map(valid -> node.toString());
            inHeader = header.isPresent();
        } else {
            parser.parse(row, event);
        }
    }

    @Override
    public void ended(long atLine) {
        if (inHeader) {
            inHeader = false;
            return;
        }
        outline.put(atLine - line);
        outline.put(event.index - index);
        outline.put(event.time - time);
        line = atLine;
        index = event.index;
        time = event.time;
        firstIndex = firstIndex < 0 ? index : firstIndex;
        operation();
        events++;
        if (outline.size() + columnBytes > BLOCK_BYTES) {
            endBlock();
        }
    }

    private void operation() {
        inTransaction = event.kind == OperationKind.TXN
                || event.sends() > 1
                || (event.kind == OperationKind.SEND && event.groups() + event.ranges() > 0);
        boolean more = event.hasSendDetails() || event.lateNanos > 0 || event.acks != null || event.idempotence != null;
        boolean rare = (event.kind != OperationKind.SEND && event.kind != OperationKind.POLL)
                || event.error != null
                || event.value.isPresent()
                || !event.truncated.isEmpty()
                || !event.rebalanced.isEmpty()
                || event.commitInvoked != Event.UNKNOWN_COMMIT
                || !event.groupName.isEmpty()
                || !event.clientId.isEmpty()
                || event.partitionCount() + event.ranges() + event.leaderEpochs() > 0;
        outline.put(event.process);
        outline.put(event.kind.ordinal());
        outline.put((event.type.ordinal() << FLAG_BITS)
                | (event.polls ? POLLS : 0)
                | (event.hasPollResults ? POLL_RESULTS : 0)
                | (event.seekToBeginning ? TO_BEGINNING : 0)
                | (event.autoCommit ? AUTO_COMMIT : 0)
                | (event.inSlice ? IN_SLICE : 0)
                | (more ? SEND_DETAILS : 0)
                | (rare ? RARE_FIELDS : 0));
        sends(more);
        outline.put(event.groups());
        for (int group = 0; group < event.groups(); group++) {
            records(selectPartition(event.groupPartition(group)), event.groupStart(group), event.groupEnd(group));
            outline.put(event.groupSize(group));
            outline.put(event.groupLastOffset(group));
        }
        if (rare) {
            rareFields();
            replicaLogs(event.logs);
        }
    }

    private void sends(boolean more) {
        outline.put(event.sends());
        if (more) {
            outline.put(event.producer);
            outline.put(event.lateNanos);
            outline.put(event.acks == null ? -1 : event.acks.ordinal());
            outline.put(event.idempotence == null ? -1 : event.idempotence ? 1 : 0);
        }
        for (int i = 0; i < event.sends(); i++) {
            PackedPartition partition = selectPartition(event.sendPartition(i));
            partition.sent += event.type == EventType.INVOKE ? 1 : 0;
            outline.put(event.sendOffset(i));
            value(partition, event.sendValue(i));
            if (more) {
                partition.column.put(
                        event.recordKey(i) == Event.NO_RECORD_KEY ? 0 : event.isTombstone(i) ? TOMBSTONE : 1);
                if (event.recordKey(i) != Event.NO_RECORD_KEY) {
                    value(partition, event.recordKey(i));
                }
            }
        }
    }

    private void rareFields() {
        outline.put(event.kind == OperationKind.OTHER ? event.f : "");
        outline.put(event.commitInvoked);
        outline.put(event.groupName);
        outline.put(event.clientId);
        for (Optional<String> text : List.of(event.error(), event.value.map(JsonNode::toString))) {
            outline.put(text.isPresent() ? 1 : 0);
            text.ifPresent(outline::put);
        }
        outline.put(event.partitionCount());
        for (int i = 0; i < event.partitionCount(); i++) {
            offset(selectPartition(event.partition(i)), event.endOffset(i));
        }
        outline.put(event.ranges());
        for (int range = 0; range < event.ranges(); range++) {
            PackedPartition partition = selectPartition(event.rangePartition(range));
            offset(partition, event.rangeStart(range));
            offset(partition, event.rangeEnd(range));
        }
        outline.put(event.leaderEpochs());
        for (int i = 0; i < event.leaderEpochs(); i++) {
            selectPartition(event.leaderEpochPartition(i));
            outline.put(event.leaderEpoch(i));
            outline.put(event.leaderEpochOffset(i));
        }
        outline.put(event.rebalanced.size());
        event.rebalanced.forEach(outline::put);
        outline.put(event.truncated.size());
        for (TruncatedPosition truncated : event.truncated) {
            outline.put(truncated.partition());
            outline.put(truncated.position());
            outline.put(truncated.divergentOffset());
        }
    }

    private void replicaLogs(ReplicaLogs logs) {
        outline.put(logs.replica());
        outline.put(logs.logs());
        for (int log = 0; log < logs.logs(); log++) {
            records(selectPartition(logs.partition(log)), logs.recordStart(log), logs.recordEnd(log));
            outline.put(logs.epochEnd(log) - logs.epochFirst(log));
            for (int i = logs.epochFirst(log); i < logs.epochEnd(log); i++) {
                outline.put(logs.epoch(i));
                outline.put(logs.epochStart(i));
            }
            outline.put(logs.transactions(log).size());
            for (TransactionEntry entry : logs.transactions(log)) {
                outline.put(entry.offset());
                outline.put(entry.producerId());
                outline.put(entry.type().ordinal());
            }
            outline.put(logs.batches(log).size());
            for (LogBatch batch : logs.batches(log)) {
                for (long number : batch.numbers()) {
                    outline.put(number);
                }
                outline.put(batch.type().ordinal());
            }
            outline.put(logs.logStart(log));
            outline.put(logs.start(log));
            outline.put(logs.end(log));
            outline.put(logs.hasEnd(log) ? 1 : 0);
            outline.put(logs.highWatermark(log));
        }
    }

    private void records(PackedPartition partition, int first, int end) {
        partition.read += end - first;
        partition.column.put(end - first);
        for (int i = first; i < end; i++) {
            offset(partition, event.recordOffset(i));
            value(partition, event.recordValue(i));
        }
    }

    private void offset(PackedPartition partition, long offset) {
        partition.column.put(offset - partition.column.offset);
        partition.column.offset = offset;
        columnBytes += 2; // an estimate that includes the value
    }

    private void value(PackedPartition partition, long value) {
        if (ValueIds.isPlain(value) && value - partition.column.value != TEXT) {
            partition.column.put(value - partition.column.value);
            partition.column.value = value;
            return;
        }
        String text = values.text(value);
        partition.column.put(TEXT);
        partition.column.put(text);
        partition.column.put(values.isInteger(value) ? 1 : 0);
        partition.maxTextLength = Math.max(partition.maxTextLength, ValueIds.isPlain(value) ? 0 : text.length());
        columnBytes += text.length();
    }

    /** Writes the id of the partition whose column is used next to the outline. */
    private PackedPartition selectPartition(int id) {
        outline.put(id);
        PackedPartition partition = partition(id);
        partition.inTransactions |= inTransaction;
        return partition;
    }

    private PackedPartition partition(int id) {
        while (byPartition.size() <= id) {
            byPartition.add(new PackedPartition());
        }
        return byPartition.get(id);
    }

    private void endBlock() {
        try {
            out.writeInt(events);
            outline.write(out);
            for (int id = 0; id < byPartition.size(); id++) {
                PackedPartition partition = byPartition.get(id);
                if (partition.column.size() > 0) {
                    out.writeInt(id);
                    partition.column.write(out);
                    partition.column = new PackedColumn();
                }
            }
            out.writeInt(END);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        events = 0;
        columnBytes = 0;
        outline = new PackedColumn();
        values = new ValueIds(); // a new table per block, so that the texts of the history do not accumulate
        parser = EventParser.ofPiece(partitions, values);
    }
}
