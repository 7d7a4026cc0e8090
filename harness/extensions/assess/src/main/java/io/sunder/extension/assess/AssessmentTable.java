package io.sunder.extension.assess;

import static org.apache.commons.lang3.StringUtils.leftPad;
import static org.apache.commons.lang3.StringUtils.rightPad;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the rows of an assessment for a terminal. */
final class AssessmentTable {

    private static final String FIRST_HEADING = "failure";
    private static final int MIN_COLUMN_WIDTH = 7;

    private AssessmentTable() {}

    /** Returns the heading and the rows. */
    static List<String> lines(List<FailureRun> rows) {
        List<Column> columns = Column.of(rows);
        int width = rows.stream().mapToInt(row -> row.name().length()).reduce(FIRST_HEADING.length(), Math::max);
        List<String> lines = new ArrayList<>();
        lines.add(line(rightPad(FIRST_HEADING, width), columns, column -> column.heading));
        rows.forEach(row -> lines.add(line(rightPad(row.name(), width), columns, column -> column.cell(row))));
        return lines;
    }

    private static String line(String name, List<Column> columns, Function<Column, String> cells) {
        StringBuilder line = new StringBuilder("  " + name);
        for (Column column : columns) {
            // A cell without a trailing * or ? gets a space instead, so that the digits stay aligned.
            String cell = cells.apply(column);
            int width = Math.max(MIN_COLUMN_WIDTH, column.heading.length()) + 2;
            line.append(leftPad(cell.matches(".+[*?]") ? cell : cell + " ", width));
        }
        return line.toString().stripTrailing();
    }

    /** Returns one row in words, for the time in which the table's columns are not known yet. */
    static String progress(FailureRun run) {
        return run.name() + ": "
                + Column.of(List.of(run)).stream()
                        .map(column -> column.heading + " " + column.cell(run))
                        .collect(Collectors.joining(", "));
    }
}
