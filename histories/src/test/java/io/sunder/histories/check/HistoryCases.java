package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.Set;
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
     * lookup. Returns the verdict by the contract, after comparing it with that by the default requirements.
     */
    Verdict verdict(String history) {
        HistorySource source = HistorySource.of(write(history));
        Verdict byDefault = HistoryCheck.check(source);
        assertEquals(
                byDefault,
                assertDoesNotThrow(
                        () -> MultiPassCheck.check(source, Findings.DEFAULT_EXAMPLES, directory, 1, line -> {})),
                "in several passes");
        Verdict verdict = HistoryCheck.check(source.requiring(Requirements.CONTRACT));
        assertOnlyAddsViolations(verdict, byDefault);
        return verdict;
    }

    /** The default leaves no lost record valid, adds no doubt, and hides no violation of the contract. */
    private static void assertOnlyAddsViolations(Verdict byContract, Verdict byDefault) {
        assertTrue(
                byDefault.outcome() != Outcome.VALID
                        || byDefault.guarantees().records().lost() == 0,
                byDefault::toPrettyJson);
        assertTrue(byContract.unknown().containsAll(byDefault.unknown()), byDefault::toPrettyJson);
        assertTrue(
                byDefault.outcome() == byContract.outcome() || byDefault.outcome() == Outcome.INVALID,
                byDefault::toPrettyJson);
        assertEquals(kindsForbiddenByContract(byContract), kindsForbiddenByContract(byDefault));
    }

    private static Set<AnomalyKind> kindsForbiddenByContract(Verdict verdict) {
        return verdict.findings().stream()
                .filter(found -> found.classByContract() == AnomalyClass.VIOLATION)
                .map(Findings::kind)
                .collect(Collectors.toSet());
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
