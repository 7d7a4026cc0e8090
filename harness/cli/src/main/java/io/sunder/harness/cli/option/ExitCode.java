package io.sunder.harness.cli.option;

import io.sunder.harness.decision.Decision;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.SunderException;
import java.util.List;

/** Exit codes. As in Jepsen, they distinguish a violation by the target from a failure of the harness. */
public final class ExitCode {
    public static final int VALID = 0;
    /**
     * The job has failed: 1. A JVM that cannot start also exits with 1, so under the launcher script
     * Sunder exits with 101, and the script converts only that code to 1.
     */
    public static final int INVALID = ScriptGuard.isNeeded() ? 101 : 1;

    public static final int UNKNOWN = 2;
    /** Invalid arguments or input. */
    public static final int USAGE = 254;
    /** The harness itself failed. */
    public static final int HARNESS = 255;

    private ExitCode() {}

    public static int of(Decision decision) {
        return switch (decision.result()) {
            case PASSED -> VALID;
            case FAILED -> INVALID;
            case PENDING, UNKNOWN -> UNKNOWN;
            case ERROR -> HARNESS;
        };
    }

    public static int of(SunderException error) {
        return error instanceof UsageException
                        || error instanceof ScenarioException
                        || error instanceof HistoryException
                ? USAGE
                : HARNESS;
    }

    /** Returns the more severe code, in the order invalid, usage error, harness error, unknown, valid. */
    public static int worse(int one, int other) {
        List<Integer> ascending = List.of(VALID, UNKNOWN, HARNESS, USAGE, INVALID);
        return ascending.indexOf(one) >= ascending.indexOf(other) ? one : other;
    }
}
