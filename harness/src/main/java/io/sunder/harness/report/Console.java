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
 * The terminal, or the log that stands in for it. On a terminal a screen below the lines that stay is
 * rewritten in place; elsewhere a line is printed every few seconds. Thread-safe.
 */
public final class Console {
    private static final Duration PLAIN_INTERVAL = Duration.ofSeconds(5);
    private static final int STANDARD_ROWS = 24;
    private static final int BAR = 24;

    /** Over so many looks the screen's rates are taken. */
    private static final int LOOKS = 4;

    /** How a line stands out, the most alarming first. */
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
    private final Deque<LiveStatus> lately = new ArrayDeque<>(List.of(LiveStatus.none()));
    private final int rows;
    private int linesStanding;
    private Duration lastPlain = Duration.ofMinutes(-1);
    private long lastWorking;
    private boolean hasWorked;

    /**
     * @param out where to print
     * @param terminal whether a person sees it as it is rewritten
     * @param colours whether to colour words
     * @param columns the terminal's width
     */
    public Console(PrintStream out, boolean terminal, boolean colours, int columns) {
        this(out, terminal, colours, columns, STANDARD_ROWS, System::nanoTime);
    }

    /** The same for a terminal of so many rows, with a monotonic clock in nanoseconds. */
    public Console(PrintStream out, boolean terminal, boolean colours, int columns, int rows, LongSupplier nanos) {
        this.rows = rows;
        this.nanos = nanos;
        this.out = out;
        this.terminal = terminal;
        this.colours = colours;
        this.columns = columns;
    }

    public boolean colours() {
        return colours;
    }

    /** A line that stays. */
    public synchronized void say(String line) {
        clear();
        out.println(Printable.lines(line, colours));
        out.flush();
    }

    /** The same in a colour. */
    public void say(ScreenLine line) {
        say(painted(line.colour, line.text));
    }

    /** A line about something that strikes or ends, set off from the rest. */
    public void event(Duration at, String line) {
        String text = String.format(Locale.ROOT, "  %6.1f s  %s", at.toMillis() / 1e3, line);
        say(Colour.YELLOW.of(text));
    }

    /** Work that goes on: replaced by the next line on a terminal, printed every few seconds at most elsewhere. */
    public synchronized void working(String line) {
        long now = nanos.getAsLong();
        if (terminal) {
            screen(List.of(Colour.PLAIN.of(line)));
        } else if (!hasWorked || now - lastWorking >= PLAIN_INTERVAL.toNanos()) {
            hasWorked = true;
            lastWorking = now;
            say("          " + line);
        }
    }

    /**
     * The state of the run; call it a few times a second.
     *
     * @return its screen as plain lines, terminal or not
     */
    public synchronized List<String> live(LiveStatus status) {
        List<ScreenLine> lines = status.screen(lately.size() < LOOKS ? lately.element() : lately.remove());
        lately.add(status);
        screen(lines);
        if (!terminal && status.elapsed().minus(lastPlain).compareTo(PLAIN_INTERVAL) >= 0) {
            lastPlain = status.elapsed();
            say(status.line(before));
            before = status;
        }
        return lines.stream().map(ScreenLine::text).toList();
    }

    /** Shows lines in place of those shown before, as far as they fit; nothing where it is no terminal. */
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
                .map(line -> painted(line.colour, fitting(line.text)))
                .collect(Collectors.joining("\n")));
        out.flush();
        linesStanding = shown.size();
    }

    private String fitting(String line) {
        return line.length() < columns ? line : line.substring(0, Math.max(0, columns - 2)) + "\u2026";
    }

    private String painted(Colour colour, String text) {
        return colours ? "\u001b[" + colour.code + "m" + text + "\u001b[0m" : text;
    }

    /** As bytes, since standard output lets no control codes through as text. */
    private void clear() {
        if (linesStanding > 0) {
            out.writeBytes(("\r\u001b[2K" + "\u001b[A\u001b[2K".repeat(linesStanding - 1))
                    .getBytes(StandardCharsets.US_ASCII));
            linesStanding = 0;
        }
    }

    /** Such as {@code [######------]}. */
    public static String bar(long done, long all) {
        int full = (int) Math.min(BAR, BAR * done / Math.max(1, all));
        return "[" + "#".repeat(full) + "-".repeat(BAR - full) + "]";
    }

    /** Minutes and seconds: {@code 1:05}. */
    public static String clock(Duration time) {
        return String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
    }
}
