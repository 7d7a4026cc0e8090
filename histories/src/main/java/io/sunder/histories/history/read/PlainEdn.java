package io.sunder.histories.history.read;

import static io.sunder.histories.history.LineBuffer.ascii;

import java.util.Arrays;

/**
 * Converts the simple rows that make up nearly all of an EDN history to JSON: maps that {@link PlainMap} accepts, with
 * or without a tag. Fields are ordered as by {@link EdnToJson}. All other rows, valid or not, are left to the EDN
 * parser.
 */
final class PlainEdn {
    private static final int DECLINED = -1;
    private static final byte[] OP_TAG = ascii("#" + EdnToJson.OP_TAG);
    private static final byte[][] LEADING_FIELDS = EdnToJson.LEADING_FIELDS.stream()
            .map(name -> ascii('"' + name + "\":"))
            .toArray(byte[][]::new);
    private static final byte[] FORMAT = ascii("\"format\":");

    private final PlainMap map = new PlainMap();
    /** The row as a line of JSON, with its fields reordered. */
    private byte[] row = {};

    private int length;

    /**
     * Converts one row.
     *
     * @param buffer contains rows, followed by a zero byte
     * @param from the start of the row
     * @param count the number of preceding rows; used as the index if the row has none
     * @return the end of the row, or a negative number if the row is declined
     */
    int read(byte[] buffer, int from, long count) {
        boolean plain = map.read(buffer, afterTag(buffer, from));
        return plain && map.size() > 0 && order(count) ? map.end() : DECLINED;
    }

    /** Returns the position after the tag {@code #jepsen.history.Op}, or {@code from} if there is no tag. */
    static int afterTag(byte[] buffer, int from) {
        int i = 0;
        while (i < OP_TAG.length && buffer[from + i] == OP_TAG[i]) {
            i++;
        }
        boolean tagged = i == OP_TAG.length || buffer[from + i] == 0;
        return tagged ? from + i : from;
    }

    /** Returns whether the row was declined because the buffer ended. */
    boolean reachedLimit(int limit) {
        return map.end() >= limit;
    }

    /** Returns the number of newlines within the row. */
    int lineEnds() {
        return map.lineEnds();
    }

    /** Returns the row as a line of JSON, followed by a zero byte. */
    byte[] json() {
        return row;
    }

    /** Returns the length of the line, including the newline. */
    int length() {
        return length;
    }

    /** Reorders the fields. Returns false for a header, which has no index and is left to the parser. */
    private boolean order(long count) {
        if (find(FORMAT) >= 0) {
            return false;
        }
        reorder(count);
        row[length++] = '\n';
        row[length] = 0;
        return true;
    }

    private void reorder(long count) {
        if (row.length < map.json().length) {
            row = new byte[map.json().length + 64]; // leaves room for an added index
        }
        length = 0;
        row[length++] = '{';
        boolean[] written = new boolean[map.size()];
        for (byte[] name : LEADING_FIELDS) {
            int i = find(name);
            if (i >= 0) {
                field(i);
                written[i] = true;
            } else if (Arrays.equals(name, LEADING_FIELDS[0])) {
                copy(name, 0, name.length);
                byte[] index = ascii(count + ",");
                copy(index, 0, index.length);
            }
        }
        for (int i = 0; i < map.size(); i++) {
            if (!written[i]) {
                field(i);
            }
        }
        row[length - 1] = '}';
    }

    private int find(byte[] name) {
        for (int i = 0; i < map.size(); i++) {
            if (isAt(map.name(i), name)) {
                return i;
            }
        }
        return DECLINED;
    }

    /** Returns whether a name occurs at a position. Comparing the first character rejects most names quickly. */
    private boolean isAt(int start, byte[] name) {
        byte[] json = map.json();
        return json[start + 1] == name[1] && Arrays.equals(json, start, start + name.length, name, 0, name.length);
    }

    /** Appends a field of the map to the row, followed by a comma. */
    private void field(int i) {
        int end = i + 1 < map.size() ? map.name(i + 1) : map.length();
        copy(map.json(), map.name(i), end - map.name(i));
        row[length - 1] = ',';
    }

    private void copy(byte[] from, int start, int count) {
        System.arraycopy(from, start, row, length, count);
        length += count;
    }
}
