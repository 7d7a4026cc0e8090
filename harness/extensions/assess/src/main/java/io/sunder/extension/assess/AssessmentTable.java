package io.sunder.extension.assess;

import io.sunder.harness.campaign.runs.RunSummary.Status;
import java.util.List;
import java.util.Locale;

/** Formats the rows of an assessment for a terminal. Its columns are known before the first run has ended. */
final class AssessmentTable {

    static final List<String> COLUMNS = List.of("lost", "duplicated", "reads went back", "no writes", "no reads");

    private final String format;

    AssessmentTable(List<Failure> failures) {
        int width = failures.stream()
                .mapToInt(failure -> failure.name().length())
                .max()
                .orElse(1);
        this.format = "  %-" + width + "s %7s %10s  %-15s %9s %9s";
    }

    String heading() {
        return line("failure", COLUMNS);
    }

    String row(FailureRun run) {
        return line(run.failure().name(), cells(run));
    }

    private String line(String name, List<String> cells) {
        // The mark of a number stands behind its column.
        String lost = cells.get(0).matches(".*[*?]") ? cells.get(0) : cells.get(0) + " ";
        return String.format(Locale.ROOT, format, name, lost, cells.get(1), cells.get(2), cells.get(3), cells.get(4));
    }

    /**
     * Returns a cell for each of the {@link #COLUMNS}. A star marks a permitted loss, and a question mark an unknown
     * verdict.
     */
    static List<String> cells(FailureRun run) {
        return run.damage()
                .map(damage -> List.of(
                        number(damage.lost())
                                + (run.result().status() == Status.UNKNOWN ? "?" : damage.wasLucky() ? "*" : ""),
                        number(damage.duplicated()),
                        damage.readsWentBack() ? "yes" : "no",
                        seconds(damage.writeOutageMs()),
                        seconds(damage.readOutageMs())))
                .orElse(List.of("?", "?", "?", "?", "?"));
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    static String seconds(long ms) {
        return String.format(Locale.ROOT, ms == 0 || ms >= 9_950 ? "%.0f s" : "%.1f s", ms / 1e3);
    }
}
