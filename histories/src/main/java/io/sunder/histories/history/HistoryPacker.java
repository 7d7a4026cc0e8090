package io.sunder.histories.history;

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
 * Parses a history, or a piece of one, and packs it so that {@link PackedHistory} can replay it for some keys, much faster than it
 * was parsed. Pieces know nothing of each other, so they can be packed side by side.
 *
 * <p>The bytes are blocks. Each has an outline, which tells of every event who did what to which key and when, and a column for each
 * key with its offsets and values. They last for one check, and are no format to keep.
 */
@SuppressWarnings("EnumOrdinal") // the build that wrote them reads them
public final class HistoryPacker implements Rows.Handler {
    static final int POLLS = 1;
    static final int POLLS_TOLD = 2;
    static final int TO_BEGINNING = 4;
    static final int MORE_OF_SENDS = 8;
    static final int RARE_FIELDS = 16;
    static final int FLAG_BITS = 5;

    /** Stands for a text where else a value's distance does. A value that does have this distance is packed as a text. */
    static final long TEXT = -64;

    static final int END = -1;

    private static final int BLOCK_BYTES = 1 << 21;

    /**
     * A packed piece of a history.
     *
     * @param where names its source in messages
     * @param packed names its bytes
     * @param header its header as JSON, if it has one
     * @param firstIndex with {@code lastIndex}: of its events; -1 if there are none
     * @param keys in the order in which they came up
     * @param cutOff why it is known to end before its time
     */
    public record PackedPiece(
            String where,
            String packed,
            Optional<String> header,
            long firstIndex,
            long lastIndex,
            List<KeyLoad> keys,
            Optional<String> cutOff) {}

    /**
     * How much a history has of a key.
     *
     * @param sent records
     * @param read records, each as often as it was read from a leader or a replica
     * @param longestText characters of the longest value that is no integer
     * @param inTransactions whether a transaction may have sent or read any
     */
    public record KeyLoad(String key, long sent, long read, int longestText, boolean inTransactions) {
        /** The sum over two pieces. */
        public KeyLoad and(KeyLoad more) {
            return new KeyLoad(
                    key,
                    sent + more.sent,
                    read + more.read,
                    Math.max(longestText, more.longestText),
                    inTransactions || more.inTransactions);
        }
    }

    private static final class PackedKey {
        private PackedColumn column = new PackedColumn();
        private long sent;
        private long read;
        private int longestText;
        private boolean inTransactions;
    }

    private final DataOutputStream out;
    private final Keys keys = new Keys();
    private final List<PackedKey> byKey = new ArrayList<>();
    private final Event event = new Event();
    private ValueNumbers values = new ValueNumbers();
    private EventParser parser = EventParser.ofPiece(keys, values);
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
     * @param packed the name by which the stream's bytes are found again
     * @throws HistoryException if the source is missing or unreadable, or a row is no event
     * @throws IOException if the stream can't be written
     */
    public static PackedPiece pack(HistorySource source, String packed, OutputStream out)
            throws IOException, InterruptedException {
        HistoryPacker packer = new HistoryPacker(out);
        try {
            Optional<String> cutOff = Rows.read(source, packer);
            packer.endBlock();
            packer.out.writeInt(END);
            packer.out.flush();
            List<KeyLoad> loads = IntStream.range(0, packer.keys.count())
                    .mapToObj(packer::load)
                    .toList();
            return new PackedPiece(
                    source.where(), packed, packer.header, packer.firstIndex, packer.index, loads, cutOff);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private KeyLoad load(int id) {
        PackedKey key = key(id);
        return new KeyLoad(keys.name(id), key.sent, key.read, key.longestText, key.inTransactions);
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
        boolean more = event.tellsMoreOfSends() || event.acks != null;
        boolean rare = (event.kind != OperationKind.SEND && event.kind != OperationKind.POLL)
                || event.error != null
                || event.value.isPresent()
                || event.commitInvoked != Event.UNKNOWN_COMMIT
                || !event.groupName.isEmpty()
                || event.keys() + event.ranges() > 0;
        outline.put(event.process);
        outline.put(event.kind.ordinal());
        outline.put((event.type.ordinal() << FLAG_BITS)
                | (event.polls ? POLLS : 0)
                | (event.pollsTold ? POLLS_TOLD : 0)
                | (event.seekToBeginning ? TO_BEGINNING : 0)
                | (more ? MORE_OF_SENDS : 0)
                | (rare ? RARE_FIELDS : 0));
        sends(more);
        outline.put(event.groups());
        for (int group = 0; group < event.groups(); group++) {
            records(named(event.groupKey(group)), event.groupStart(group), event.groupEnd(group));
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
            outline.put(event.acks == null ? -1 : event.acks.ordinal());
        }
        for (int i = 0; i < event.sends(); i++) {
            PackedKey key = named(event.sendKey(i));
            key.sent += event.type == EventType.INVOKE ? 1 : 0;
            long offset = event.sendOffset(i);
            key.column.put(offset == Event.UNKNOWN_OFFSET ? 0 : 1);
            if (offset != Event.UNKNOWN_OFFSET) {
                offset(key, offset);
            }
            value(key, event.sendValue(i));
            if (more) {
                key.column.put(event.recordKey(i) == Event.NO_RECORD_KEY ? 0 : 1);
                if (event.recordKey(i) != Event.NO_RECORD_KEY) {
                    value(key, event.recordKey(i));
                }
            }
        }
    }

    private void rareFields() {
        outline.put(event.kind == OperationKind.OTHER ? event.f : "");
        outline.put(event.commitInvoked);
        outline.put(event.groupName);
        for (Optional<String> text : List.of(event.error(), event.value.map(JsonNode::toString))) {
            outline.put(text.isPresent() ? 1 : 0);
            text.ifPresent(outline::put);
        }
        outline.put(event.keys());
        for (int i = 0; i < event.keys(); i++) {
            offset(named(event.key(i)), event.endOffset(i));
        }
        outline.put(event.ranges());
        for (int range = 0; range < event.ranges(); range++) {
            PackedKey key = named(event.rangeKey(range));
            offset(key, event.rangeStart(range));
            offset(key, event.rangeEnd(range));
        }
    }

    private void replicaLogs(ReplicaLogs logs) {
        outline.put(logs.replica());
        outline.put(logs.logs());
        for (int log = 0; log < logs.logs(); log++) {
            records(named(logs.key(log)), logs.recordStart(log), logs.recordEnd(log));
            outline.put(logs.epochEnd(log) - logs.epochFirst(log));
            for (int i = logs.epochFirst(log); i < logs.epochEnd(log); i++) {
                outline.put(logs.epoch(i));
                outline.put(logs.epochStart(i));
            }
            outline.put(logs.start(log));
            outline.put(logs.end(log));
            outline.put(logs.highWatermark(log));
        }
    }

    private void records(PackedKey key, int first, int end) {
        key.read += end - first;
        key.column.put(end - first);
        for (int i = first; i < end; i++) {
            offset(key, event.recordOffset(i));
            value(key, event.recordValue(i));
        }
    }

    private void offset(PackedKey key, long offset) {
        key.column.put(offset - key.column.offset);
        key.column.offset = offset;
        columnBytes += 2; // with its value, about
    }

    private void value(PackedKey key, long value) {
        if (ValueNumbers.isPlain(value) && value - key.column.value != TEXT) {
            key.column.put(value - key.column.value);
            key.column.value = value;
            return;
        }
        String text = values.text(value);
        key.column.put(TEXT);
        key.column.put(text);
        key.column.put(values.isInteger(value) ? 1 : 0);
        key.longestText = Math.max(key.longestText, ValueNumbers.isPlain(value) ? 0 : text.length());
        columnBytes += text.length();
    }

    /** Says in the outline whose column comes next. */
    private PackedKey named(int id) {
        outline.put(id);
        PackedKey key = key(id);
        key.inTransactions |= inTransaction;
        return key;
    }

    private PackedKey key(int id) {
        while (byKey.size() <= id) {
            byKey.add(new PackedKey());
        }
        return byKey.get(id);
    }

    private void endBlock() {
        try {
            out.writeInt(events);
            outline.write(out);
            for (int id = 0; id < byKey.size(); id++) {
                PackedKey key = byKey.get(id);
                if (key.column.size() > 0) {
                    out.writeInt(id);
                    key.column.write(out);
                    key.column = new PackedColumn();
                }
            }
            out.writeInt(END);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        events = 0;
        columnBytes = 0;
        outline = new PackedColumn();
        values = new ValueNumbers(); // else all texts of the history would gather here
        parser = EventParser.ofPiece(keys, values);
    }
}
