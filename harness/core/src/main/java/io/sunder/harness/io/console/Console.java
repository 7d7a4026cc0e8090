package io.sunder.harness.io.console;

import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Warning;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes progress to a terminal or a log. On a terminal, a status area below the regular output is redrawn in place.
 * A log gets a status line whenever it has been silent for a while. On a terminal, long lines wrap at words.
 * Thread-safe.
 */
public final class Console implements AutoCloseable {
    private static final Duration MAX_SILENCE = Duration.ofSeconds(10);
    private static final Duration VERBOSE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    private static final int LOG_SUMMARY_WIDTH = 80;
    private static final int MAX_SUMMARY_WIDTH = 120;
    private static final int DEFAULT_ROWS = 24;
    private static final int BAR_WIDTH = 24;

    /** The number of status updates over which rates are averaged. */
    private static final int RATE_WINDOW_UPDATES = 4;

    /** How much is printed. Notes and results are printed at every level. */
    public enum Verbosity {
        QUIET,
        NORMAL,
        VERBOSE
    }

    /** What the command is doing, and since when. */
    private record Phase(String description, long startNanos) {}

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

        String paint(String text, boolean enabled) {
            return enabled ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
        }
    }

    /** One line in one colour. */
    public record ScreenLine(Colour colour, String text) {}

    private final PrintStream out;
    private final boolean terminal;
    private final boolean colours;
    private final int columns;
    private final LongSupplier nanos;
    private final Deque<LiveStatus> recent = new ArrayDeque<>(List.of(LiveStatus.none()));
    private final int rows;
    private int statusLines;
    private long lastOutputNanos;
    private long lastProgressNanos;
    private Optional<Phase> phase = Optional.empty();
    private boolean showsLiveStatus = true;
    private Verbosity verbosity = Verbosity.NORMAL;
    private Optional<Consumer<String>> progressReceiver = Optional.empty();
    private Optional<Consumer<String>> detailReceiver = Optional.empty();
    private Optional<Consumer<String>> noteReceiver = Optional.empty();
    private Optional<ScheduledExecutorService> ticker = Optional.empty();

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
        this.lastOutputNanos = nanos.getAsLong();
        this.lastProgressNanos = lastOutputNanos - VERBOSE_INTERVAL.toNanos();
    }

    /** Returns a console that prints nothing. */
    public static Console silent() {
        return new Console(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8), false, false, 80);
    }

    /** Sets how much is printed, and returns this console. */
    public synchronized Console withVerbosity(Verbosity level) {
        verbosity = level;
        return this;
    }

    /**
     * Hides the {@linkplain #live status of a run}, as if another program shares the terminal, and returns this
     * console.
     */
    public synchronized Console withoutLiveStatus() {
        showsLiveStatus = false;
        return this;
    }

    /** Passes progress messages to a receiver instead of showing them, and returns this console. */
    public synchronized Console withProgressTo(Consumer<String> receiver) {
        progressReceiver = Optional.of(receiver);
        return this;
    }

    /**
     * Passes the lines of {@link #note(Warning)} to a receiver instead of printing them, and returns this console.
     */
    public synchronized Console withNotesTo(Consumer<String> receiver) {
        noteReceiver = Optional.of(receiver);
        return this;
    }

    /** Passes each {@link #detail} to a receiver instead of printing it, and returns this console. */
    public synchronized Console withDetailsTo(Consumer<String> receiver) {
        detailReceiver = Optional.of(receiver);
        return this;
    }

    /** Starts a thread that reports the duration of long phases until {@link #close}, and returns this console. */
    public synchronized Console ticking() {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("console").factory());
        long millis = TICK_INTERVAL.toMillis();
        var _ = executor.scheduleWithFixedDelay(this::tick, millis, millis, TimeUnit.MILLISECONDS);
        ticker = Optional.of(executor);
        return this;
    }

    public synchronized boolean isVerbose() {
        return verbosity == Verbosity.VERBOSE;
    }

    /** Prints a permanent line, unless the console is quiet. */
    public synchronized void print(String line) {
        if (verbosity != Verbosity.QUIET) {
            result(line);
        }
    }

    /** Prints a permanent line if the console is verbose. */
    public synchronized void detail(String line) {
        if (detailReceiver.isPresent()) {
            detailReceiver.get().accept(line);
        } else if (isVerbose()) {
            result(line);
        }
    }

    /** Prints a permanent line, even if the console is quiet. */
    public synchronized void result(String line) {
        // Only printable text has a known width.
        verbatim(
                terminal
                        ? Stream.of(Printable.lines(line, colours).split("\n", -1))
                                .flatMap(one -> WordWrap.lines(one, columns).stream())
                                .collect(Collectors.joining("\n"))
                        : line);
    }

    /** Like {@link #result}, but never wraps. Use it for JSON. */
    public synchronized void verbatim(String line) {
        clear();
        out.println(Printable.lines(line, colours));
        out.flush();
        lastOutputNanos = nanos.getAsLong();
    }

    /** Ends the current phase, and prints the summary with which a command ends. */
    public synchronized void conclude(TerminalSummary summary) {
        endPhase();
        print("");
        verbatim(render(summary));
    }

    /** Lays out a summary for this console. */
    public String render(TerminalSummary summary) {
        return String.join("\n", summary.lines(width(), colours));
    }

    /** Returns the number of columns for which text is laid out. */
    public int width() {
        return terminal ? Math.min(columns, MAX_SUMMARY_WIDTH) : LOG_SUMMARY_WIDTH;
    }

    /** Prints a command for the CI system. It is written as bytes, because text is escaped to prevent such commands. */
    public synchronized void printWorkflowCommand(String command) {
        clear();
        out.writeBytes((Printable.line(command) + "\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /** Prints a permanent line in colour. */
    public void print(ScreenLine line) {
        print(line.colour.paint(line.text, colours));
    }

    /** Prints a permanent line with the label {@code note}, even if the console is quiet. */
    public synchronized void note(Warning warning) {
        noteReceiver.orElse(this::result).accept("note      " + warning.text());
    }

    /** Prints a note in the form of an {@link #event}, even if the console is quiet. */
    public void note(Duration at, Warning warning) {
        result(highlighted(at, "note    " + warning.text()));
    }

    /**
     * Prints a highlighted line with a timestamp as it happens, such as for a fault. It is a {@link #detail}, unless
     * nothing else shows the user what is going on.
     */
    public synchronized void event(Duration at, String line) {
        if (showsLiveStatus || detailReceiver.isPresent()) {
            detail(highlighted(at, line));
        } else {
            print(highlighted(at, line));
        }
    }

    private String highlighted(Duration at, String line) {
        String text = String.format(Locale.ROOT, "  %6.1f s  %s", at.toMillis() / 1e3, line);
        return Colour.YELLOW.paint(Printable.line(text), colours);
    }

    /** Starts a phase, and shows it. On a terminal the next line replaces it; a log gets one now and then. */
    public synchronized void progress(String line) {
        if (progressReceiver.isPresent()) {
            progressReceiver.get().accept(line);
            return;
        }
        progressIfSlow(line);
        if (terminal) {
            draw(List.of(Colour.PLAIN.of(line)));
        } else if (isProgressDue()) {
            logProgress(line);
        }
    }

    /** Starts a phase that is shown only if it takes long. Repeating the current phase does not restart it. */
    public synchronized void progressIfSlow(String line) {
        if (phase.filter(current -> current.description.equals(line)).isEmpty()) {
            phase = Optional.of(new Phase(line, nanos.getAsLong()));
        }
    }

    /** Ends the current phase, and erases the status area. Call it before another program uses the terminal. */
    public synchronized void endPhase() {
        phase = Optional.empty();
        clear();
        out.flush();
    }

    /** Shows the current phase with its duration: always on a terminal, and in a log that has been silent too long. */
    synchronized void tick() {
        long now = nanos.getAsLong();
        phase.ifPresent(current -> {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(now - current.startNanos);
            String line = current.description + (seconds == 0 ? "" : " (" + seconds + " s)");
            if (terminal) {
                draw(List.of(Colour.PLAIN.of(line)));
            } else if (isSilent()) {
                logProgress(line);
            }
        });
    }

    private boolean isSilent() {
        return nanos.getAsLong() - lastOutputNanos >= MAX_SILENCE.toNanos();
    }

    private boolean isProgressDue() {
        return isSilent() || (isVerbose() && nanos.getAsLong() - lastProgressNanos >= VERBOSE_INTERVAL.toNanos());
    }

    private void logProgress(String line) {
        lastProgressNanos = nanos.getAsLong();
        print("          " + line);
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
        if (showsLiveStatus) {
            phase = Optional.empty();
            screen(lines);
        }
        if (showsLiveStatus && !terminal && isProgressDue()) {
            logProgress(status.line());
        }
        return lines.stream().map(ScreenLine::text).toList();
    }

    /** Shows lines in the status area, in place of the current phase. Does nothing if the output is not a terminal. */
    public synchronized void screen(List<ScreenLine> lines) {
        if (terminal) {
            phase = Optional.empty();
            draw(lines);
        }
    }

    /** Redraws the status area, truncated to the terminal's size. */
    private void draw(List<ScreenLine> lines) {
        if (verbosity == Verbosity.QUIET) {
            return;
        }
        List<ScreenLine> shown = new ArrayList<>(lines.subList(0, Math.min(lines.size(), rows - 2)));
        if (shown.size() < lines.size()) {
            shown.add(Colour.PLAIN.of("and " + (lines.size() - shown.size()) + " more"));
        }
        clear();
        out.print(shown.stream()
                .map(line -> line.colour.paint(truncate(line.text), colours))
                .collect(Collectors.joining("\n")));
        out.flush();
        statusLines = shown.size();
    }

    private String truncate(String line) {
        return line.length() < columns ? line : line.substring(0, Math.max(0, columns - 2)) + "\u2026";
    }

    /** Erases the status area. Writes bytes, because standard output filters control codes from text. */
    private void clear() {
        if (statusLines > 0) {
            out.writeBytes(
                    ("\r\u001b[2K" + "\u001b[A\u001b[2K".repeat(statusLines - 1)).getBytes(StandardCharsets.US_ASCII));
            statusLines = 0;
        }
    }

    /** Stops the reports of long phases, and erases the status area. The console can still print. */
    @Override
    public synchronized void close() {
        ticker.ifPresent(ScheduledExecutorService::shutdownNow);
        endPhase();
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
