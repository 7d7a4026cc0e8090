package io.sunder.histories.convert;

import static io.sunder.histories.convert.CsvOperation.NONE;

import io.sunder.histories.convert.CsvOperation.Line;
import io.sunder.histories.convert.merge.RowWriter;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.Rows;
import io.sunder.histories.history.write.CsvTable;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a history as CSV, with one line per record that was sent or read, in order of completion. Sends that never
 * completed come last, as {@code info}. Everything else is in the column {@code details}, so that {@link CsvImport} can
 * restore the history: the first line of an operation has the fields in which its events differ from what its lines
 * imply, and the header and each event without records have a line of their own. So a text that {@link CsvTable#cell}
 * has changed is in the details too.
 */
final class CsvExport implements Rows.Handler {
    private static final int COLUMNS_OF_RECORDS = 10;

    private final CsvTable out;
    private final StringWriter text = new StringWriter();
    private final RowWriter asText = new RowWriter(text);
    private final EventLines events = new EventLines();
    private final Map<Long, String> invocations = new HashMap<>();
    private long lastIndex = -1;

    /** Why an event of another tool has no usable index. Its line would have no place in an import. */
    private Optional<String> unplaced = Optional.empty();

    private CsvExport(CsvTable out) {
        this.out = out;
    }

    /** Exports a history, and returns the evidence that it is truncated, if any. */
    static Optional<String> export(HistorySource source, Writer out) throws IOException {
        CsvExport export = new CsvExport(new CsvTable(out, CsvOperation.COLUMNS));
        Optional<String> truncation = Rows.forEach(source, export);
        export.unplaced
                .map(why -> EventJson.row(MissingEvidence.of("an event", why), export.lastIndex + 1))
                .ifPresent(note -> export.writeDetails("event", RowWriter.json(note)));
        export.events.operations.open().stream()
                .sorted(Comparator.comparingLong(OpenOperation::invokeIndex))
                .forEach(operation -> export.write(operation, new Event(), ""));
        export.out.end();
        return truncation;
    }

    @Override
    public void row(JsonParser row, boolean first) {
        text.getBuffer().setLength(0);
        asText.row(row);
        String json = text.getBuffer().substring(0, text.getBuffer().length() - 1);
        if (first && EventLines.tree(json).has("format")) {
            events.header(EventLines.tree(json));
            writeDetails("header", json);
            return;
        }
        Event event = events.parse(json);
        OpenOperation operation = events.operations.accept(event);
        if (event.index() <= lastIndex) {
            unplaced = event.error();
            return;
        }
        lastIndex = event.index();
        if (operation == null) {
            writeDetails("event", json);
        } else if (event.type() == EventType.INVOKE) {
            operation.noteSends(event);
            invocations.put(event.process(), json);
        } else {
            write(operation, event, json);
        }
    }

    private void writeDetails(String operation, String json) {
        out.verbatim(operation);
        for (int i = 0; i < COLUMNS_OF_RECORDS; i++) {
            out.verbatim("");
        }
        out.verbatim(json).endRow();
    }

    /** Writes an operation. If it never completed, the event is a blank one and {@code completion} is empty. */
    private void write(OpenOperation open, Event event, String completion) {
        String invocation = Objects.requireNonNull(invocations.remove(open.process()));
        boolean completed = !completion.isEmpty();
        List<Line> lines = lines(open, event);
        if (lines.isEmpty()) {
            writeDetails("event", invocation);
            if (completed) {
                writeDetails("event", completion);
            }
            return;
        }
        CsvOperation operation = new CsvOperation(
                open.process(),
                open.f(),
                event.type().json(),
                open.invokeIndex(),
                completed ? event.index() : NONE,
                open.invokeTime(),
                completed ? event.time() : NONE,
                lines);
        StringJoiner details = new StringJoiner(",", "{", "}").setEmptyValue("");
        difference(invocation, operation.invocation()).ifPresent(fields -> details.add("\"invoke\":" + fields));
        if (completed) {
            // Sorting the lines must not hide an anomaly in their order.
            difference(completion, operation.goesBack() ? "{ }" : operation.completion())
                    .ifPresent(fields -> details.add("\"complete\":" + fields));
        }
        for (int i = 0; i < lines.size(); i++) {
            write(operation, lines.get(i), i == 0 ? details.toString() : "");
        }
    }

    private void write(CsvOperation operation, Line line, String details) {
        out.verbatim(line.read() ? "read" : "send").verbatim(line.partition()).verbatim(cell(line.offset()));
        out.verbatim(line.value()).verbatim(operation.outcome()).number(operation.process());
        out.verbatim(operation.f()).number(operation.invokeIndex()).verbatim(cell(operation.completeIndex()));
        out.number(operation.invokeNanos()).verbatim(cell(operation.completeNanos()));
        out.verbatim(details).endRow();
    }

    private static String cell(long number) {
        return number == NONE ? "" : Long.toString(number);
    }

    /** Returns the fields of an event that the implied one lacks. Most events only have further fields at their end. */
    private static Optional<String> difference(String actual, String implied) {
        int end = implied.length() - 1;
        if (actual.regionMatches(0, implied, 0, end)) {
            return actual.length() == implied.length()
                    ? Optional.empty()
                    : Optional.of("{" + actual.substring(end + 1));
        }
        ObjectNode fields = EventLines.tree(actual);
        EventLines.tree(implied).forEachEntry((field, content) -> {
            if (!fields.has(field) && !field.equals("time")) {
                fields.putNull(field);
            } else if (RowWriter.json(content).equals(fields.has(field) ? RowWriter.json(fields.get(field)) : "")) {
                fields.remove(field);
            }
        });
        return fields.isEmpty() ? Optional.empty() : Optional.of(RowWriter.json(fields));
    }

    private List<Line> lines(OpenOperation open, Event event) {
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < open.notes(); i++) {
            lines.add(line(false, open.partition(i), open.offsetOfSend(i, event), open.mark(i)));
        }
        for (int group = 0; event.type() == EventType.OK && group < event.groups(); group++) {
            for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
                lines.add(line(true, event.groupPartition(group), event.recordOffset(i), event.recordValue(i)));
            }
        }
        return lines;
    }

    private Line line(boolean read, int partition, long offset, long value) {
        return new Line(
                read,
                CsvTable.cell(events.partitions.name(partition)),
                offset,
                CsvTable.cell(events.values.text(value)));
    }
}
