package io.sunder.histories.history.read;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HeaderJson;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.history.event.TransactionEntry;
import io.sunder.histories.history.read.HistoryPacker.PackedPiece;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.HistoryReader.OpenOperations;
import io.sunder.histories.history.read.HistoryReader.ReadSummary;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/**
 * Replays the output of {@link HistoryPacker}. The visitor receives every event, including all times, faults,
 * assignments and group memberships, but only the records of the selected partitions. For other partitions, a send has
 * the value {@link Event#OMITTED}, polls and replica reads have no records, and only the offsets of sends and
 * {@link Event#groupLastOffset} are defined.
 */
public final class PackedHistory {
    private static final OperationKind[] KINDS = OperationKind.values();
    private static final EventType[] TYPES = EventType.values();
    private static final Acks[] ACKS = Acks.values();
    private static final TransactionEntry.Type[] ENTRY_TYPES = TransactionEntry.Type.values();
    private static final LogBatch.Type[] BATCH_TYPES = LogBatch.Type.values();

    /** The storage of packed pieces. */
    public interface PackedBytes {
        /** Opens the bytes stored under the name {@link PackedPiece#packed}. */
        InputStream open(String packed) throws IOException;
    }

    private final PartitionIds partitions;
    private final ValueIds values;
    private final Predicate<String> chosen;
    private final Set<String> trackedValues;
    private final OpenOperations operations = new OpenOperations();
    private final Event event = new Event();
    private long events;
    private long lastTime;

    // Indexed by the piece's own partition ids.
    private int[] ids = {};
    private boolean[] selected = {};
    private @Nullable PackedColumn[] columns = {};

    private PackedColumn outline = new PackedColumn();
    private long line;
    private long index;
    private long time;

    /**
     * Prepares one replay.
     *
     * @param chosen selects the partitions whose records are replayed
     * @param trackedValues the texts of values whose records are replayed in all partitions
     */
    public PackedHistory(
            PartitionIds partitions, ValueIds values, Predicate<String> chosen, Set<String> trackedValues) {
        this.partitions = partitions;
        this.values = values;
        this.chosen = chosen;
        this.trackedValues = trackedValues;
    }

    /**
     * Replays pieces in order, as one history.
     *
     * @throws HistoryException if an event is inconsistent with earlier events
     * @throws UncheckedIOException if the packed bytes cannot be read
     */
    public ReadSummary replay(List<PackedPiece> pieces, PackedBytes bytes, HistoryVisitor visitor) {
        pieces.stream()
                .flatMap(piece -> piece.header().stream())
                .findFirst()
                .map(json -> HeaderJson.read(tree(json)))
                .ifPresent(header -> {
                    operations.header(header);
                    visitor.header(header);
                });
        for (PackedPiece piece : pieces) {
            startPiece(piece);
            try (DataInputStream in = new DataInputStream(new BufferedInputStream(bytes.open(piece.packed())))) {
                for (int count = in.readInt(); count != HistoryPacker.END; count = in.readInt()) {
                    readBlock(in);
                    replayBlock(count, visitor);
                }
            } catch (MalformedEventException e) {
                throw new HistoryException(piece.where(), line, e.getMessage());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        operations.open().forEach(visitor::neverCompleted);
        Optional<String> truncation =
                pieces.stream().flatMap(piece -> piece.truncation().stream()).findFirst();
        return operations.summary(events, truncation);
    }

    private void startPiece(PackedPiece piece) {
        ids = piece.partitions().stream()
                .mapToInt(load -> partitions.id(load.partition()))
                .toArray();
        selected = new boolean[ids.length];
        for (int partition = 0; partition < ids.length; partition++) {
            selected[partition] = chosen.test(partitions.name(ids[partition]));
        }
        line = 0;
        index = -1;
        time = 0;
    }

    private void readBlock(DataInputStream in) throws IOException {
        outline = PackedColumn.read(in);
        columns = new PackedColumn[ids.length];
        for (int partition = in.readInt(); partition != HistoryPacker.END; partition = in.readInt()) {
            if (selected[partition] || !trackedValues.isEmpty()) {
                columns[partition] = PackedColumn.read(in);
            } else {
                PackedColumn.skip(in);
            }
        }
    }

    private void replayBlock(int count, HistoryVisitor visitor) {
        for (int i = 0; i < count; i++) {
            line += outline.number();
            index += outline.number();
            time += outline.number();
            lastTime = time < 0 ? lastTime : time;
            event.clear();
            event.index = index;
            event.time = lastTime;
            operation();
            HistoryReader.visit(event, operations.accept(event, line), visitor);
        }
        events += count;
    }

    private void operation() {
        event.process = outline.number();
        event.kind = KINDS[outline.integer()];
        event.f = event.kind.json();
        int flags = outline.integer();
        event.type = TYPES[flags >> HistoryPacker.FLAG_BITS];
        event.polls = (flags & HistoryPacker.POLLS) != 0;
        event.hasPollResults = (flags & HistoryPacker.POLL_RESULTS) != 0;
        event.seekToBeginning = (flags & HistoryPacker.TO_BEGINNING) != 0;
        event.autoCommit = (flags & HistoryPacker.AUTO_COMMIT) != 0;
        event.inSlice = (flags & HistoryPacker.IN_SLICE) != 0;
        sends((flags & HistoryPacker.SEND_DETAILS) != 0);
        for (int groups = outline.integer(); groups > 0; groups--) {
            event.addGroup(records(), outline.integer(), outline.number());
        }
        if ((flags & HistoryPacker.RARE_FIELDS) != 0) {
            rareFields();
            replicaLogs(event.logs);
        }
    }

    private void sends(boolean hasDetails) {
        int sends = outline.integer();
        long[] recordKeys = hasDetails ? sendDetails(sends) : null;
        for (int i = 0; i < sends; i++) {
            int partition = outline.integer();
            long offset = outline.number();
            PackedColumn column = columns[partition];
            if (column == null) {
                event.addSend(ids[partition], offset, Event.OMITTED);
                continue;
            }
            event.addSend(ids[partition], offset, value(partition, column));
            if (recordKeys != null) {
                long keyed = column.number();
                recordKeys[i] = keyed == 0 ? Event.NO_RECORD_KEY : value(partition, column);
                if (keyed == HistoryPacker.TOMBSTONE) {
                    event.setTombstone(i);
                }
            }
        }
    }

    /** Reads the producer and its settings, and returns the array for the record keys. */
    private long[] sendDetails(int sends) {
        event.producer = outline.number();
        event.lateNanos = outline.number();
        int acks = outline.integer();
        event.acks = acks < 0 ? null : ACKS[acks];
        int idempotence = outline.integer();
        event.idempotence = idempotence < 0 ? null : idempotence == 1;
        long[] recordKeys = new long[sends];
        event.setRecordKeys(recordKeys);
        return recordKeys;
    }

    private void rareFields() {
        String f = outline.text();
        event.f = event.kind == OperationKind.OTHER ? f : event.f;
        event.commitInvoked = outline.number();
        event.groupName = outline.text();
        event.clientId = outline.text();
        event.error = outline.number() == 0 ? null : outline.text();
        event.value = outline.number() == 0 ? Optional.empty() : Optional.of(tree(outline.text()));
        for (int count = outline.integer(); count > 0; count--) {
            int partition = outline.integer();
            event.addPartition(ids[partition], offset(partition));
        }
        for (int count = outline.integer(); count > 0; count--) {
            int partition = outline.integer();
            event.addRange(ids[partition], offset(partition), offset(partition));
        }
        for (int count = outline.integer(); count > 0; count--) {
            event.addLeaderEpoch(ids[outline.integer()], outline.integer(), outline.number());
        }
        List<String> rebalanced = new ArrayList<>(0);
        for (int count = outline.integer(); count > 0; count--) {
            rebalanced.add(outline.text());
        }
        event.rebalanced = List.copyOf(rebalanced);
        List<TruncatedPosition> truncated = new ArrayList<>(0);
        for (int count = outline.integer(); count > 0; count--) {
            truncated.add(new TruncatedPosition(outline.text(), outline.number(), outline.number()));
        }
        event.truncated = List.copyOf(truncated);
    }

    private void replicaLogs(ReplicaLogs logs) {
        logs.replica(outline.integer());
        for (int count = outline.integer(); count > 0; count--) {
            int id = records();
            for (int epochs = outline.integer(); epochs > 0; epochs--) {
                logs.addEpoch(outline.number(), outline.number());
            }
            List<TransactionEntry> entries = new ArrayList<>();
            for (int left = outline.integer(); left > 0; left--) {
                entries.add(new TransactionEntry(outline.number(), outline.number(), ENTRY_TYPES[outline.integer()]));
            }
            logs.setTransactions(chosen.test(partitions.name(id)) ? entries : List.of());
            List<LogBatch> batches = new ArrayList<>();
            for (int left = outline.integer(); left > 0; left--) {
                long[] numbers = new long[LogBatch.NUMBERS];
                Arrays.setAll(numbers, i -> outline.number());
                batches.add(LogBatch.of(numbers, BATCH_TYPES[outline.integer()]));
            }
            logs.setBatches(chosen.test(partitions.name(id)) ? batches : List.of());
            logs.endLog(
                    id,
                    outline.number(),
                    outline.number(),
                    outline.number(),
                    outline.number() != 0,
                    outline.number(),
                    event.records());
        }
    }

    /** Adds the records of the next partition to the event, and returns the partition's id. */
    private int records() {
        int partition = outline.integer();
        PackedColumn column = columns[partition];
        for (int count = column == null ? 0 : column.integer(); count > 0; count--) {
            long offset = offset(partition);
            long value = value(partition, column);
            if (value != Event.OMITTED) {
                event.addRecord(offset, value);
            }
        }
        return ids[partition];
    }

    private long offset(int partition) {
        PackedColumn column = columns[partition];
        if (column == null) {
            return 0;
        }
        column.offset += column.number();
        return column.offset;
    }

    private long value(int partition, PackedColumn column) {
        long delta = column.number();
        if (delta != HistoryPacker.TEXT) {
            column.value += delta;
            return selected[partition] || trackedValues.contains(Long.toString(column.value))
                    ? column.value
                    : Event.OMITTED;
        }
        String text = column.text();
        boolean integer = column.number() != 0;
        return selected[partition] || trackedValues.contains(text) ? values.of(text, integer) : Event.OMITTED;
    }

    private static JsonNode tree(String json) {
        try (JsonParser parser = Rows.MAPPER.createParser(json)) {
            parser.nextToken();
            return BoundedTree.read(parser);
        }
    }
}
