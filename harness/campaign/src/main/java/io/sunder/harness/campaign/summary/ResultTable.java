package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.summary.Measure.Figure;
import io.sunder.harness.decision.Result;
import io.sunder.histories.history.write.CsvTable;
import io.sunder.histories.verdict.Printable;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * The table of a job's results, in all its forms: a column for each varied key, then the result, and each {@link
 * Measure}.
 *
 * @param subject what a row is, such as {@code scenario}
 * @param notes lines that follow the table
 */
public record ResultTable(String subject, List<ResultRow> rows, List<String> notes) {
    /** The name of the CSV file in a campaign's directory. */
    public static final String FILE = "summary-table.csv";

    private static final int MAX_ANOMALY_CHARS = 60;

    private enum Style {
        LABEL,
        RESULT,
        FIGURE,
        TEXT
    }

    private record Column(String heading, Style style, Function<ResultRow, String> content) {
        /** Returns the heading, and then the text of each row. */
        List<String> texts(List<ResultRow> rows) {
            return Stream.concat(Stream.of(heading), rows.stream().map(content))
                    .map(Printable::line)
                    .toList();
        }
    }

    public ResultTable {
        rows = List.copyOf(rows);
        notes = List.copyOf(notes);
    }

    public ResultTable(String subject, List<ResultRow> rows) {
        this(subject, rows, List.of());
    }

    private List<String> keys() {
        return rows.stream()
                .flatMap(row -> row.cell.values().keySet().stream())
                .distinct()
                .toList();
    }

    /** Returns the columns that people read. One that would say the same in every row, or nothing, is omitted. */
    private List<Column> columns(boolean withRate) {
        List<Column> columns = new ArrayList<>();
        if (keys().isEmpty()
                || rows.stream().map(row -> row.cell.scenario()).distinct().count() > 1) {
            columns.add(new Column(subject, Style.LABEL, row -> row.cell.scenario()));
        }
        keys().forEach(key -> columns.add(new Column(key, Style.LABEL, row -> row.value(key))));
        columns.add(new Column("result", Style.RESULT, ResultRow::label));
        for (Measure measure : Measure.values()) {
            columns.add(new Column(measure.heading, Style.FIGURE, row -> row.text(measure)));
        }
        if (rows.stream().anyMatch(row -> row.planned() > 1)) {
            columns.add(new Column("runs", Style.TEXT, ResultRow::runs));
            if (withRate) {
                columns.add(new Column(
                        "failure rate", Style.TEXT, row -> row.failures().toString()));
            }
        }
        if (rows.stream().anyMatch(row -> !row.anomalies().isEmpty())) {
            columns.add(new Column(
                    "anomalies", Style.TEXT, row -> StringUtils.abbreviate(row.anomalies(), MAX_ANOMALY_CHARS)));
        }
        return columns;
    }

    /** Explains the figures, if they need it; otherwise returns an empty text. */
    private String legend() {
        List<Figure> figures = rows.stream()
                .flatMap(row -> Stream.of(Measure.values()).map(row::figure))
                .toList();
        List<String> parts = new ArrayList<>();
        if (rows.stream().anyMatch(row -> row.planned() > 1)) {
            parts.add("each figure is the worst of its row's runs");
        }
        if (figures.stream().anyMatch(figure -> !figure.isKnown())) {
            parts.add("? means not known");
        }
        return String.join("; ", parts);
    }

    /** Returns the lines for the terminal. */
    public String text() {
        List<List<String>> padded = new ArrayList<>();
        for (Column column : columns(false)) {
            List<String> texts = column.texts(rows);
            int width = texts.stream().mapToInt(String::length).reduce(0, Math::max);
            padded.add(texts.stream()
                    .map(text -> column.style == Style.FIGURE
                            ? StringUtils.leftPad(text, width)
                            : StringUtils.rightPad(text, width))
                    .toList());
        }
        List<String> lines = lines(padded, texts -> String.join("  ", texts).stripTrailing());
        return (String.join("\n", lines) + "\n" + legend() + "\n\n" + String.join("\n", notes)).stripTrailing();
    }

    /** Returns the table in GitHub's Markdown, where a backslash makes any punctuation literal. */
    String markdown() {
        List<Column> columns = columns(true);
        List<String> lines = lines(
                columns.stream().map(column -> column.texts(rows)).toList(),
                texts -> texts.stream()
                        .map(text -> text.replaceAll("[\\\\|`*_<\\[&~$]", "\\\\$0"))
                        .collect(Collectors.joining(" | ", "| ", " |")));
        lines.add(
                1,
                columns.stream()
                        .map(column -> column.style == Style.FIGURE ? "---:" : "---")
                        .collect(Collectors.joining("|", "|", "|")));
        String list = notes.stream().map(note -> "- " + note + "\n").collect(Collectors.joining());
        return (String.join("\n", lines) + "\n\n" + legend() + "\n\n" + list).stripTrailing();
    }

    private List<String> lines(List<List<String>> columns, Function<List<String>, String> join) {
        List<String> lines = new ArrayList<>();
        while (lines.size() <= rows.size()) {
            lines.add(join.apply(
                    columns.stream().map(texts -> texts.get(lines.size())).toList()));
        }
        return lines;
    }

    /** Returns the model for the template {@code campaign.html}. */
    Map<String, Object> html() {
        List<Column> columns = columns(true);
        return Map.of(
                "headings",
                columns.stream().map(column -> cell(column, column.heading)).toList(),
                "rows",
                rows.stream()
                        .map(row -> Map.of(
                                "tone", row.tone(),
                                "cells",
                                        columns.stream()
                                                .map(column -> cell(column, column.content.apply(row)))
                                                .toList()))
                        .toList(),
                "legend",
                legend(),
                "notes",
                notes);
    }

    private static Map<String, Object> cell(Column column, String text) {
        return Map.of(
                "text", text,
                "isLabel", column.style == Style.LABEL,
                "isResult", column.style == Style.RESULT,
                "isFigure", column.style == Style.FIGURE);
    }

    /** Returns the table as CSV, with every column. A figure that is not known is an empty cell. */
    public String csv() {
        List<Measure> measures = List.of(Measure.values());
        List<String> keys = keys();
        List<String> headings = new ArrayList<>(List.of(subject));
        keys.forEach(key -> headings.add(CsvTable.cell(key)));
        headings.add("result");
        measures.forEach(measure -> headings.add(measure.csvColumn));
        headings.add("lower_bounds");
        Stream.of(Result.values()).forEach(result -> headings.add(result.json()));
        StringWriter text = new StringWriter();
        CsvTable table = new CsvTable(text, String.join(",", headings) + ",not_run,anomalies");
        for (ResultRow row : rows) {
            table.text(row.name);
            keys.forEach(key -> table.text(row.value(key)));
            table.text(row.label());
            measures.stream()
                    .map(row::figure)
                    .forEach(figure -> table.verbatim(figure.isKnown() ? Long.toString(figure.value()) : ""));
            table.text(measures.stream()
                    .filter(measure -> row.figure(measure).isKnown()
                            && !row.figure(measure).exact())
                    .map(measure -> measure.csvColumn)
                    .collect(Collectors.joining(" ")));
            Stream.of(Result.values()).forEach(result -> table.number(row.count(result)));
            table.number(row.notRun).text(row.anomalies()).endRow();
        }
        try {
            table.end();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
