package io.sunder.harness.report;

import io.sunder.harness.io.files.StoredFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of trying the crash points of a run, which is saved with that run.
 *
 * @param headline a sentence such as "no unsafe window at 24 of 600 points"
 * @param undecided one line for each point that is neither safe nor unsafe, and for each effect without a crash
 * @param coverage the sentences that say what was tried, and what was not
 * @param cycle successive effects of one instance, which include the first window
 */
public record CrashPointSummary(
        String headline, List<Window> windows, List<String> undecided, List<String> coverage, List<Step> cycle) {
    /** The directory in the run that has the summary, the runs with crashes and the scenarios of the windows. */
    public static final String DIRECTORY = "crash-points";

    private static final String FILE = "summary.json";
    private static final StoredFormat FORMAT = new StoredFormat("sunder-crash-points", 1);

    /**
     * Successive points at which a crash is unsafe.
     *
     * @param sentence where the crash is, and what it does
     * @param details the stack frames, an example, the scenario and its confirmation
     */
    public record Window(String sentence, List<String> details) {}

    /**
     * One point of a cycle.
     *
     * @param status {@code safe}, {@code unsafe}, {@code undecided} or {@code untried}
     * @param frame the application's stack frame; empty outside a simulation
     */
    public record Step(String point, String status, String frame) {}

    /** Returns the summary in a run directory, if it has one. */
    public static Optional<CrashPointSummary> read(Path run) throws IOException {
        return FORMAT.read(file(run), CrashPointSummary.class);
    }

    public static Path file(Path run) {
        return run.resolve(DIRECTORY).resolve(FILE);
    }

    public String json() {
        return FORMAT.document(this).toString();
    }

    /** Returns the lines for the terminal that follow the headline. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Window window : windows) {
            lines.add(window.sentence());
            window.details().forEach(detail -> lines.add("    " + detail));
        }
        lines.addAll(SimulationSummary.labelled("undecided", undecided));
        lines.addAll(SimulationSummary.labelled("covers", coverage));
        return lines;
    }
}
