package io.sunder.harness.report;

import io.sunder.histories.verdict.Printable;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Writes progress to a terminal or a log. On a terminal, a status area below the regular output is redrawn in place.
 * Otherwise a status line is printed every few seconds. Thread-safe.
 */
public final class Console {
    private static final Duration PLAIN_INTERVAL = Duration.ofSeconds(5);
    private static final int DEFAULT_ROWS = 24;
    private static final int BAR_WIDTH = 24;

    /** The number of status updates over which rates are averaged. */
    private static final int RATE_WINDOW_UPDATES = 4;

    /** The colour of a line, in decreasing order of severity. */
    public enum Colour {
        RED("31"),
        YELLOW("33"),
        GREEN("32"),
        BOLD("1"),
        PLAIN("0");
        private final String code;

        Colour(String code) {
            this.code = code;
        }

        public ScreenLine of(String text) {
            return new ScreenLine(this, Printable.line(text));
        }
    }

    /** One line in one colour. */
    public record ScreenLine(Colour colour, String text) {}

    private final PrintStream out;
    private final boolean terminal;
    private final boolean colours;
    private final int columns;
    private final LongSupplier nanos;
    private LiveStatus before = LiveStatus.none();
    private final Deque<LiveStatus> recent = new ArrayDeque<>(List.of(LiveStatus.none()));
    private final int rows;
    private int statusLines;
    private Duration lastPlain = Duration.ofMinutes(-1);
    private long lastProgressNanos;
    private boolean progressPrinted;

    /** Creates a console that is {@code columns} wide. {@code terminal} says whether the output can be redrawn. */
    public Console(PrintStream out, boolean terminal, boolean colours, int columns) {
        this(out, terminal, colours, columns, DEFAULT_ROWS, System::nanoTime);
    }

    /** Creates a console with the given terminal height and a monotonic clock in nanoseconds. */
    public Console(PrintStream out, boolean terminal, boolean colours, int columns, int rows, LongSupplier nanos) {
        this.rows = rows;
        this.nanos = nanos;
        this.out = out;
        this.terminal = terminal;
        this.colours = colours;
        this.columns = columns;
    }

    /** Prints a permanent line. */
    public synchronized void print(String line) {
        clear();
        out.println(Printable.lines(line, colours));
        out.flush();
    }

    /** Prints a command for the CI system. It is written as bytes, because text is escaped to prevent such commands. */
    public synchronized void printWorkflowCommand(String command) {
        clear();
        out.writeBytes((Printable.line(command) + "\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /** Prints a permanent line in colour. */
    public void print(ScreenLine line) {
        print(painted(line.colour, line.text));
    }

    /** Prints a permanent line with the label {@code note}. */
    public void note(String message) {
        print("note      " + message);
    }

    /** Prints a highlighted line with a timestamp, such as for a fault that is injected or healed. */
    public void event(Duration at, String line) {
        String text = String.format(Locale.ROOT, "  %6.1f s  %s", at.toMillis() / 1e3, line);
        print(Colour.YELLOW.of(text));
    }

    /** Shows a progress message. On a terminal the next line replaces it; a log gets one every few seconds. */
    public synchronized void progress(String line) {
        long now = nanos.getAsLong();
        if (terminal) {
            screen(List.of(Colour.PLAIN.of(line)));
        } else if (!progressPrinted || now - lastProgressNanos >= PLAIN_INTERVAL.toNanos()) {
            progressPrinted = true;
            lastProgressNanos = now;
            print("          " + line);
        }
    }

    /**
     * Shows the status of the run. Call it several times a second.
     *
     * @return the status area as plain lines, even if the output is not a terminal
     */
    public synchronized List<String> live(LiveStatus status) {
        List<ScreenLine> lines =
                status.screen(recent.size() < RATE_WINDOW_UPDATES ? recent.element() : recent.remove());
        recent.add(status);
        screen(lines);
        if (!terminal && status.elapsed().minus(lastPlain).compareTo(PLAIN_INTERVAL) >= 0) {
            lastPlain = status.elapsed();
            print(status.line(before));
            before = status;
        }
        return lines.stream().map(ScreenLine::text).toList();
    }

    /** Redraws the status area, truncated to the terminal's size. Does nothing if the output is not a terminal. */
    public synchronized void screen(List<ScreenLine> lines) {
        if (!terminal) {
            return;
        }
        List<ScreenLine> shown = new ArrayList<>(lines.subList(0, Math.min(lines.size(), rows - 2)));
        if (shown.size() < lines.size()) {
            shown.add(Colour.PLAIN.of("and " + (lines.size() - shown.size()) + " more"));
        }
        clear();
        out.print(shown.stream()
                .map(line -> painted(line.colour, truncate(line.text)))
                .collect(Collectors.joining("\n")));
        out.flush();
        statusLines = shown.size();
    }

    private String truncate(String line) {
        return line.length() < columns ? line : line.substring(0, Math.max(0, columns - 2)) + "\u2026";
    }

    private String painted(Colour colour, String text) {
        return colours ? "\u001b[" + colour.code + "m" + text + "\u001b[0m" : text;
    }

    /** Erases the status area. Writes bytes, because standard output filters control codes from text. */
    private void clear() {
        if (statusLines > 0) {
            out.writeBytes(
                    ("\r\u001b[2K" + "\u001b[A\u001b[2K".repeat(statusLines - 1)).getBytes(StandardCharsets.US_ASCII));
            statusLines = 0;
        }
    }

    /** Returns a progress bar such as {@code [######------]}. */
    public static String bar(long done, long all) {
        int full = (int) Math.min(BAR_WIDTH, BAR_WIDTH * done / Math.max(1, all));
        return "[" + "#".repeat(full) + "-".repeat(BAR_WIDTH - full) + "]";
    }

    /** Formats a duration as minutes and seconds, such as {@code 1:05}. */
    public static String clock(Duration time) {
        return String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
    }
}
