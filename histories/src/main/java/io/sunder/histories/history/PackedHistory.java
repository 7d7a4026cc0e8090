package io.sunder.histories.history;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.HistoryException.MalformedEventException;
import io.sunder.histories.history.HistoryPacker.PackedPiece;
import io.sunder.histories.history.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.HistoryReader.OpenOperations;
import io.sunder.histories.history.HistoryReader.ReadSummary;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/**
 * Replays what {@link HistoryPacker} packed. The visitor gets every event, and so all that keys have in common: times, faults,
 * assignments, who is in which group. It gets the records of the chosen keys alone. Of the other keys a send has the value
 * {@link Event#LEFT_OUT}, a poll or a replica shows no records, and any other offset means nothing.
 */
public final class PackedHistory {
    private static final OperationKind[] KINDS = OperationKind.values();
    private static final EventType[] TYPES = EventType.values();
    private static final Acks[] ACKS = Acks.values();

    /** Where packed pieces lie. */
    public interface PackedBytes {
        /** The bytes of {@link PackedPiece#packed}, from the first. */
        InputStream open(String packed) throws IOException;
    }

    private final Keys keys;
    private final ValueNumbers values;
    private final Predicate<String> chosen;
    private final Set<String> everywhere;
    private final OpenOperations operations = new OpenOperations();
    private final Event event = new Event();
    private long events;
    private long lastTime;

    // By the numbers that keys have in the piece.
    private int[] ids = {};
    private boolean[] whole = {};
    private @Nullable PackedColumn[] columns = {};

    private PackedColumn outline = new PackedColumn();
    private long line;
    private long index;
    private long time;

    /**
     * Prepares one replay.
     *
     * @param chosen whose records are wanted
     * @param everywhere texts of values whose records are wanted of all keys
     */
    public PackedHistory(Keys keys, ValueNumbers values, Predicate<String> chosen, Set<String> everywhere) {
        this.keys = keys;
        this.values = values;
        this.chosen = chosen;
        this.everywhere = everywhere;
    }

    /**
     * Replays pieces, one after the other, as one history.
     *
     * @throws HistoryException if an event can't follow those before it
     * @throws UncheckedIOException if the packed bytes can't be read
     */
    public ReadSummary replay(List<PackedPiece> pieces, PackedBytes bytes, HistoryVisitor visitor) {
        pieces.stream()
                .flatMap(piece -> piece.header().stream())
                .findFirst()
                .ifPresent(json -> visitor.header(HistoryHeader.ofJson(tree(json))));
        for (PackedPiece piece : pieces) {
            begin(piece);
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
        Optional<String> cutOff =
                pieces.stream().flatMap(piece -> piece.cutOff().stream()).findFirst();
        return new ReadSummary(events, cutOff, cutOff.stream().toList());
    }

    private void begin(PackedPiece piece) {
        ids = piece.keys().stream().mapToInt(load -> keys.id(load.key())).toArray();
        whole = new boolean[ids.length];
        for (int key = 0; key < ids.length; key++) {
            whole[key] = chosen.test(keys.name(ids[key]));
        }
        line = 0;
        index = -1;
        time = 0;
    }

    private void readBlock(DataInputStream in) throws IOException {
        outline = PackedColumn.read(in);
        columns = new PackedColumn[ids.length];
        for (int key = in.readInt(); key != HistoryPacker.END; key = in.readInt()) {
            if (whole[key] || !everywhere.isEmpty()) {
                columns[key] = PackedColumn.read(in);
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
            HistoryReader.visit(event, operations.accept(event), visitor);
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
        event.pollsTold = (flags & HistoryPacker.POLLS_TOLD) != 0;
        event.seekToBeginning = (flags & HistoryPacker.TO_BEGINNING) != 0;
        sends((flags & HistoryPacker.MORE_OF_SENDS) != 0);
        for (int groups = outline.integer(); groups > 0; groups--) {
            event.addGroup(records());
        }
        if ((flags & HistoryPacker.RARE_FIELDS) != 0) {
            rareFields();
            replicaLogs(event.logs);
        }
    }

    private void sends(boolean more) {
        int sends = outline.integer();
        long[] recordKeys = more ? moreOfSends(sends) : null;
        for (int i = 0; i < sends; i++) {
            int key = outline.integer();
            PackedColumn column = columns[key];
            if (column == null) {
                event.addSend(ids[key], Event.UNKNOWN_OFFSET, Event.LEFT_OUT);
                continue;
            }
            event.addSend(ids[key], column.number() == 0 ? Event.UNKNOWN_OFFSET : offset(key), value(key, column));
            if (recordKeys != null) {
                recordKeys[i] = column.number() == 0 ? Event.NO_RECORD_KEY : value(key, column);
            }
        }
    }

    /** Returns the room for their record keys. */
    private long[] moreOfSends(int sends) {
        event.producer = outline.number();
        int acks = outline.integer();
        event.acks = acks < 0 ? null : ACKS[acks];
        long[] recordKeys = new long[sends];
        event.setRecordKeys(recordKeys);
        return recordKeys;
    }

    private void rareFields() {
        String f = outline.text();
        event.f = event.kind == OperationKind.OTHER ? f : event.f;
        event.commitInvoked = outline.number();
        event.groupName = outline.text();
        event.error = outline.number() == 0 ? null : outline.text();
        event.value = outline.number() == 0 ? Optional.empty() : Optional.of(tree(outline.text()));
        for (int count = outline.integer(); count > 0; count--) {
            int key = outline.integer();
            event.addKey(ids[key], offset(key));
        }
        for (int count = outline.integer(); count > 0; count--) {
            int key = outline.integer();
            event.addRange(ids[key], offset(key), offset(key));
        }
    }

    private void replicaLogs(ReplicaLogs logs) {
        logs.replica(outline.integer());
        for (int count = outline.integer(); count > 0; count--) {
            int id = records();
            for (int epochs = outline.integer(); epochs > 0; epochs--) {
                logs.addEpoch(outline.number(), outline.number());
            }
            logs.endLog(id, outline.number(), outline.number(), outline.number(), event.records());
        }
    }

    /** Adds the next key's records to the event, and returns that key. */
    private int records() {
        int key = outline.integer();
        PackedColumn column = columns[key];
        for (int count = column == null ? 0 : column.integer(); count > 0; count--) {
            long offset = offset(key);
            long value = value(key, column);
            if (value != Event.LEFT_OUT) {
                event.addRecord(offset, value);
            }
        }
        return ids[key];
    }

    private long offset(int key) {
        PackedColumn column = columns[key];
        if (column == null) {
            return 0;
        }
        column.offset += column.number();
        return column.offset;
    }

    private long value(int key, PackedColumn column) {
        long distance = column.number();
        if (distance != HistoryPacker.TEXT) {
            column.value += distance;
            return whole[key] || everywhere.contains(Long.toString(column.value)) ? column.value : Event.LEFT_OUT;
        }
        String text = column.text();
        boolean integer = column.number() != 0;
        return whole[key] || everywhere.contains(text) ? values.of(text, integer) : Event.LEFT_OUT;
    }

    private static JsonNode tree(String json) {
        try (JsonParser parser = Rows.MAPPER.createParser(json)) {
            parser.nextToken();
            return BoundedTree.read(parser);
        }
    }
}
