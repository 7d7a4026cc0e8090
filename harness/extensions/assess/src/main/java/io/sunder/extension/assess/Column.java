package io.sunder.extension.assess;

import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A column of an assessment's table. */
enum Column {
    LOST("lost"),
    SKIPPED("skipped"),
    FAILED("failed"),
    DUPLICATED("duplicated"),
    REORDERED("reordered"),
    WENT_BACK("reads went back"),
    NO_WRITES("no writes"),
    NO_READS("no reads");

    final String heading;

    Column(String heading) {
        this.heading = heading;
    }

    private long valueOf(Damage damage) {
        return switch (this) {
            case LOST -> damage.lost();
            case SKIPPED -> damage.skipped();
            case FAILED -> damage.failed();
            case DUPLICATED -> damage.duplicated();
            case REORDERED -> damage.reordered();
            case WENT_BACK -> damage.readsWentBack() ? 1 : 0;
            case NO_WRITES -> damage.writeOutageMs();
            case NO_READS -> damage.readOutageMs();
        };
    }

    /** Returns the column of the lost records, and those others in which one of the runs has something. */
    static List<Column> of(List<FailureRun> runs) {
        return Arrays.stream(values())
                .filter(column -> column == LOST
                        || runs.stream()
                                .flatMap(run -> run.damage().stream())
                                .anyMatch(damage -> column.valueOf(damage) > 0))
                .toList();
    }

    /**
     * Returns a cell. After the lost records, a star marks a permitted loss, and a question mark an unknown verdict.
     */
    String cell(FailureRun run) {
        if (run.damage().isEmpty()) {
            return "?";
        }
        Damage damage = run.damage().get();
        long number = valueOf(damage);
        String count = String.format(Locale.ROOT, "%,d", number);
        return switch (this) {
            case LOST -> count + (run.result().hasVerdict(Outcome.UNKNOWN) ? "?" : damage.wasLucky() ? "*" : "");
            case SKIPPED, FAILED, DUPLICATED, REORDERED -> count;
            case WENT_BACK -> number > 0 ? "yes" : "no";
            case NO_WRITES, NO_READS -> seconds(number);
        };
    }

    static String seconds(long ms) {
        return String.format(Locale.ROOT, ms == 0 || ms >= 9_950 ? "%.0f s" : "%.1f s", ms / 1e3);
    }
}
