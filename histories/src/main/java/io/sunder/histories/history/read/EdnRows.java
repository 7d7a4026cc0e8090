package io.sunder.histories.history.read;

import static io.sunder.histories.history.LineBuffer.ascii;

import io.sunder.histories.history.MalformedEventException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads an EDN history one map at a time. The maps are either consecutive or enclosed in one vector or list, and may be
 * tagged ({@code #jepsen.history.Op{...}}). A damaged map after the first one becomes a row that has only the field
 * {@value #MALFORMED}, and reading continues at the next line that starts a map.
 */
final class EdnRows implements Closeable {
    /** The field that says why a row could not be read. */
    static final String MALFORMED = "sunder-malformed";

    /** The maximum length of a map: a poll of about 50,000 records. */
    private static final int MAX_ROW_BYTES = 1 << 20;

    private static final byte[] OP_TAG = ascii(EdnToJson.OP_TAG);

    private final InputStream in;
    private final EdnToJson converter = new EdnToJson();

    /** The input up to {@link #limit}, and a zero byte. It has the whole next row, unless that is too long. */
    private byte[] buffer = new byte[1 << 14];

    private int position;
    private int limit;
    private boolean ended;
    private int closingBracket;
    private boolean consumed;
    private long rows;
    private long line = 1;
    private long lineOfPosition = 1;
    private Optional<String> truncation = Optional.empty();

    EdnRows(InputStream in) {
        this.in = in;
    }

    /** Returns the line at which the current row starts, counted from 1. */
    long line() {
        return line;
    }

    /** Returns the evidence that the file is truncated, if any. Call this after the last row. */
    Optional<String> truncation() {
        return truncation;
    }

    /** A fast path that parses an EDN row directly from its bytes. */
    interface EdnFastPath {
        /**
         * Tries to parse a row that occupies one line.
         *
         * @param buffer contains rows, followed by a zero byte
         * @param from the start of the row, after its tag if it has one
         * @return the end of the row, or a negative number if the row must be converted to JSON
         */
        int tryParse(byte[] buffer, int from);
    }

    /** Returns whether the fast path parsed the current row, in which case {@link #json} is not valid. */
    boolean wasConsumed() {
        return consumed;
    }

    /** Returns the current row as a line of JSON, followed by a zero byte. Valid until the next row is read. */
    byte[] json() {
        return converter.json();
    }

    /** Returns the length of the JSON line in bytes, including the newline. */
    int length() {
        return converter.length();
    }

    /**
     * Reads the next row.
     *
     * @param fastPath is tried first
     * @return false at the end of the history
     * @throws MalformedEventException if the first value is not a valid row, or a row exceeds a limit
     * @throws IOException if reading fails
     */
    boolean next(EdnFastPath fastPath) throws IOException {
        boolean more = skipBlanks();
        if (more && rows == 0 && (buffer[position] == '[' || buffer[position] == '(')) {
            closingBracket = buffer[position++] == '[' ? ']' : ')';
            more = skipBlanks();
        }
        line = lineOfPosition;
        if (!more || (closingBracket != 0 && buffer[position] == closingBracket)) {
            end(more);
            return false;
        }
        int afterTag = Math.min(position + OP_TAG.length, limit);
        boolean tagged = buffer[position] == '#' && Arrays.equals(buffer, position, afterTag, OP_TAG, 0, OP_TAG.length);
        int end = fastPath.tryParse(buffer, tagged ? afterTag : position);
        consumed = end >= 0 && end - position <= MAX_ROW_BYTES;
        position = consumed ? end : position;
        more = consumed || convert();
        rows++;
        return more;
    }

    private void end(boolean atBracket) throws IOException {
        if (atBracket) {
            position++;
            if (skipBlanks()) {
                line = lineOfPosition;
                throw new MalformedEventException("unexpected content after the end of the history");
            }
        } else if (closingBracket != 0) {
            truncation = Optional.of("the closing bracket of the history is missing");
        }
    }

    private boolean convert() {
        int to = Math.min(limit, position + MAX_ROW_BYTES);
        try {
            converter.row(buffer, position, to, rows);
            moveTo(converter.end());
            return true;
        } catch (MalformedEventException e) {
            int next = startOfNextMap(to);
            boolean open = converter.end() >= to;
            if (open && next == limit && ended) {
                truncation =
                        Optional.of("the map that starts in line " + line + ", the last, is truncated and was ignored");
                return false;
            } else if (rows == 0 || (next == to && (to < limit || !ended))) {
                throw new MalformedEventException(open && to < limit ? "is longer than 1 MiB" : e.getMessage());
            }
            converter.textRow(MALFORMED, e.getMessage());
            moveTo(next);
            return true;
        }
    }

    /** The maps of a vector are indented by one space, and nested ones by more. */
    private int startOfNextMap(int to) {
        int at = position + 1;
        while (at < to && (buffer[at - 1] != '\n' || !startsMap(buffer[at] == ' ' ? at + 1 : at))) {
            at++;
        }
        return at;
    }

    private boolean startsMap(int at) {
        return buffer[at] == '{' || buffer[at] == '#';
    }

    private void moveTo(int end) {
        for (; position < end; position++) {
            lineOfPosition += buffer[position] == '\n' ? 1 : 0;
        }
    }

    /** Moves to the next value. Returns false at the end of the input. */
    private boolean skipBlanks() throws IOException {
        int start;
        do {
            if (!ended && limit - position <= MAX_ROW_BYTES) {
                limit -= position;
                System.arraycopy(buffer, position, buffer, 0, limit);
                position = 0;
                limit += in.readNBytes(buffer, limit, buffer.length - 1 - limit);
                if (limit == buffer.length - 1
                        && limit < 2 * MAX_ROW_BYTES) { // only a small file keeps the first buffer
                    buffer = Arrays.copyOf(buffer, 2 * MAX_ROW_BYTES + 1);
                    limit += in.readNBytes(buffer, limit, buffer.length - 1 - limit);
                }
                ended = limit < buffer.length - 1;
                buffer[limit] = 0;
            }
            start = position;
            moveTo(EdnToJson.afterBlanks(buffer, position, limit));
        } while (position > start && !ended && limit - position <= MAX_ROW_BYTES);
        return position < limit;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
