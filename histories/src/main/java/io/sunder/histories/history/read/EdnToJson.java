package io.sunder.histories.history.read;

import static io.sunder.histories.history.LineBuffer.ascii;

import io.sunder.histories.history.MalformedEventException;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts a map that Clojure has printed to a line of JSON, byte by byte. The printer writes more than EDN allows,
 * such as {@code :50ms} and {@code #object[Foo 0x1f "x"]}, which is why no library reads it.
 *
 * <p>Lists and sets become arrays, a tagged value becomes {@code {"#tag":value}}, and a key becomes its text. Whatever
 * else JSON lacks becomes a string: keywords without their colon, symbols, characters, ratios and regular expressions.
 */
final class EdnToJson {
    static final String OP_TAG = "#jepsen.history.Op";

    private static final int MAX_DEPTH = 200;
    private static final List<String> IGNORED_TAGS = List.of(OP_TAG, "#inst", "#uuid");
    private static final Pattern NUMBER = Pattern.compile("\\+?(-?(?:0|[1-9]\\d*)(?:\\.\\d+)?(?:[eE][+-]?\\d+)?)[NM]?");
    private static final byte[] FORMAT = ascii("\"format\":");

    /** These come first, because {@link EventParser} needs the others before the value. */
    private static final byte[][] LEADING_FIELDS = List.of("index", "time", "process", "type", "f", "value").stream()
            .map(name -> ascii('"' + name + "\":"))
            .toArray(byte[][]::new);

    private byte[] in = {};
    private int position;
    private int limit;
    private byte[] out = new byte[1 << 10];
    private int length;

    /** The start of each field of the row in {@link #out}. */
    private final IntArrayList fields = new IntArrayList();

    /**
     * Converts the map that starts at {@code from} and must end by {@code to}.
     *
     * @param count the number of preceding rows; used as the index if the row has none, as in old histories
     * @throws MalformedEventException if there is no such map
     */
    void row(byte[] buffer, int from, int to, long count) {
        in = buffer;
        position = from;
        limit = to;
        length = 0;
        fields.clear();
        if ((next(0) == '#' && !token().equals(OP_TAG)) || peek() != '{') {
            position = from;
            throw new MalformedEventException("expected a map, found '" + (char) (in[from] & 0xFF) + "'");
        }
        map(1);
        reorder(count);
    }

    /** Returns the position after the map, or at which the conversion failed. */
    int end() {
        return position;
    }

    /** Returns the line of JSON, followed by a zero byte. */
    byte[] json() {
        return out;
    }

    /** Returns the length of the line, including the newline. */
    int length() {
        return length;
    }

    /** Makes the line a row that has only a text. */
    void textRow(String name, String text) {
        length = 0;
        put("{\"" + name + "\":");
        quote(text);
        put("}\n");
        out[length] = 0;
    }

    /** Appends the fields in their new order, and moves that copy to the start. */
    private void reorder(long count) {
        int copy = length;
        boolean[] written = new boolean[fields.size()];
        fields.add(copy);
        put('{');
        for (byte[] name : LEADING_FIELDS) {
            int field = find(name);
            if (field >= 0) {
                copyField(field);
                written[field] = true;
            } else if (length == copy + 1 && find(FORMAT) < 0) {
                put("\"index\":" + count + ",");
            }
        }
        for (int field = 0; field < written.length; field++) {
            if (!written[field]) {
                copyField(field);
            }
        }
        close('}');
        put('\n');
        length -= copy;
        System.arraycopy(out, copy, out, 0, length);
        out[length] = 0;
    }

    private int find(byte[] name) {
        for (int field = 0; field < fields.size() - 1; field++) {
            int start = fields.getInt(field);
            int end = Math.min(start + name.length, length);
            if (out[start + 1] == name[1] && Arrays.equals(out, start, end, name, 0, name.length)) {
                return field;
            }
        }
        return -1;
    }

    private void copyField(int field) {
        put(out, fields.getInt(field), fields.getInt(field + 1) - 1);
        put(',');
    }

    private void value(int depth) {
        switch (next(depth)) {
            case '{' -> map(depth + 1);
            case '[' -> list(']', depth + 1);
            case '(' -> list(')', depth + 1);
            case '}', ']', ')' -> throw invalid("expected a value, found '" + (char) in[position] + "'");
            case '"' -> string(false);
            case '#' -> dispatch(depth + 1);
            default -> atom();
        }
    }

    private void map(int depth) {
        position++;
        put('{');
        while (next(depth) != '}') {
            int key = length;
            if (depth == 1) {
                fields.add(key);
            }
            value(depth);
            if (out[key] != '"') {
                String text = new String(out, key, length - key, StandardCharsets.US_ASCII);
                length = key;
                quote(text);
            }
            put(':');
            value(depth);
            put(',');
        }
        position++;
        close('}');
    }

    private void list(char closing, int depth) {
        position++;
        put('[');
        while (next(depth) != closing) {
            value(depth);
            put(',');
        }
        position++;
        close(']');
    }

    /** Converts a value that starts with {@code #}. */
    private void dispatch(int depth) {
        int start = position;
        String tag = token();
        byte following = position < limit ? in[position] : 0;
        if (tag.equals("#") && following == '{') {
            list('}', depth);
        } else if (tag.equals("#") && following == '"') {
            string(true);
        } else if (tag.startsWith("#<")) { // how objects were printed before Clojure 1.7, and some still are
            position = start + 1;
            for (int open = 0; open > 0 || position == start + 1; position++) {
                open += current() == '<' ? 1 : current() == '>' ? -1 : 0;
            }
            quote(text(start, position));
        } else if (tag.equals("#") || tag.startsWith("##") || tag.startsWith("#'")) {
            quote(tag);
        } else if (IGNORED_TAGS.contains(tag)) {
            value(depth);
        } else {
            put('{');
            quote(tag);
            put(':');
            value(depth);
            put('}');
        }
    }

    /** Clojure's escapes are those of JSON. In a regular expression, a backslash stands for itself. */
    private void string(boolean isRegex) {
        int start = ++position;
        while (current() != '"') {
            boolean escapes = in[position++] == '\\';
            if (escapes && !isRegex && "tnrfbu\"\\".indexOf(current()) < 0) {
                throw invalid("a string has an unknown escape");
            }
            position += escapes ? 1 : 0;
        }
        quote(start, position++, !isRegex);
    }

    private void atom() {
        int start = position;
        byte first = in[start];
        position += first == '\\' ? 1 : 0; // a character may be a delimiter
        boolean digits = skipToken();
        if (first == ':' || first == '\\') {
            quote(start + 1, position, false);
        } else if (digits && (first != '0' || position == start + 1)) {
            put(in, start, position);
        } else {
            String text = text(start, position);
            switch (text) {
                case "nil" -> put("null");
                case "true", "false" -> put(text);
                default -> {
                    Matcher number = NUMBER.matcher(text);
                    if (number.matches()) {
                        put(number.group(1));
                    } else {
                        quote(text);
                    }
                }
            }
        }
    }

    private String token() {
        int start = position;
        skipToken();
        return text(start, position);
    }

    /** Skips at least one byte, up to a delimiter. Returns whether all were digits. */
    private boolean skipToken() {
        boolean digits = true;
        do {
            byte next = current();
            digits &= next >= '0' && next <= '9';
            position++;
        } while (!endsToken(current()));
        return digits;
    }

    private static boolean endsToken(byte next) {
        return switch (next) {
            case ' ', ',', '\n', '\r', '\t', '\f', '(', ')', '[', ']', '{', '}', '"', ';' -> true;
            default -> false;
        };
    }

    /** Returns the first byte of the next value or closing bracket, after any metadata and discarded values. */
    private byte next(int depth) {
        if (depth > MAX_DEPTH) {
            throw new MalformedEventException("the value is nested deeper than " + MAX_DEPTH + " levels");
        }
        while (peek() == '^' || (in[position] == '#' && in[position + 1] == '_')) {
            position += in[position] == '^' ? 1 : 2;
            int kept = length;
            value(depth + 1);
            length = kept;
        }
        return in[position];
    }

    private byte peek() {
        position = afterBlanks(in, position, limit);
        return current();
    }

    /** Returns the first position that is not in white space, a comma or a comment. */
    static int afterBlanks(byte[] buffer, int from, int to) {
        int at = from;
        for (boolean comment = false; at < to; at++) {
            byte next = buffer[at];
            comment = next != '\n' && (comment || next == ';');
            if (!comment && next != ' ' && next != ',' && (next < '\t' || next > '\r')) {
                break;
            }
        }
        return at;
    }

    private byte current() {
        if (position >= limit) {
            throw invalid("the map does not end");
        }
        return in[position];
    }

    private String text(int from, int to) {
        String text = Utf8Text.decode(in, from, to);
        if (Utf8Text.hasInvalidBytes(text)) {
            throw new MalformedEventException("is not valid UTF-8");
        }
        return text;
    }

    private static MalformedEventException invalid(String reason) {
        return new MalformedEventException("is not valid EDN: " + reason);
    }

    private void quote(int from, int to, boolean isEscaped) {
        int at = from;
        while (at < to && in[at] >= ' ' && in[at] != '\\' && in[at] != '"') {
            at++;
        }
        if (at < to) {
            quote(text(from, to), isEscaped);
        } else {
            put('"');
            put(in, from, to);
            put('"');
        }
    }

    private void quote(String text) {
        quote(text, false);
    }

    private void quote(String text, boolean isEscaped) {
        put('"');
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ' || next > '~' || (!isEscaped && (next == '"' || next == '\\'))) {
                put("\\u" + HexFormat.of().toHexDigits(next));
            } else {
                put(next);
            }
        }
        put('"');
    }

    /** Closes an object or an array, in place of its last comma. */
    private void close(char bracket) {
        length -= out[length - 1] == ',' ? 1 : 0;
        put(bracket);
    }

    private void put(String ascii) {
        for (int i = 0; i < ascii.length(); i++) {
            put(ascii.charAt(i));
        }
    }

    private void put(char ascii) {
        reserve(1);
        out[length++] = (byte) ascii;
    }

    private void put(byte[] bytes, int from, int to) {
        reserve(to - from);
        System.arraycopy(bytes, from, out, length, to - from);
        length += to - from;
    }

    private void reserve(int count) {
        if (length + count >= out.length) {
            out = Arrays.copyOf(out, 2 * (length + count));
        }
    }
}
