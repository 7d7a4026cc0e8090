package io.sunder.histories.convert;

import static io.sunder.histories.convert.merge.RowWriter.quote;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An operation with records, as the columns of a history in CSV have it. The column {@code details} has the fields in
 * which its events differ from those that the other columns imply.
 *
 * @param completeIndex {@link #NONE} if the operation never completed
 * @param lines its records, in the order of the file
 */
record CsvOperation(
        long process,
        String f,
        String outcome,
        long invokeIndex,
        long completeIndex,
        long invokeNanos,
        long completeNanos,
        List<Line> lines) {
    /** The names of the columns. A file may lack the last one. */
    static final String COLUMNS =
            "operation,key,offset,value,outcome,process,f,invoke-index,complete-index,invoke-ns,complete-ns,details";

    /** Stands for an empty cell in a column of numbers. */
    static final long NONE = -1;

    private static final int MAX_INTEGER_DIGITS = 18;

    /** A record that was read or sent. Its offset may be {@link #NONE}. */
    record Line(boolean read, String partition, long offset, String value) {}

    /** Returns the invocation that the columns imply, as JSON. */
    String invocation() {
        StringBuilder json = start(invokeIndex, invokeNanos, "invoke");
        boolean polls = false;
        for (Line line : lines) {
            polls |= line.read;
            if (!line.read) {
                value(send(json, line), line.value).append(']');
            }
        }
        return (polls ? element(json).append("[\"poll\"]") : json).append("]}").toString();
    }

    /** Returns the completion that the columns imply, as JSON. */
    String completion() {
        StringBuilder json = start(completeIndex, completeNanos, outcome);
        Map<String, StringBuilder> polled = new LinkedHashMap<>();
        for (Line line : lines) {
            if (line.read) {
                record(element(polled.computeIfAbsent(line.partition, name -> new StringBuilder("["))), line);
            } else if (outcome.equals("ok") || line.offset != NONE) {
                record(send(json, line), line).append(']');
            } else {
                value(send(json, line), line.value).append(']');
            }
        }
        if (!polled.isEmpty()) {
            element(json).append("[\"poll\",{");
            polled.forEach((name, records) ->
                    quote(element(json), name).append(':').append(records).append(']'));
            json.append("}]");
        }
        return json.append("]}").toString();
    }

    /** Returns whether offsets go back in a partition. That is an anomaly, unless someone has sorted the lines. */
    boolean goesBack() {
        Map<String, Line> last = new HashMap<>();
        for (int i = 0; lines.size() > 1 && i < lines.size(); i++) {
            Line line = lines.get(i);
            Line previous = line.offset == NONE ? null : last.put(line.partition, line);
            if (previous != null && previous.read == line.read && previous.offset > line.offset) {
                return true;
            }
        }
        return false;
    }

    private StringBuilder start(long index, long nanos, String type) {
        StringBuilder json = new StringBuilder(128).append("{\"index\":").append(index);
        json.append(",\"time\":").append(nanos).append(",\"process\":").append(process);
        quote(json.append(",\"type\":"), type);
        return quote(json.append(",\"f\":"), f).append(",\"value\":[");
    }

    /** Starts an element of an array or an object. */
    private static StringBuilder element(StringBuilder json) {
        char last = json.charAt(json.length() - 1);
        return last == '[' || last == '{' ? json : json.append(',');
    }

    private static StringBuilder send(StringBuilder json, Line line) {
        return quote(element(json).append("[\"send\","), line.partition).append(',');
    }

    private static StringBuilder record(StringBuilder json, Line line) {
        if (line.offset == NONE) {
            json.append("[null,");
        } else {
            json.append('[').append(line.offset).append(',');
        }
        return value(json, line.value).append(']');
    }

    private static StringBuilder value(StringBuilder json, String value) {
        String digits = value.startsWith("-") ? value.substring(1) : value;
        boolean integer = digits.length() <= MAX_INTEGER_DIGITS
                && LoggedTimes.isDigits(digits)
                && (digits.charAt(0) != '0' || value.equals("0"));
        return integer ? json.append(value) : quote(json, value);
    }
}
