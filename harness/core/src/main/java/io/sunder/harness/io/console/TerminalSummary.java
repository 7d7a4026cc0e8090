package io.sunder.harness.io.console;

import static org.apache.commons.lang3.StringUtils.rightPad;

import io.sunder.harness.io.console.Console.Colour;
import io.sunder.histories.verdict.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The last output of a command: a result, labelled statements about it, and the next commands. It takes at most
 * {@value #MAX_ROWS} rows. If the statements need more, those of a lower rank are shortened or omitted. Statements that
 * are added in full are exempt.
 */
public final class TerminalSummary {
    public static final int MAX_ROWS = 23;
    private static final int LABEL_WIDTH = 10;
    private static final int MAX_ROWS_PER_STATEMENT = 4;
    private static final int ALL_ROWS = Integer.MAX_VALUE;
    private static final String ELLIPSIS = " ...";

    /** The order in which statements get rows. */
    public enum Rank {
        /** What happened. */
        ESSENTIAL,
        /** What the reader needs in order to judge it. At least its first row is shown. */
        IMPORTANT,
        /** Shown completely, or not at all. */
        OPTIONAL
    }

    /**
     * A statement whose text starts in a column, and may take {@code maxRows} rows. The colour is that of its label.
     */
    private record Statement(Rank rank, String label, String text, Colour colour, int column, int maxRows) {}

    /** A path or a command. It is never wrapped or shortened, so that it can be copied. */
    private record Literal(String label, String text, String comment) {}

    private final Colour colour;
    private final String result;
    private final String description;
    private final List<Statement> statements = new ArrayList<>();
    private final List<Literal> literals = new ArrayList<>();

    /** Starts a summary whose first line is {@code result}, such as {@code INVALID}, and a description. */
    public TerminalSummary(Colour colour, String result, String description) {
        this.colour = colour;
        this.result = result;
        this.description = Printable.line(description);
    }

    /** Starts the rest of a summary whose result has already been printed. */
    public static TerminalSummary sequel() {
        return new TerminalSummary(Colour.PLAIN, "", "");
    }

    /** Appends a statement. A label has at most nine characters. */
    public TerminalSummary add(Rank rank, String label, String text) {
        statements.add(
                new Statement(rank, label, Printable.line(text), Colour.PLAIN, LABEL_WIDTH, MAX_ROWS_PER_STATEMENT));
        return this;
    }

    /** Adds an essential statement that is never shortened. */
    public TerminalSummary addInFull(String label, String text) {
        statements.add(new Statement(Rank.ESSENTIAL, label, Printable.line(text), Colour.PLAIN, LABEL_WIDTH, ALL_ROWS));
        return this;
    }

    /** Appends an indented row of a table, which is never shortened. Its text is aligned after its label. */
    public TerminalSummary addRow(Colour rowColour, String label, String text) {
        statements.add(new Statement(
                Rank.ESSENTIAL, "  " + label, Printable.line(text), rowColour, label.length() + 4, ALL_ROWS));
        return this;
    }

    /** Appends the first {@code limit} texts as statements, and the number of the others. */
    public TerminalSummary addAll(Rank rank, String label, List<String> texts, int limit) {
        int shown = Math.min(limit, texts.size());
        for (int i = 0; i < shown; i++) {
            boolean more = i == shown - 1 && shown < texts.size();
            add(rank, label, texts.get(i) + (more ? " (and " + (texts.size() - shown) + " more)" : ""));
        }
        return this;
    }

    /** Appends the path of a file or directory. Paths and commands follow all statements. */
    public TerminalSummary addPath(String label, Object path) {
        literals.add(new Literal(label, Printable.line(path.toString()), ""));
        return this;
    }

    /** Appends a command to run next. Its purpose is shown as a shell comment if there is room. */
    public TerminalSummary addNext(String command, String purpose) {
        literals.add(new Literal("next", Printable.line(command), purpose));
        return this;
    }

    /** Returns the lines for a screen that is {@code width} columns wide. */
    public List<String> lines(int width, boolean colours) {
        List<String> lines = new ArrayList<>(heading(width, colours));
        List<String> end = literalLines(width);
        int free = MAX_ROWS - rows(heading(width, false), width);
        int[] granted = grantRows(free - rows(end, width), width);
        String previousLabel = "";
        for (int i = 0; i < statements.size(); i++) {
            Statement statement = statements.get(i);
            if (granted[i] > 0) {
                String label = statement.label.equals(previousLabel) ? "" : statement.label;
                List<String> rows = shortened(wrap(label, statement, width), granted[i], width);
                lines.add(statement.colour.paint(label, colours)
                        + rows.get(0)
                                .substring(Math.min(label.length(), rows.get(0).length())));
                lines.addAll(rows.subList(1, rows.size()));
                previousLabel = statement.label;
            }
        }
        lines.addAll(end);
        return lines;
    }

    /** Without colours, the output is probably a log, in which the result must be on one line. */
    private List<String> heading(int width, boolean colours) {
        String line = colour.paint(result, colours) + "  " + description;
        return result.isEmpty() ? List.of() : colours ? WordWrap.lines(line, width, LABEL_WIDTH) : List.of(line);
    }

    /** Returns the number of rows of each statement. All required statements get one before any gets its second. */
    private int[] grantRows(int rows, int width) {
        int[] granted = new int[statements.size()];
        List<Integer> byRank = new ArrayList<>();
        for (int i = 0; i < granted.length; i++) {
            byRank.add(i);
        }
        byRank.sort(Comparator.comparing(i -> statements.get(i).rank));
        Predicate<Integer> required = i -> statements.get(i).rank != Rank.OPTIONAL;
        int free = rows;
        for (int i : byRank) {
            if (statements.get(i).maxRows == ALL_ROWS) {
                granted[i] = wrap("", statements.get(i), width).size();
                free -= granted[i];
            } else if (required.test(i) && free > 0) {
                granted[i] = 1;
                free--;
            }
        }
        for (int i : byRank) {
            int needed = wrap("", statements.get(i), width).size();
            int more = Math.min(needed, statements.get(i).maxRows) - granted[i];
            int extra = required.test(i) || more <= free ? Math.max(0, Math.min(more, free)) : 0;
            granted[i] += extra;
            free -= extra;
        }
        return granted;
    }

    /** Wraps a statement. A word that exceeds a row is cut, because the terminal would give it further rows. */
    private static List<String> wrap(String label, Statement statement, int width) {
        return WordWrap.lines(rightPad(label, statement.column) + statement.text, width, statement.column).stream()
                .map(line -> line.length() > width && statement.maxRows != ALL_ROWS
                        ? line.substring(0, width - ELLIPSIS.length()) + ELLIPSIS
                        : line)
                .toList();
    }

    private static List<String> shortened(List<String> lines, int rows, int width) {
        if (lines.size() <= rows) {
            return lines;
        }
        List<String> kept = new ArrayList<>(lines.subList(0, rows));
        String last = WordWrap.lines(kept.get(rows - 1), width - ELLIPSIS.length(), LABEL_WIDTH)
                .get(0);
        kept.set(rows - 1, last.substring(0, Math.min(last.length(), width - ELLIPSIS.length())) + ELLIPSIS);
        return kept;
    }

    private List<String> literalLines(int width) {
        int column = literals.stream()
                .filter(literal -> !literal.comment.isEmpty())
                .mapToInt(literal -> literal.text.length())
                .max()
                .orElse(0);
        List<String> lines = new ArrayList<>();
        String previousLabel = "";
        for (Literal literal : literals) {
            String label = rightPad(literal.label.equals(previousLabel) ? "" : literal.label, LABEL_WIDTH);
            String commented = label + rightPad(literal.text, column) + "  # " + literal.comment;
            lines.add(literal.comment.isEmpty() || commented.length() > width ? label + literal.text : commented);
            previousLabel = literal.label;
        }
        return lines;
    }

    /** Returns how many rows a terminal needs for lines that may be longer than it is wide. */
    private static int rows(List<String> lines, int width) {
        return lines.stream()
                .mapToInt(line -> Math.max(1, (line.length() + width - 1) / width))
                .sum();
    }
}
