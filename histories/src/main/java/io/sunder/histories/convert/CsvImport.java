package io.sunder.histories.convert;

import static io.sunder.histories.convert.merge.ImportedEvents.NODES;

import io.sunder.histories.convert.CsvOperation.Line;
import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.convert.merge.ImportedEvents;
import io.sunder.histories.convert.merge.RowWriter;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.HistorySource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Imports the CSV that {@link CsvExport} writes. With the column {@code details}, the history is restored. Without it,
 * only the records are known.
 */
final class CsvImport extends ImportFormat {
    CsvImport() {
        super("csv", "CSV with the columns of 'sunder export'", "sunder export history.jsonl --format csv");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return !firstLines.isEmpty()
                && !firstLines.get(0).startsWith("{")
                && CsvFile.COLUMN_NAMES.matcher(firstLines.get(0)).matches();
    }

    /** Writes the history. Throws {@link HistoryException} if the file is malformed. */
    static ImportResult convert(HistorySource source, ObjectNode contractOverrides, RowWriter out) {
        CsvFile file = new CsvFile(source);
        long[] indexes = file.indexes();
        if (indexes.length == 0) {
            throw source.error(0, "contains no record that was sent or read");
        } else if (file.header().isPresent() && !contractOverrides.isEmpty()) {
            throw source.error(
                    0, "the header of the history already specifies a contract; another contract cannot be given");
        }
        ObjectNode header =
                file.header().orElseGet(() -> ImportedEvents.header("csv", List.of(source), contractOverrides));
        if (!file.hasDetails()) {
            forEachEvent(source, file, indexes, json -> {});
            return writeRecords(file, indexes, header, contractOverrides, out);
        }
        out.row(header);
        forEachEvent(source, file, indexes, json -> out.write(json + "\n"));
        return new ImportResult(indexes.length, List.of());
    }

    /** Validates each event, and passes it on. */
    private static void forEachEvent(HistorySource source, CsvFile file, long[] indexes, Consumer<String> next) {
        EventLines parser = new EventLines();
        file.header().ifPresent(parser::header);
        for (long index : indexes) {
            try {
                String json = file.event(index);
                parser.operations.accept(parser.parse(json));
                next.accept(json);
            } catch (MalformedEventException e) {
                throw source.error(0, "the event with index " + index + ": " + e.getMessage());
            }
        }
    }

    /** Writes a history of records only. Its events are renumbered, because the others are missing on purpose. */
    private static ImportResult writeRecords(
            CsvFile file, long[] indexes, ObjectNode header, ObjectNode contractOverrides, RowWriter out) {
        ImportNotes notes = new ImportNotes();
        notes.missing(MissingEvidence.of(
                "the contract, assignments, end offsets and faults", "the file has no column details"));
        List<CsvOperation> operations = LongStream.of(indexes)
                .mapToObj(file::invokedBy)
                .flatMap(Optional::stream)
                .toList();
        boolean assignedOnce = contractOverrides.path("assignment").asString("").equals("assign");
        Set<Long> reassigned = assignedOnce ? Set.of() : pollsAfterPossibleAssignment(operations, indexes);
        if (!reassigned.isEmpty()) {
            notes.note("a consumer changed its position where the file omits events, which is assumed to be an"
                    + " assignment; if there was none, import with --contract assignment=assign");
        }
        if (operations.stream().flatMap(operation -> operation.lines().stream()).allMatch(Line::read)) {
            header.withObject("expect").put("sends", false);
        }
        out.row(header);
        ImportedEvents renumbered = new ImportedEvents(out);
        for (long index : indexes) {
            ObjectNode event = EventLines.tree(file.event(index));
            if (reassigned.contains(index)) {
                // An assignment that lists no partition leaves all positions unknown.
                long process = event.path("process").asLong();
                renumbered.event(process, EventType.INVOKE, "assign", NODES.arrayNode());
                renumbered.event(process, EventType.OK, "assign", NODES.arrayNode());
            }
            renumbered.copy(event);
        }
        notes.write(renumbered);
        return new ImportResult(renumbered.count(), notes.messages());
    }

    /**
     * Returns the invocations of the polls that went back, or passed a record that was read, and that follow an omitted
     * event. That event may have been an assignment.
     */
    private static Set<Long> pollsAfterPossibleAssignment(List<CsvOperation> operations, long[] indexes) {
        record Read(CsvOperation poll, String partition, long offset) {}
        List<Read> reads = operations.stream()
                .flatMap(poll -> poll.lines().stream()
                        .filter(line -> line.read() && line.offset() != CsvOperation.NONE)
                        .map(line -> new Read(poll, line.partition(), line.offset())))
                .toList();
        Map<String, NavigableSet<Long>> offsets = new HashMap<>();
        reads.forEach(read ->
                offsets.computeIfAbsent(read.partition, name -> new TreeSet<>()).add(read.offset));
        Set<Long> invocations = new HashSet<>();
        Map<List<Object>, Read> positions = new HashMap<>();
        for (Read read : reads) {
            Read previous = positions.put(List.of(read.poll.process(), read.partition), read);
            if (previous != null && previous.poll.invokeIndex() != read.poll.invokeIndex()) {
                Long nextOffset =
                        Objects.requireNonNull(offsets.get(read.partition)).higher(previous.offset);
                long fromEvent = previous.poll.invokeIndex();
                long toEvent = read.poll.completeIndex();
                boolean omitsEvents = Arrays.binarySearch(indexes, toEvent) - Arrays.binarySearch(indexes, fromEvent)
                        < toEvent - fromEvent;
                boolean moved = nextOffset == null || nextOffset != read.offset;
                // The polls of an aborted transaction are omitted as well.
                if (moved && (!read.poll.f().equals("poll") || omitsEvents)) {
                    invocations.add(read.poll.invokeIndex());
                }
            }
        }
        return invocations;
    }
}
