package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.io.TempDir;

/** What the tests share that draw a small history and say what the checkers make of it. */
abstract class HistoryCases {
    @TempDir
    Path folder;

    /** A checker that looks into another key must do so in {@link Turns}, too; so each history is checked both ways. */
    Verdict verdict(String history) {
        Path file = HistoryText.write(folder, history);
        Verdict verdict = HistoryCheck.check(file);
        assertEquals(
                verdict,
                assertDoesNotThrow(
                        () -> Turns.check(HistorySource.of(file), Findings.DEFAULT_EXAMPLES, folder, 1, line -> {})),
                "in turns");
        return verdict;
    }

    /** Expected: the verdict's word, then findings as {@code kind/class*count}. */
    void expect(String expected, String history) {
        Verdict verdict = verdict(history);
        assertEquals(expected, summary(verdict), verdict::toPrettyJson);
    }

    /** The same as a test with a name. */
    DynamicTest drawn(String claim, String expected, String history) {
        return DynamicTest.dynamicTest(claim, () -> expect(expected, history));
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
