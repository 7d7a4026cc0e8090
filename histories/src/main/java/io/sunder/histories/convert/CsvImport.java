package io.sunder.histories.convert;

import static io.sunder.histories.convert.merge.ImportedEvents.NODES;

import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.convert.merge.ImportedEvents;
import io.sunder.histories.convert.merge.RowWriter;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.EventParser;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.Rows;
import io.sunder.histories.history.read.ValueIds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Imports the CSV that {@link CsvExport} writes. With the column {@code details}, the history is restored. Without it,
 * only the records are known. The lines may be in any order, so all events are held in memory.
 */
final class CsvImport extends ImportFormat {
    CsvImport() {
        super("csv", "CSV with the columns of 'sunder export'", "sunder export history.jsonl --format csv");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return !firstLines.isEmpty() && firstLines.get(0).replace("\"", "").startsWith(CsvRow.COLUMNS);
    }

    /** Writes the history. Throws {@link HistoryException} if the file is malformed. */
    static ImportResult convert(HistorySource source, ObjectNode contractOverrides, RowWriter out) {
        Table table = new Table();
        long line = 1;
        try {
            HistorySource.Content content = source.content();
            try (Reader in = new BufferedReader(new InputStreamReader(content.bytes(), StandardCharsets.UTF_8))) {
                table.hasDetails = !CsvRow.read(in).orElseThrow().details().isEmpty();
                line++;
                for (Optional<CsvRow> row = CsvRow.read(in); row.isPresent(); row = CsvRow.read(in)) {
                    table.add(row.get());
                    line += row.get().lines();
                }
            }
            line = 0;
            content.truncation().get().ifPresent(reason -> {
                throw new MalformedEventException("is incomplete: " + reason);
            });
            return table.write(source, contractOverrides, out);
        } catch (MalformedEventException e) {
            throw source.error(line, e.getMessage());
        } catch (IOException e) {
            throw source.unreadable(line, e);
        }
    }

    /** The content of one file. */
    private static final class Table {
        private final Map<String, List<CsvRow>> operations = new LinkedHashMap<>();
        private final SortedMap<Long, String> events = new TreeMap<>();
        private Optional<ObjectNode> header = Optional.empty();
        private boolean hasDetails;

        void add(CsvRow row) {
            switch (row.operation()) {
                case CsvRow.HEADER -> header = Optional.of(object(row.details()));
                case CsvRow.EVENT -> put(object(row.details()));
                case CsvRow.SEND, CsvRow.READ -> {
                    // Building the events here reports an invalid number with its line.
                    CsvRow.invocation(List.of(row));
                    if (CsvRow.completion(List.of(row)).isEmpty()
                            && row.operation().equals(CsvRow.READ)) {
                        throw new MalformedEventException("a read must have a complete-index");
                    }
                    operations
                            .computeIfAbsent(row.invokeEvent(), event -> new ArrayList<>(1))
                            .add(row);
                }
                default ->
                    throw new MalformedEventException("operation must be send, read, event or header, found '"
                            + ImportNotes.excerpt(row.operation()) + "'");
            }
        }

        private static ObjectNode object(String details) {
            return JsonLine.of(details)
                    .map(json -> (ObjectNode) json.node())
                    .orElseThrow(() -> new MalformedEventException("details must be a JSON object"));
        }

        private void put(ObjectNode event) {
            long index = new JsonLine(event).number("index");
            if (events.put(index, RowWriter.json(event)) != null) {
                throw new MalformedEventException("two events have the index " + index);
            }
        }

        private void addOperation(List<CsvRow> rows) {
            ObjectNode details = NODES.objectNode();
            rows.stream().filter(row -> !row.details().isEmpty()).forEach(row -> details.setAll(object(row.details())));
            put(with(CsvRow.invocation(rows), details.path("invoke")));
            CsvRow.completion(rows).ifPresent(completion -> put(with(completion, details.path("complete"))));
        }

        private static ObjectNode with(ObjectNode event, JsonNode fields) {
            fields.forEachEntry(event::set);
            return event;
        }

        ImportResult write(HistorySource source, ObjectNode contractOverrides, RowWriter out) {
            operations.values().forEach(this::addOperation);
            if (events.isEmpty()) {
                throw new MalformedEventException("contains no record that was sent or read");
            }
            validate();
            if (!hasDetails) {
                return writeRecords(source, contractOverrides, out);
            }
            if (header.isPresent() && !contractOverrides.isEmpty()) {
                throw new MalformedEventException(
                        "the header of the history already specifies a contract; another contract cannot be given");
            }
            out.row(header.orElseGet(() -> ImportedEvents.header("csv", List.of(source), contractOverrides)));
            events.values().forEach(event -> out.write(event + "\n"));
            return new ImportResult(events.size(), List.of());
        }

        private void validate() {
            EventParser parser = new EventParser(Rows.MAPPER, new PartitionIds(), new ValueIds());
            HistoryReader.OpenOperations open = new HistoryReader.OpenOperations();
            Event event = new Event();
            events.forEach((index, json) -> {
                try (JsonParser tokens = Rows.MAPPER.createParser(json)) {
                    tokens.nextToken();
                    parser.parse(tokens, event);
                    open.accept(event);
                } catch (MalformedEventException e) {
                    throw new MalformedEventException("the event with index " + index + ": " + e.getMessage());
                }
            });
        }

        /** Writes a history of records only. Its events are renumbered, because the others are missing on purpose. */
        private ImportResult writeRecords(HistorySource source, ObjectNode contractOverrides, RowWriter out) {
            ImportNotes notes = new ImportNotes();
            notes.missing(MissingEvidence.of(
                    "the contract, assignments, end offsets and faults", "the file has no column details"));
            boolean assignedOnce =
                    contractOverrides.path("assignment").asString("").equals("assign");
            Set<Long> reassigned = assignedOnce ? Set.of() : pollsAfterPossibleAssignment();
            if (!reassigned.isEmpty()) {
                notes.note("a consumer changed its position where the file omits events, which is assumed to be an"
                        + " assignment; if there was none, import with --contract assignment=assign");
            }
            ObjectNode written = ImportedEvents.header("csv", List.of(source), contractOverrides);
            if (operations.values().stream()
                    .flatMap(List::stream)
                    .noneMatch(row -> row.operation().equals(CsvRow.SEND))) {
                written.withObject("expect").put("sends", false);
            }
            out.row(written);
            ImportedEvents renumbered = new ImportedEvents(out);
            events.forEach((index, json) -> {
                ObjectNode event = object(json);
                if (reassigned.contains(index)) {
                    // An assignment that lists no partition leaves all positions unknown.
                    long process = event.path("process").asLong();
                    renumbered.event(process, EventType.INVOKE, "assign", NODES.arrayNode());
                    renumbered.event(process, EventType.OK, "assign", NODES.arrayNode());
                }
                renumbered.copy(event);
            });
            notes.write(renumbered);
            return new ImportResult(renumbered.count(), notes.messages());
        }

        /**
         * Returns the invocations of the polls that went back, or passed a record that was read, and that follow an
         * omitted event. That event may have been an assignment.
         */
        private Set<Long> pollsAfterPossibleAssignment() {
            Set<Long> invocations = new HashSet<>();
            List<CsvRow> reads = operations.values().stream()
                    .flatMap(List::stream)
                    .filter(row ->
                            row.operation().equals(CsvRow.READ) && !row.offset().isEmpty())
                    .sorted(Comparator.comparingLong(row -> Long.parseLong(row.invokeEvent())))
                    .toList();
            Map<String, NavigableSet<Long>> offsets = new HashMap<>();
            reads.forEach(row -> offsets.computeIfAbsent(row.partition(), name -> new TreeSet<>())
                    .add(Long.parseLong(row.offset())));
            Map<List<String>, CsvRow> positions = new HashMap<>();
            for (CsvRow row : reads) {
                CsvRow previous = positions.put(List.of(row.process(), row.partition()), row);
                if (previous != null && !previous.invokeEvent().equals(row.invokeEvent())) {
                    Long nextOffset = Objects.requireNonNull(offsets.get(row.partition()))
                            .higher(Long.parseLong(previous.offset()));
                    long fromEvent = Long.parseLong(previous.invokeEvent());
                    long toEvent = Long.parseLong(row.completeEvent());
                    boolean moved = !Long.valueOf(row.offset()).equals(nextOffset);
                    // The polls of an aborted transaction are omitted as well.
                    if (moved && (!row.f().equals("poll") || omitsEvents(fromEvent, toEvent))) {
                        invocations.add(Long.parseLong(row.invokeEvent()));
                    }
                }
            }
            return invocations;
        }

        private boolean omitsEvents(long fromEvent, long toEvent) {
            return fromEvent < toEvent && events.subMap(fromEvent, toEvent).size() < toEvent - fromEvent;
        }
    }
}
