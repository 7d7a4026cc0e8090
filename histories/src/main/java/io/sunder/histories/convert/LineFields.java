package io.sunder.histories.convert;

import io.sunder.histories.convert.FieldLayout.Field;
import io.sunder.histories.convert.ListFile.Kind;
import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.HistorySource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** Finds the fields of a {@link FieldLayout} in the lines of one file. */
final class LineFields {
    private static final int MAX_LISTED_COLUMNS = 30;

    private final FieldLayout layout;
    private final HistorySource file;
    private final Optional<LineColumns> columns;
    private final List<Place> places = new ArrayList<>();
    private final Map<Field, String> texts = new EnumMap<>(Field.class);
    /** The fields of JSON lines that no line has had so far. */
    private final Set<String> unseen = new TreeSet<>();

    private long unselectedLines;

    private record Place(Field field, List<String> columns, List<String> groups) {}

    /** Throws a {@code HistoryException} if the file is a table that lacks a column of the layout. */
    LineFields(FieldLayout layout, HistorySource file, List<String> firstLines) {
        this.layout = layout;
        this.file = file;
        for (Field field : Field.values()) {
            if (layout.has(field)) {
                places.add(new Place(
                        field,
                        layout.columns().getOrDefault(field, List.of()),
                        layout.groups().getOrDefault(field, List.of())));
            }
        }
        List<String> names = layout.columnNames();
        columns = (names.isEmpty() || firstLines.isEmpty())
                ? Optional.empty()
                : Optional.of(LineColumns.of(firstLines, names.stream().allMatch(LineFields::isNumber)));
        columns.ifPresent(found -> {
            unseen.addAll(names);
            found.names().forEach(unseen::remove);
        });
        if (columns.filter(LineColumns.Table.class::isInstance).isPresent()) {
            requireAllSeen();
            requireNoHeader(names, firstLines);
            for (String name : names) {
                if (Collections.frequency(columns.get().names(), name) > 1) {
                    throw file.error(0, "has several columns named '" + name + "'; rename all but one");
                }
            }
        }
    }

    private static boolean isNumber(String text) {
        return text.matches("-?\\d+(?:\\.\\d+)?");
    }

    /** If the columns were given by number, a header would be read as a record that nobody else has. */
    private void requireNoHeader(List<String> names, List<String> firstLines) {
        if (firstLines.size() > 1 && names.stream().allMatch(LineFields::isNumber)) {
            LineColumns header = LineColumns.of(firstLines, false);
            if (header.names().stream().noneMatch(cell -> cell.matches(".*\\d.*"))
                    && firstLines.stream()
                            .skip(1)
                            .allMatch(row -> LineColumns.of(List.of(row), false).names().stream()
                                    .anyMatch(LineFields::isNumber))) {
                throw file.error(0, "seems to have a header, with " + describe(header) + "; give their names");
            }
        }
    }

    private void requireAllSeen() {
        if (!unseen.isEmpty()) {
            throw file.error(
                    0,
                    "has no '" + unseen.iterator().next() + "', but "
                            + describe(columns.orElseThrow())
                            + "; the columns of a table without a header are numbered from 1");
        }
    }

    private static String describe(LineColumns columns) {
        List<String> names = columns.names();
        return (columns instanceof LineColumns.Json ? "the fields " : "the columns ")
                + names.stream()
                        .limit(MAX_LISTED_COLUMNS)
                        .map(ImportNotes::excerpt)
                        .collect(Collectors.joining(", "))
                + (names.size() > MAX_LISTED_COLUMNS ? ", ..." : "");
    }

    /**
     * Reads the next line. Returns false if it is not about a record, or is not selected.
     *
     * @throws MalformedEventException if the line does not fit the layout
     */
    boolean read(String line) {
        boolean selects = layout.only().isPresent();
        if (selects && columns.filter(LineColumns.Json.class::isInstance).isPresent() && !line.contains("\"")) {
            unselectedLines++; // a message among the objects
            return false;
        }
        Optional<UnaryOperator<String>> row =
                columns.isPresent() ? columns.get().split(line) : Optional.of(name -> "");
        if (row.isEmpty()) {
            return false;
        }
        if (!unseen.isEmpty()) {
            unseen.removeIf(name -> !row.get().apply(name).isEmpty());
        }
        if (selects && !isSelected(line, row.get())) {
            unselectedLines++;
            return false;
        }
        Optional<Matcher> inLine = Optional.empty();
        for (Place place : places) {
            String text = join(place.columns, row.get());
            if (!place.groups.isEmpty() && (place.columns.isEmpty() || !text.isEmpty())) {
                if (place.columns.isEmpty() && inLine.isEmpty()) {
                    inLine = Optional.of(match(line));
                }
                Matcher found = place.columns.isEmpty() ? inLine.orElseThrow() : match(text);
                text = join(place.groups, group -> Objects.requireNonNullElse(found.group(group), ""));
            }
            texts.put(place.field, text);
        }
        inLine.ifPresent(LineFields::requireOneRecord);
        return true;
    }

    /** Threads that print at once join their lines. To read only the first record would hide the others. */
    private static void requireOneRecord(Matcher found) {
        String first = found.group();
        while (found.find()) {
            if (!found.group().isEmpty() && !found.group().equals(first)) {
                throw new MalformedEventException("matches --pattern twice, at '" + ImportNotes.excerpt(first)
                        + "' and at '" + ImportNotes.excerpt(found.group())
                        + "'; put each record on a line of its own, or make the pattern more specific");
            }
        }
    }

    private boolean isSelected(String line, UnaryOperator<String> row) {
        return layout.onlyColumn().isEmpty()
                ? layout.only().orElseThrow().matcher(line).find()
                : layout.only()
                        .orElseThrow()
                        .matcher(row.apply(layout.onlyColumn()))
                        .matches();
    }

    private Matcher match(String text) {
        Matcher found = layout.pattern().orElseThrow().matcher(text);
        if (!found.find()) {
            throw new MalformedEventException("does not match --pattern: '" + ImportNotes.excerpt(text)
                    + "'; --only selects the lines that are about records");
        }
        return found;
    }

    /** Joins the parts of a field with hyphens. The field is absent if any part is. */
    private static String join(List<String> names, UnaryOperator<String> parts) {
        String joined = "";
        for (int i = 0; i < names.size(); i++) {
            String part = parts.apply(names.get(i)).strip();
            if (part.isEmpty()) {
                return "";
            }
            joined = i == 0 ? part : joined + "-" + part;
        }
        return joined;
    }

    /** Returns a field of the last line, or an empty string if it has none. */
    String get(Field field) {
        return texts.getOrDefault(field, "");
    }

    /** Reports what was skipped, at the end of the file. Throws a {@code HistoryException} if a name was wrong. */
    void report(ImportListener sink, boolean hasRecords) {
        // A field such as "error" is absent if all went well.
        for (String outcome : layout.columns().getOrDefault(Field.OUTCOME, List.of())) {
            if (layout.ok().filter(ok -> ok.matcher("").matches()).isPresent() && unseen.remove(outcome)) {
                sink.note(file.name() + ": no line has the field " + outcome + ", so all count as successes");
            }
        }
        requireAllSeen();
        if (unselectedLines > 0) {
            if (!hasRecords) {
                throw file.error(0, "has no record among the lines that --only selects");
            }
            sink.note(file.name() + ": " + unselectedLines + " line(s) were not selected by --only");
        }
        if (columns.orElse(null) instanceof LineColumns.Table table && table.isUnfinished()) {
            if (!hasRecords) {
                throw file.error(0, "has a quote in its first row that is never closed");
            }
            sink.missing(MissingEvidence.of("the end of " + file.name(), "a quote is never closed"));
        }
    }

    /** Says how a file of an unknown format, which starts with these non-blank lines, could be read. */
    static String hint(HistorySource file, List<String> firstLines) {
        return columnsHint(file, firstLines, Kind.ACKNOWLEDGED)
                        .orElse("a plain list of values is read with --acknowledged " + shellWord(file.where())
                                + ", and other lines if you add a pattern such as --pattern 'id=(?<value>\\d+)"
                                + " partition=(?<partition>\\d+) offset=(?<offset>\\d+)'")
                + "; for a file of reads, use --read-back";
    }

    /** Like {@link #hint}, with the file's own columns. Returns empty if it has none. */
    static Optional<String> columnsHint(HistorySource file, List<String> firstLines, Kind kind) {
        LineColumns found = LineColumns.of(firstLines, false);
        if (found instanceof LineColumns.Table) {
            // A comma in a line of prose, or before the milliseconds, makes no table.
            if (found.names().size() < 2
                    || found.names().stream().anyMatch(name -> name.matches(".*(?:=|\\S \\S+ \\S+ \\S).*"))) {
                return Optional.empty();
            }
            found = LineColumns.of(firstLines, found.names().stream().anyMatch(LineFields::isNumber));
        }
        Map<Field, String> guesses = new EnumMap<>(Field.class);
        found.names().stream().findFirst().ifPresent(first -> guesses.put(Field.VALUE, first));
        for (Field field : Field.values()) {
            found.names().stream().filter(field::isSuggestedBy).findFirst().ifPresent(name -> guesses.put(field, name));
        }
        if (!guesses.containsKey(Field.PARTITION)) {
            guesses.keySet().removeAll(Set.of(Field.TOPIC, Field.OFFSET));
        }
        String fields = guesses.entrySet().stream()
                .map(guess -> guess.getKey().word() + "=" + guess.getValue())
                .collect(Collectors.joining(","));
        return Optional.of("it has " + describe(found) + "; say which is the value, and any partition, offset, time,"
                + " client and outcome, as in " + kind.option() + " " + shellWord(file.where()) + " --fields "
                + shellWord(fields));
    }

    private static String shellWord(String text) {
        return text.matches("[\\w./,=+@:-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
