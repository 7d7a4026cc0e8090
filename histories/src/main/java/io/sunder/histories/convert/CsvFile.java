package io.sunder.histories.convert;

import static io.sunder.histories.convert.CsvOperation.NONE;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.sunder.histories.convert.CsvOperation.Line;
import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.convert.merge.RowWriter;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.TextLines;
import io.sunder.histories.history.write.CsvTable;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The content of a history in CSV. Its columns are found by name, and its lines may be in any order, so all are held in
 * memory.
 */
final class CsvFile {
    /** Matches the names of the columns. The group is the separator, which depends on a spreadsheet's locale. */
    static final Pattern COLUMN_NAMES =
            Pattern.compile("(?=.*\\binvoke-index\\b)(?=.*\\bcomplete-index\\b)[^,;\\t]*([,;\\t]).*");

    private static final List<String> COLUMNS = List.of(CsvOperation.COLUMNS.split(",", -1));
    private static final Pattern IMPLIED_FIELD = Pattern.compile("\"(index|time|process|type|f|value)\":");
    private static final int MAX_KNOWN_DETAILS = 10_000;
    private static final int MAX_ROW_LENGTH = 1 << 27;

    private final EventLines parser = new EventLines();
    private final Map<String, Integer> positions = new HashMap<>();

    /** Lets equal cells share one string. */
    private final Map<String, String> names = new HashMap<>();

    /** The events, in pages of consecutive indexes. A map of single events would miss the CPU cache at each access. */
    private final Long2ObjectOpenHashMap<Page> pages = new Long2ObjectOpenHashMap<>();

    /** The first distinct cells of details, parsed. Most sends only name one of a few producers. */
    private final Map<String, Details> knownDetails = new HashMap<>();

    private Optional<ObjectNode> header = Optional.empty();
    private List<String> row = List.of();
    private long lastCompletion;
    private boolean sorted;

    /** The fields of an operation's two events, each as a JSON object or an empty string. */
    private record Details(String invoke, String complete) {
        static Details of(String cell) {
            ObjectNode both = EventLines.tree(cell);
            return new Details(fields(both.path("invoke")), fields(both.path("complete")));
        }

        private static String fields(JsonNode fields) {
            return fields.isObject() && !fields.isEmpty() ? RowWriter.json(fields) : "";
        }
    }

    private static final class Page {
        private static final int SIZE = 32;

        /** The operation with records that an event invokes or completes. */
        private final @Nullable CsvOperation[] operations = new CsvOperation[SIZE];

        /** The details of such an event, and the JSON of any other. */
        private final @Nullable String[] json = new String[SIZE];

        boolean has(int slot) {
            return operations[slot] != null || json[slot] != null;
        }
    }

    /** Reads a file. Throws {@link HistoryException} if it is malformed. */
    CsvFile(HistorySource source) {
        Matcher columns = COLUMN_NAMES.matcher(ImportFormats.firstLines(source).get(0));
        long line = 0;
        try (TextLines in = TextLines.ofHistory(source)) {
            for (CsvRecord next : CsvReader.builder()
                    .fieldSeparator(columns.matches() ? columns.group(1) : ",")
                    .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                    .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                    .allowUnclosedQuote(false)
                    .maxBufferSize(MAX_ROW_LENGTH)
                    .build(
                            CsvRecordHandler.of(limits ->
                                    limits.maxFieldSize(MAX_ROW_LENGTH).maxRecordSize(MAX_ROW_LENGTH)),
                            in.reader())) {
                line = next.getStartingLineNumber();
                if (!in.isTerminated()) {
                    throw in.error("ends without a newline, so it may be cut; if it is whole, append a newline");
                }
                row = next.getFields();
                if (!row.get(0).isBlank() || !row.stream().allMatch(String::isBlank)) {
                    add();
                }
            }
            in.truncation().ifPresent(reason -> {
                throw source.error(0, "is incomplete: " + reason);
            });
        } catch (MalformedEventException e) {
            throw source.error(line, e.getMessage());
        } catch (JacksonException e) {
            throw source.error(
                    line,
                    "details is not valid JSON (a spreadsheet cuts a cell after about 32,000 characters): "
                            + e.getOriginalMessage());
        } catch (CsvParseException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw cause instanceof HistoryException unreadable
                    ? unreadable
                    : source.error(line + 1, "is not valid CSV: " + cause.getMessage());
        }
    }

    private void add() {
        if (positions.isEmpty()) {
            findColumns();
            return;
        }
        // A spreadsheet may omit an empty last cell.
        if (row.size() > positions.size() || row.size() < positions.size() - 1) {
            throw new MalformedEventException("expected " + positions.size() + " columns, found " + row.size());
        }
        switch (cell("operation")) {
            case "header" -> {
                header = Optional.of(EventLines.tree(cell("details")));
                parser.header(header.get());
            }
            case "event" -> addEvent(cell("details"));
            case "send" -> addRecord(false);
            case "read" -> addRecord(true);
            default ->
                throw new MalformedEventException("operation must be send, read, event or header, found '"
                        + ImportNotes.excerpt(cell("operation")) + "'");
        }
    }

    private void findColumns() {
        for (int i = 0; i < row.size(); i++) {
            String name = row.get(i).strip();
            if (positions.put(COLUMNS.contains(name) ? name : "other " + i, i) != null) {
                throw new MalformedEventException("has the column " + name + " twice");
            }
        }
        for (String name : COLUMNS.subList(0, COLUMNS.size() - 1)) {
            if (!positions.containsKey(name)) {
                throw new MalformedEventException("has no column " + name + "; expected " + CsvOperation.COLUMNS);
            }
        }
    }

    private void addEvent(String cell) {
        String json = cell.startsWith("{") && EventLines.isPrintableAscii(cell)
                ? cell
                : RowWriter.json(EventLines.tree(cell));
        long index;
        try {
            index = parser.parse(json).index();
        } catch (MalformedEventException e) {
            // Whether it is an error depends on the header, which may come later.
            index = EventLines.tree(json).path("index").asLong(NONE);
        }
        if (index < 0) {
            throw new MalformedEventException("the event has no index");
        }
        unused(index).json[slot(index)] = json;
    }

    private void addRecord(boolean read) {
        long invokeIndex = number("invoke-index");
        long completeIndex = numberOr("complete-index", NONE);
        if (read && completeIndex == NONE) {
            throw new MalformedEventException("a read must have a complete-index");
        }
        CsvOperation operation = page(invokeIndex).operations[slot(invokeIndex)];
        if (operation == null || operation.invokeIndex() != invokeIndex) {
            operation = new CsvOperation(
                    number("process"),
                    name("f"),
                    name("outcome"),
                    invokeIndex,
                    completeIndex,
                    numberOr("invoke-ns", 0),
                    numberOr("complete-ns", 0),
                    new ArrayList<>(1));
            unused(invokeIndex).operations[slot(invokeIndex)] = operation;
            if (completeIndex != NONE) {
                unused(completeIndex).operations[slot(completeIndex)] = operation;
            }
        } else if (operation.completeIndex() != completeIndex
                || operation.process() != number("process")
                || !operation.f().equals(cell("f"))
                || !operation.outcome().equals(cell("outcome"))) {
            throw new MalformedEventException("an earlier line with the invoke-index " + invokeIndex
                    + " has another process, f, outcome or complete-index; the lines of one operation must agree");
        }
        sorted |= completeIndex != NONE && completeIndex < lastCompletion;
        lastCompletion = completeIndex;
        operation.lines().add(new Line(read, name("key"), numberOr("offset", NONE), exact("value")));
        String cell = cell("details");
        if (!cell.isEmpty()) {
            Details details = knownDetails.size() < MAX_KNOWN_DETAILS || knownDetails.containsKey(cell)
                    ? knownDetails.computeIfAbsent(cell, Details::of)
                    : Details.of(cell);
            addDetails(operation.invokeIndex(), details.invoke);
            addDetails(operation.completeIndex(), details.complete);
        }
    }

    private void addDetails(long index, String fields) {
        if (index != NONE && !fields.isEmpty()) {
            page(index).json[slot(index)] = fields;
        }
    }

    private Page page(long index) {
        return pages.computeIfAbsent(index / Page.SIZE, number -> new Page());
    }

    private static int slot(long index) {
        return (int) (index % Page.SIZE);
    }

    /** Returns the page for a new event. */
    private Page unused(long index) {
        Page page = page(index);
        if (page.has(slot(index))) {
            throw new MalformedEventException("two events have the index " + index);
        }
        return page;
    }

    private String cell(String column) {
        Integer position = positions.get(column);
        return position != null && position < row.size() ? row.get(position) : "";
    }

    private String name(String column) {
        return names.computeIfAbsent(cell(column), name -> name);
    }

    private String exact(String column) {
        String cell = cell(column);
        if (CsvTable.isRounded(cell)) {
            throw new MalformedEventException(column + " is " + cell + ", a number that a spreadsheet has rounded;"
                    + " use the original export, or load the column as text");
        }
        return cell;
    }

    private long numberOr(String column, long ifEmpty) {
        return cell(column).isEmpty() ? ifEmpty : number(column);
    }

    /** A data frame writes {@code 5.0} in a column that has empty cells. */
    private long number(String column) {
        String cell = cell(column);
        try {
            long number = Long.parseLong(cell, 0, cell.length() - (cell.endsWith(".0") ? 2 : 0), 10);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new MalformedEventException(column + " must be an integer that is not negative, found '"
                + ImportNotes.excerpt(exact(column)) + "'");
    }

    boolean hasDetails() {
        return positions.containsKey("details");
    }

    Optional<ObjectNode> header() {
        return header;
    }

    /** Returns the indexes of all events, in ascending order. */
    long[] indexes() {
        return pages.keySet()
                .longStream()
                .sorted()
                .flatMap(number -> IntStream.range(0, Page.SIZE)
                        .filter(pages.get(number)::has)
                        .mapToLong(slot -> (number * Page.SIZE) + slot))
                .toArray();
    }

    /** Returns the operation with records that an event invokes, if any. */
    Optional<CsvOperation> invokedBy(long index) {
        return Optional.ofNullable(page(index).operations[slot(index)])
                .filter(operation -> operation.invokeIndex() == index);
    }

    /** Returns an event as a line of JSON. */
    String event(long index) {
        Page page = page(index);
        CsvOperation operation = page.operations[slot(index)];
        String fields = Objects.requireNonNullElse(page.json[slot(index)], "");
        if (operation == null) {
            return fields;
        }
        boolean invokes = index == operation.invokeIndex();
        if (sorted && hasDetails() && !invokes && !fields.contains("\"value\":") && operation.goesBack()) {
            throw new MalformedEventException(
                    "its offsets go back, but the lines of the file have been sorted; sort them by offset");
        }
        String implied = invokes ? operation.invocation() : operation.completion();
        if (fields.isEmpty()) {
            return implied;
        }
        return IMPLIED_FIELD.matcher(fields).find()
                ? RowWriter.json(EventLines.tree(implied).setAll(EventLines.tree(fields)))
                : implied.substring(0, implied.length() - 1) + "," + fields.substring(1);
    }
}
