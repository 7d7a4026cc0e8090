package io.sunder.histories;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictText;
import java.nio.file.Path;

/**
 * The supported entry point for checking a saved history from Java, as {@code sunder check} does.
 *
 * <pre>{@code
 * Verdict verdict = Histories.check(Path.of("history.jsonl.zst"));
 * if (verdict.outcome() != Verdict.Outcome.VALID) {
 *     System.out.println(Histories.describe(verdict));
 * }
 * }</pre>
 */
public final class Histories {
    private Histories() {}

    /**
     * Checks a history. The verdict depends only on the file and on the protocol trace next to it, if there is one.
     * It has up to 10 examples of each kind of anomaly.
     *
     * @param file JSON Lines or Jepsen's EDN, plain or compressed with gzip or zstd
     * @throws HistoryException if the file is missing, unreadable or malformed
     */
    public static Verdict check(Path file) {
        return check(file, Findings.DEFAULT_EXAMPLES);
    }

    /**
     * Checks a history, keeping a chosen number of examples. All anomalies are counted, whatever that number.
     *
     * @param file JSON Lines or Jepsen's EDN, plain or compressed with gzip or zstd
     * @param maxExamples the maximum number of examples of each kind and class of anomaly, at least 1
     * @throws HistoryException if the file is missing, unreadable or malformed
     * @throws IllegalArgumentException if {@code maxExamples} is less than 1
     */
    public static Verdict check(Path file, int maxExamples) {
        if (maxExamples < 1) {
            throw new IllegalArgumentException("maxExamples must be at least 1, but is " + maxExamples);
        }
        return HistoryCheck.check(HistorySource.of(file), maxExamples);
    }

    /**
     * Checks a history against further requirements, as {@code --require} and {@code --contract} do.
     *
     * @throws HistoryException if the file is missing, unreadable or malformed
     */
    public static Verdict check(Path file, Requirements requirements) {
        return HistoryCheck.check(HistorySource.of(file).requiring(requirements));
    }

    /** Returns the verdict as the text that {@code sunder check} prints, without colours. */
    public static String describe(Verdict verdict) {
        return VerdictText.render(verdict, false);
    }
}
