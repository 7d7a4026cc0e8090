package io.sunder.histories.history.read;

import static io.sunder.histories.history.LineBuffer.ascii;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * Parses the events that make up nearly all of a history directly from the bytes, several times faster than a JSON
 * parser. It accepts sends, polls and transactions exactly as a recorder writes them: no white space, the usual field
 * order, small integers and short ASCII strings. All other rows, valid or not, are left to {@link EventParser}.
 */
final class PlainRows {
    /** The result for a row that does not have the expected layout. */
    static final int DECLINED = -1;

    /** A number with this many digits always fits in a {@code long}. */
    private static final int MAX_DIGITS = 18;

    private static final int MAX_STRING_BYTES = 1 << 10;

    private static final EventType[] TYPES = EventType.values();
    private static final OperationKind[] KINDS = {OperationKind.SEND, OperationKind.POLL, OperationKind.TXN};

    /** The tokens of an event in JSON or EDN. */
    static final class Notation {
        static final Notation JSON = new Notation("\"%s\":", "\"%s\"", ",", ',', ':', "null");
        /** The layout that Jepsen prints: commas only between the entries of a map, and integers as map keys. */
        static final Notation EDN = new Notation(":%s ", ":%s", ", ", ' ', ' ', "nil");

        private final byte[] index;
        private final byte[] time;
        private final byte[] process;
        private final byte[] type;
        private final byte[] f;
        private final byte[] value;
        private final byte[] producer;
        private final byte[] late;
        private final byte[] clientId;
        private final byte[] none;
        private final byte[] send;
        private final byte[] poll;
        private final byte[][] types;
        private final byte[][] kinds;
        private final byte[] betweenFields;
        private final char betweenElements;
        private final char afterKey;

        private Notation(
                String name, String token, String betweenFields, char betweenElements, char afterKey, String none) {
            this.none = ascii(none);
            index = ascii("{" + name.formatted("index"));
            time = ascii(betweenFields + name.formatted("time"));
            process = ascii(betweenFields + name.formatted("process"));
            type = ascii(betweenFields + name.formatted("type"));
            f = ascii(betweenFields + name.formatted("f"));
            value = ascii(betweenFields + name.formatted("value") + "[");
            producer = ascii(betweenFields + name.formatted("producer"));
            late = ascii(betweenFields + name.formatted("late"));
            clientId = ascii(betweenFields + name.formatted("client-id"));
            send = ascii("[" + token.formatted("send") + betweenElements);
            poll = ascii("[" + token.formatted("poll"));
            types = tokens(token, Arrays.stream(TYPES).map(EventType::json));
            kinds = tokens(token, Arrays.stream(KINDS).map(OperationKind::json));
            this.betweenFields = ascii(betweenFields);
            this.betweenElements = betweenElements;
            this.afterKey = afterKey;
        }

        private static byte[][] tokens(String token, Stream<String> all) {
            return all.map(one -> ascii(token.formatted(one))).toArray(byte[][]::new);
        }
    }

    private final Notation notation;
    private final PartitionIds partitions;
    private final ValueIds values;
    private byte[] bytes = {};
    private int position;
    private long number;
    private String string = "";

    PlainRows(Notation notation, PartitionIds partitions, ValueIds values) {
        this.values = values;
        this.notation = notation;
        this.partitions = partitions;
    }

    /**
     * Parses one row.
     *
     * @param buffer contains rows, followed by a zero byte
     * @param from the start of the row
     * @param event receives the result; undefined if the row is declined
     * @return the end of the row, or {@link #DECLINED}
     */
    int read(byte[] buffer, int from, Event event) {
        bytes = buffer;
        position = from;
        boolean plain =
                head(event) && microOps(event) && accept(']') && producer(event) && clientId(event) && accept('}');
        return plain ? position : DECLINED;
    }

    /**
     * Parses the optional {@code producer} and {@code late}, the only fields that most recorders write after the value
     * of a send.
     */
    private boolean producer(Event event) {
        if (!accept(notation.producer)) {
            return true;
        }
        boolean valid = number();
        event.producer = number;
        if (valid && accept(notation.late)) {
            valid = number();
            event.lateNanos = number;
        }
        return valid;
    }

    /** Parses the optional {@code client-id}, which every send of an imported log has. */
    private boolean clientId(Event event) {
        if (!accept(notation.clientId)) {
            return true;
        }
        boolean valid = string();
        event.clientId = string;
        return valid;
    }

    private boolean head(Event event) {
        if (!accept(notation.index) || !number()) {
            return false;
        }
        event.index = number;
        if (!accept(notation.time) || !number()) {
            return false;
        }
        event.time = number;
        int type =
                accept(notation.type) ? oneOf(notation.types) : DECLINED; // Jepsen writes the type before the process
        if (!accept(notation.process) || !number()) {
            return false;
        }
        event.process = number;
        type = type < 0 && accept(notation.type) ? oneOf(notation.types) : type;
        int kind = type >= 0 && accept(notation.f) ? oneOf(notation.kinds) : DECLINED;
        if (kind < 0 || !accept(notation.value)) {
            return false;
        }
        event.type = TYPES[type];
        event.kind = KINDS[kind];
        event.f = event.kind.json();
        return true;
    }

    private boolean microOps(Event event) {
        do {
            if (!(accept(notation.send) ? send(event) : accept(notation.poll) && poll(event))) {
                return false;
            }
        } while (accept(notation.betweenElements));
        return true;
    }

    private boolean send(Event event) {
        int partition = partition();
        if (partition < 0 || !accept(notation.betweenElements)) {
            return false;
        }
        long offset = Event.UNKNOWN_OFFSET;
        boolean acknowledged = accept('[');
        if (acknowledged) {
            if (!offset() || !accept(notation.betweenElements)) {
                return false;
            }
            offset = number;
        }
        if (!value() || (acknowledged && !accept(']'))) {
            return false;
        }
        event.addSend(partition, offset, number);
        return accept(']');
    }

    private boolean poll(Event event) {
        event.polls = true;
        if (accept(']')) {
            event.hasPollResults = false;
            return true;
        }
        if (!accept(notation.betweenElements) || !accept('{')) {
            return false;
        }
        boolean more = !accept('}');
        while (more) {
            int partition = notation == Notation.EDN || bytes[position] == '"' ? partition() : DECLINED;
            if (partition < 0 || !accept(notation.afterKey) || !records(event)) {
                return false;
            }
            event.endGroup(partition);
            more = accept(notation.betweenFields);
            if (!more && !accept('}')) {
                return false;
            }
        }
        return accept(']');
    }

    private boolean records(Event event) {
        if (!accept('[')) {
            return false;
        }
        boolean more = !accept(']');
        while (more) {
            if (!accept('[') || !offset() || !accept(notation.betweenElements)) {
                return false;
            }
            long offset = number;
            if (!value() || !accept(']')) {
                return false;
            }
            event.addRecord(offset, number);
            more = accept(notation.betweenElements);
            if (!more && !accept(']')) {
                return false;
            }
        }
        return true;
    }

    /** Parses a partition name. An integer and the string of its digits name the same partition. */
    private int partition() {
        boolean quoted = accept('"');
        int start = position;
        if (!quoted && !number()) {
            return DECLINED;
        }
        int end = quoted ? start : position;
        int hash = 0;
        for (int i = start; i < end; i++) {
            hash = 31 * hash + bytes[i];
        }
        for (byte b = bytes[end]; quoted && b != '"'; b = bytes[++end]) {
            if (b < ' ' || b == '\\') {
                return DECLINED; // the terminating zero, an escape, a control character or a non-ASCII byte
            }
            hash = 31 * hash + b;
        }
        position = quoted ? end + 1 : end;
        return partitions.id(bytes, start, end - start, hash);
    }

    private boolean offset() {
        number = Event.UNKNOWN_OFFSET;
        return (bytes[position] == 'n' && accept(notation.none)) || number();
    }

    /** Parses the value of a record into its id. */
    private boolean value() {
        if (bytes[position] != '"') {
            return number();
        }
        boolean valid = string();
        number = valid ? values.ofString(string) : 0;
        return valid;
    }

    private boolean string() {
        if (!accept('"')) {
            return false;
        }
        int start = position;
        for (; bytes[position] != '"'; position++) {
            if (bytes[position] < ' ' || bytes[position] == '\\' || position - start > MAX_STRING_BYTES) {
                return false;
            }
        }
        string = new String(bytes, start, position++ - start, StandardCharsets.ISO_8859_1);
        return true;
    }

    private boolean number() {
        int start = position;
        long sum = 0;
        int i = position;
        for (int digit = bytes[i] - '0'; digit >= 0 && digit <= 9; digit = bytes[++i] - '0') {
            sum = 10 * sum + digit;
        }
        position = i;
        number = sum;
        int digits = i - start;
        return digits > 0 && digits <= MAX_DIGITS && (digits == 1 || bytes[start] != '0');
    }

    private int oneOf(byte[][] tokens) {
        for (int i = 0; i < tokens.length; i++) {
            if (accept(tokens[i])) {
                return i;
            }
        }
        return DECLINED;
    }

    private boolean accept(char character) {
        boolean same = bytes[position] == character;
        position += same ? 1 : 0;
        return same;
    }

    private boolean accept(byte[] token) {
        byte[] row = bytes;
        int start = position;
        for (int i = 0; i < token.length; i++) {
            if (row[start + i] != token[i]) {
                return false; // at the terminating zero at the latest
            }
        }
        position = start + token.length;
        return true;
    }
}
