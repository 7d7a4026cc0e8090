package io.sunder.histories.convert;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import io.sunder.histories.history.MalformedEventException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Splits the lines of a table, or of JSON lines, into named columns. */
sealed interface LineColumns {
    /** Returns the splitter for a file that starts with these non-blank lines. */
    static LineColumns of(List<String> firstLines, boolean numbered) {
        List<JsonLine> objects = firstLines.stream()
                .flatMap(line -> JsonLine.tryParse(line).stream())
                .toList();
        return objects.isEmpty() ? Table.of(firstLines, numbered) : new Json(objects);
    }

    /** Returns the names of the columns that the first lines show. */
    List<String> names();

    /**
     * Splits the next line. The result returns the text of a column, or an empty string if the line lacks it.
     *
     * @return empty if the line is a header, or if its row continues in the next line
     * @throws MalformedEventException if the line does not have the form of the file
     */
    Optional<UnaryOperator<String>> split(String line);

    /** JSON objects. A name with dots leads into objects, arrays, and strings that contain an object. */
    record Json(List<JsonLine> firstObjects) implements LineColumns {
        @Override
        public List<String> names() {
            return firstObjects.stream()
                    .flatMap(line -> names("", line.node()))
                    .distinct()
                    .toList();
        }

        private static Stream<String> names(String prefix, JsonNode object) {
            return object.propertyStream().flatMap(field -> {
                JsonNode inner = unquoted(field.getValue());
                String name = prefix + field.getKey();
                return inner.isObject() ? names(name + ".", inner) : Stream.of(name);
            });
        }

        private static JsonNode unquoted(JsonNode node) {
            return node.isString()
                    ? JsonLine.tryParse(node.asString()).map(JsonLine::node).orElse(node)
                    : node;
        }

        @Override
        public Optional<UnaryOperator<String>> split(String line) {
            JsonNode object = JsonLine.of(line)
                    .orElseThrow(() -> new MalformedEventException("is not a JSON object"))
                    .node();
            return Optional.of(name -> text(object, name));
        }

        private static String text(JsonNode parent, String name) {
            JsonNode found = child(parent, name);
            if (found.isIntegralNumber() || found.isString()) {
                return found.asString();
            }
            int dot = name.indexOf('.');
            if (found.isMissingNode() && dot > 0) {
                return text(unquoted(child(parent, name.substring(0, dot))), name.substring(dot + 1));
            }
            return found.isContainer() ? found.toString() : found.isNull() ? "" : found.asString("");
        }

        private static JsonNode child(JsonNode parent, String name) {
            return (parent.isArray() && name.matches("\\d{1,9}"))
                    ? parent.path(Integer.parseInt(name))
                    : parent.path(name);
        }
    }

    /** Rows whose cells are separated by commas, semicolons or tabs. Without a header, columns are numbered from 1. */
    final class Table implements LineColumns {
        private static final Pattern CR_OUTSIDE_QUOTES = Pattern.compile("(?:[^\"\\r]++|\"[^\"]*+\")*+\\r");

        private final CsvReader.CsvReaderBuilder parser;
        private final char separator;
        private final List<String> names;
        /** The columns of the current part of a joined file. */
        private List<String> order;

        private final StringBuilder unfinished = new StringBuilder();
        private final boolean numbered;

        private Table(char separator, String firstLine, boolean numbered) {
            this.parser = CsvReader.builder().fieldSeparator(separator).allowUnclosedQuote(false);
            this.separator = separator;
            this.numbered = numbered;
            List<String> first = cells(firstLine).orElse(List.of());
            this.names = numbered
                    ? IntStream.rangeClosed(1, first.size())
                            .mapToObj(Integer::toString)
                            .toList()
                    : first;
            this.order = names;
        }

        /** Chooses the separator that gives the first line the most cells. */
        static Table of(List<String> firstLines, boolean numbered) {
            String first = firstLines.stream()
                    .filter(line -> !isDirective(line))
                    .findFirst()
                    .orElse("");
            return Stream.of('\t', ';', ',')
                    .map(separator -> new Table(separator, first, numbered))
                    .max(Comparator.comparingInt(table -> table.names.size()))
                    .orElseThrow();
        }

        /** Returns whether a line tells Excel the separator, or PowerShell the type of the rows. */
        private static boolean isDirective(String line) {
            return (line.length() == "sep=,".length() && line.startsWith("sep=")) || line.startsWith("#TYPE ");
        }

        /** Returns the cells of a row, or empty if its quotes do not pair. */
        private Optional<List<String>> cells(String row) {
            try {
                // A reader for each row would take a tenth of the time of an import.
                List<String> cells = row.indexOf('"') < 0
                        ? Arrays.asList(row.split(String.valueOf(separator), -1))
                        : new ArrayList<>(parser.ofSingleCsvRecord(row).getFields());
                cells.replaceAll(String::strip);
                return Optional.of(cells);
            } catch (CsvParseException e) {
                return Optional.empty();
            }
        }

        @Override
        public List<String> names() {
            return names;
        }

        @Override
        public Optional<UnaryOperator<String>> split(String line) {
            if (unfinished.isEmpty() && isDirective(line)) {
                return Optional.empty();
            } else if (line.indexOf('\r') >= 0
                    && CR_OUTSIDE_QUOTES.matcher(unfinished + line).lookingAt()) {
                throw new MalformedEventException("has a row that ends with CR alone, unlike others; save it with LF");
            }
            Optional<List<String>> row = unfinished.isEmpty() ? cells(line) : continued(line);
            if (row.isEmpty()) {
                unfinished.append(line).append('\n');
                return Optional.empty();
            }
            List<String> cells = row.get();
            if (!numbered && cells.size() == names.size() && cells.containsAll(names)) {
                order = cells; // joined files repeat their header
                return Optional.empty();
            } else if (Collections.frequency(cells, "") == cells.size()) {
                return Optional.empty(); // a spreadsheet saves rows whose cells were cleared
            } else if (cells.size() != names.size()) {
                throw new MalformedEventException("has " + cells.size() + " columns instead of " + names.size());
            }
            return Optional.of(name -> cells.get(order.indexOf(name)));
        }

        /** Only a line with an odd number of quotes can close a cell. */
        private Optional<List<String>> continued(String line) {
            if (names.size() > 1 && isWholeRow(line) && isWholeRow(unfinished.substring(0, unfinished.indexOf("\n")))) {
                unfinished.setLength(0);
                throw new MalformedEventException("looks like a row, but a quote in an earlier row is still open");
            }
            if (line.chars().filter(c -> c == '"').count() % 2 == 0) {
                return Optional.empty();
            }
            String row = unfinished + line;
            unfinished.setLength(0);
            return Optional.of(cells(row).orElseThrow(() -> new MalformedEventException("has an unclosed quote")));
        }

        private boolean isWholeRow(String line) {
            return line.chars().filter(c -> c == separator).count() == names.size() - 1;
        }

        /** Returns whether the last row still has an open quote. */
        boolean isUnfinished() {
            return !unfinished.isEmpty();
        }
    }
}
