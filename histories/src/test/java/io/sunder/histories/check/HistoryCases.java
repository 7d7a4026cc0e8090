package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests that check a small history written in the test notation. */
abstract class HistoryCases {
    @TempDir
    Path directory;

    /** Writes the files that a check reads, and returns that of the history. */
    Path write(String history) {
        return HistoryText.write(directory, history);
    }

    /**
     * Checks a history both in one pass and with {@link MultiPassCheck}, which must support every cross-partition
     * lookup.
     */
    Verdict verdict(String history) {
        Path file = write(history);
        Verdict verdict = HistoryCheck.check(file);
        assertEquals(
                verdict,
                assertDoesNotThrow(() -> MultiPassCheck.check(
                        HistorySource.of(file), Findings.DEFAULT_EXAMPLES, directory, 1, line -> {})),
                "in several passes");
        return verdict;
    }

    /** Asserts the verdict, given as the outcome followed by findings in the form {@code kind/class*count}. */
    void expect(String expected, String history) {
        Verdict verdict = verdict(history);
        assertEquals(expected, summary(verdict), verdict::toPrettyJson);
    }

    /** Asserts only the outcome of the verdict. */
    void expectOutcome(Outcome expected, String history) {
        Verdict verdict = verdict(history);
        assertEquals(expected, verdict.outcome(), verdict::toPrettyJson);
    }

    /** Asserts only the number of violations of one kind. */
    void expectViolations(int expected, AnomalyKind kind, String history) {
        Verdict verdict = verdict(history);
        assertEquals(expected, verdict.count(kind, AnomalyClass.VIOLATION), verdict::toPrettyJson);
    }

    /** Returns {@link #expect} as a named test. */
    DynamicTest historyCase(String title, String expected, String history) {
        return DynamicTest.dynamicTest(title, () -> expect(expected, history));
    }

    static String summary(Verdict verdict) {
        return Stream.concat(
                        Stream.of(verdict.outcome().json()),
                        verdict.findings().stream().map(HistoryCases::summary))
                .collect(Collectors.joining(" "));
    }

    private static String summary(Findings found) {
        return found.kind().json() + "/" + found.anomalyClass().json() + "*" + found.count();
    }
}
