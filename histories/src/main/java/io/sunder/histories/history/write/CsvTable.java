package io.sunder.histories.history.write;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes a table as CSV (RFC 4180, with LF), cell by cell. No cell is a formula for a spreadsheet. Write failures are
 * thrown as {@link java.io.UncheckedIOException}.
 */
public final class CsvTable {
    /** Matches what a spreadsheet saves in place of a long integer, such as {@code 1.23457E+11}. */
    private static final Pattern ROUNDED = Pattern.compile("-?\\d([.,]\\d+)?E\\+\\d{2,3}");

    /** The characters with which a formula can start, and their full-width forms. */
    private static final String FORMULA_STARTS = "=+-@\uFF1D\uFF0B\uFF0D\uFF20";

    private static final Pattern NEGATIVE_INTEGER = Pattern.compile("-\\d+");
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /** A spreadsheet may also split at semicolons and tabs, which would start a cell in the middle of a text. */
    private static final QuoteStrategy OTHER_SEPARATORS = new QuoteStrategy() {
        @Override
        public boolean quoteValue(int line, int column, String text) {
            return text.indexOf(';') >= 0 || text.indexOf('\t') >= 0;
        }
    };

    private final CsvWriter out;
    private final List<String> row = new ArrayList<>();

    /** Starts a table with the names of its columns, which are separated by commas. */
    public CsvTable(Writer out, String columns) {
        this.out = CsvWriter.builder()
                .lineDelimiter(LineDelimiter.LF)
                .quoteStrategy(OTHER_SEPARATORS)
                .build(out)
                .writeRecord(columns.split(",", -1));
    }

    /**
     * Returns the cell for a text. One that could be a formula, or seem {@linkplain #isRounded rounded}, gets a leading
     * apostrophe, also if it has one already, so that two texts stay different. An unpaired surrogate, which UTF-8
     * cannot encode, becomes its Unicode escape.
     */
    public static String cell(String text) {
        int start = 0;
        while (start < text.length() && (text.charAt(start) == '\'' || text.charAt(start) <= ' ')) {
            start++;
        }
        boolean formula = start < text.length()
                && FORMULA_STARTS.indexOf(text.charAt(start)) >= 0
                && !NEGATIVE_INTEGER.matcher(text).matches();
        return (formula || isRounded(text.substring(start)) ? "'" : "").concat(encodable(text));
    }

    /** Returns whether a cell is a number of which a spreadsheet has dropped digits. */
    public static boolean isRounded(String cell) {
        return cell.contains("E+") && ROUNDED.matcher(cell).matches();
    }

    private static String encodable(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return text.codePoints()
                        .mapToObj(point -> Character.getType(point) == Character.SURROGATE
                                ? "\\u" + Integer.toHexString(point)
                                : Character.toString(point))
                        .collect(Collectors.joining());
            }
        }
        return text;
    }

    /** Adds the {@link #cell} for a text. */
    public CsvTable text(String text) {
        return verbatim(cell(text));
    }

    /** Adds a cell that cannot be a formula, or that {@link #cell} has returned. */
    public CsvTable verbatim(String cell) {
        row.add(cell);
        return this;
    }

    public CsvTable number(long number) {
        return verbatim(Long.toString(number));
    }

    public CsvTable flag(boolean flag) {
        return verbatim(Boolean.toString(flag));
    }

    /** Adds a time in seconds with nine decimals, or an empty cell for a negative time. */
    public CsvTable seconds(long nanos) {
        return verbatim(
                nanos < 0
                        ? ""
                        : nanos / NANOS_PER_SECOND + "."
                                + Long.toString(NANOS_PER_SECOND + (nanos % NANOS_PER_SECOND))
                                        .substring(1));
    }

    public void endRow() {
        out.writeRecord(row);
        row.clear();
    }

    /** Flushes the table. The writer stays open. */
    public void end() throws IOException {
        out.flush();
    }
}
