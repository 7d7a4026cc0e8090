package io.sunder.histories.history.write;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.StringNode;

/**
 * Streams JSON rows as EDN in the format of Jepsen histories, one map per line. Field names, {@code :type}, {@code :f},
 * named processes and micro-operation names become keywords; numeric keys of polled maps become integers.
 * {@code EdnRows} converts the output back to the same JSON.
 */
public final class EdnWriter {
    private static final Pattern KEYWORD = Pattern.compile("[A-Za-z_][A-Za-z0-9_.*!?-]*");
    private static final Pattern INTEGER = Pattern.compile("0|[1-9][0-9]{0,17}");

    /** How the keys of an object are written. */
    private enum Names {
        KEYWORDS,
        /** Partition names: integers if they are numeric, otherwise strings. */
        PARTITIONS
    }

    private final Writer target;

    /** The current row. A writer's lock and encoder would cost more for each token than all other work. */
    private final StringBuilder out = new StringBuilder();

    private final Matcher keywords = KEYWORD.matcher("");

    public EdnWriter(Writer target) {
        this.target = target;
    }

    /** Writes one row and a newline. The parser moves from the row's START_OBJECT to its END_OBJECT. */
    public void row(JsonParser row) throws IOException {
        Names valueNames = Names.PARTITIONS;
        String separator = "{";
        for (String name = row.nextName(); name != null; name = row.nextName()) {
            out.append(separator);
            separator = ", ";
            name(name, Names.KEYWORDS);
            out.append(' ');
            JsonToken token = row.nextToken();
            boolean keyword = token == JsonToken.VALUE_STRING
                    && (name.equals("type") || name.equals("f") || name.equals("process"));
            if (keyword) {
                valueNames = name.equals("process") ? Names.KEYWORDS : valueNames; // the nemesis or the observer
                keyword(row.getString());
            } else if (name.equals("value") && token == JsonToken.START_ARRAY) {
                array(row, index -> microOperation(row));
            } else {
                value(row, name.equals("value") ? valueNames : Names.KEYWORDS);
            }
        }
        out.append(separator.equals("{") ? "{}\n" : "}\n");
        target.write(out.toString());
        out.setLength(0);
    }

    /** Returns the name of a partition in the form that it has as a key of a poll. */
    public static JsonNode partition(String name) {
        return INTEGER.matcher(name).matches() ? LongNode.valueOf(Long.parseLong(name)) : StringNode.valueOf(name);
    }

    /** Writes an element of an event's value. If it is a micro-operation, its name becomes a keyword. */
    private void microOperation(JsonParser row) {
        if (row.currentToken() != JsonToken.START_ARRAY) {
            value(row, Names.KEYWORDS);
            return;
        }
        array(row, index -> {
            if (index == 0 && row.currentToken() == JsonToken.VALUE_STRING) {
                keyword(row.getString());
            } else {
                value(row, Names.PARTITIONS);
            }
        });
    }

    /** The parser's nesting limit bounds the recursion. */
    private void value(JsonParser row, Names names) {
        switch (row.currentToken()) {
            case START_OBJECT -> object(row, names);
            case START_ARRAY -> array(row, index -> value(row, names));
            case VALUE_STRING -> string(row.getString());
            case VALUE_NUMBER_INT -> integer(row);
            case VALUE_NUMBER_FLOAT -> decimal(row.getDecimalValue());
            case VALUE_NULL -> out.append("nil");
            default -> out.append(row.getString()); // true, false
        }
    }

    private void object(JsonParser row, Names names) {
        String separator = "{";
        for (String name = row.nextName(); name != null; name = row.nextName()) {
            out.append(separator);
            separator = ", ";
            name(name, names);
            out.append(' ');
            row.nextToken();
            value(row, names);
        }
        out.append(separator.equals("{") ? "{}" : "}");
    }

    private void array(JsonParser row, IntConsumer element) {
        out.append('[');
        for (int index = 0; row.nextToken() != JsonToken.END_ARRAY; index++) {
            if (index > 0) {
                out.append(' ');
            }
            element.accept(index);
        }
        out.append(']');
    }

    private void integer(JsonParser row) {
        boolean big = row.getNumberType() == JsonParser.NumberType.BIG_INTEGER;
        out.append(big ? row.getBigIntegerValue() + "N" : Long.toString(row.getLongValue()));
    }

    /** Writes a double if that is exact, because other tools expect doubles, and a BigDecimal otherwise. */
    private void decimal(BigDecimal number) {
        double rounded = number.doubleValue();
        boolean exact = Double.isFinite(rounded)
                && new BigDecimal(Double.toString(rounded)).toString().equals(number.toString());
        out.append(exact ? Double.toString(rounded) : number + "M");
    }

    private void name(String name, Names names) {
        if (names == Names.KEYWORDS) {
            keyword(name);
        } else if (INTEGER.matcher(name).matches()) {
            out.append(name);
        } else {
            string(name);
        }
    }

    private void keyword(String keyword) {
        if (keywords.reset(keyword).matches()) {
            out.append(':');
            out.append(keyword);
        } else {
            string(keyword);
        }
    }

    private void string(String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\');
                out.append(c);
            } else if (c < ' ' || Character.isSurrogate(c) || c == 0x7F) {
                out.append(String.format("\\u%04x", (int) c));
            } else {
                out.append(c);
            }
        }
        out.append('"');
    }
}
