package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.decision.Result;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryAssertTest {
    private static final Path EXAMPLES = Path.of("../../histories/examples").toAbsolutePath();

    @Test
    void aHealedPartitionIsValidAndLostNothing() {
        assertThat(history("healed-partition")).isValid().hasNoLostWrites();
        assertThrows(
                AssertionError.class,
                () -> assertThat(history("healed-partition")).isInvalid());
    }

    @Test
    void aLimitOnFollowersPassesOnlyIfItWasMeasuredAndKept(@TempDir Path directory) throws IOException {
        String state = """
                {"index":%d,"time":%d000000000,"process":"observer","type":"info","f":"controller",\
                "value":{"a":{"leader":1,"epoch":0,"isr":%s}}}
                """;
        Path file = Files.writeString(
                directory.resolve("history.jsonl"),
                state.formatted(0, 1, "[1,2,3]") + state.formatted(1, 2, "[1,2]") + state.formatted(2, 5, "[1,2,3]"));
        HistoryAssert followers = assertThat(
                new History(RunResult.of(RunDirectory.of(directory), HistoryCheck.examine(file)), outcome -> {}));

        followers.hasTimeOutOfIsrAtMost(Duration.ofSeconds(3)).hasTimeOutOfIsrAtMost(Duration.ZERO, 2);
        String message = assertThrows(
                        AssertionError.class, () -> followers.hasTimeOutOfIsrAtMost(Duration.ofSeconds(2)))
                .getMessage();
        assertTrue(message.contains("broker 3 was outside the ISR for 3.0 s"), message);
        assertThrows(AssertionError.class, () -> followers.hasTimeOutOfIsrAtMost(Duration.ofHours(1), 1));
        assertThrows(AssertionError.class, () -> followers.hasFollowerLagAtMost(Duration.ofHours(1)));
        assertThrows(AssertionError.class, () -> followers.hasCatchUpAtMost(Duration.ofHours(1)));
    }

    @Test
    void aLostWriteFailsWithVerdictAndDirectory() {
        assertThat(history("lost-write")).isInvalid().has(AnomalyKind.LOST_WRITE);
        for (Runnable assertion : new Runnable[] {
            () -> assertThat(history("lost-write")).isValid(),
            () -> assertThat(history("lost-write")).hasNoLostWrites()
        }) {
            String message = assertThrows(AssertionError.class, assertion::run).getMessage();
            assertTrue(message.contains("lost-write"), message);
            assertTrue(
                    message.matches(
                            "(?s)(INVALID|FAILED)  .*1 of \\d+ acknowledged records? was lost[^\\n]*\\ncause: .*"),
                    message);
            assertTrue(
                    message.endsWith(
                            "report: " + EXAMPLES.resolve("report.html").normalize()),
                    message);
        }
    }

    @Test
    void aLossThatTheContractAllowsStillCountsAsALoss() {
        HistorySource source =
                HistorySource.of(EXAMPLES.resolve("legal-loss-acks-1.jsonl")).requiring(Requirements.CONTRACT);
        History history =
                new History(RunResult.of(RunDirectory.of(EXAMPLES), HistoryCheck.examine(source)), outcome -> {});

        assertThat(history).isValid().breaks(Guarantee.DURABILITY).upholds(Guarantee.ORDER);
        assertThrows(AssertionError.class, () -> assertThat(history).breaks(Guarantee.ORDER));
        assertThrows(AssertionError.class, () -> assertThat(history).upholds(Guarantee.REPLICATION));
        assertThrows(AssertionError.class, () -> assertThat(history).hasNoLostWrites());
    }

    @Test
    void byDefaultALossFailsAndTheMessageNamesTheSetting() {
        String message = assertThrows(
                        AssertionError.class,
                        () -> assertThat(history("legal-loss-acks-1")).isValid())
                .getMessage();

        assertTrue(message.contains("cause: Your settings allow this: acks=1"), message);
    }

    @Test
    void aRecordThatIsServedAgainAtTheEndIsNotLost() {
        assertThat(history("two-values-at-one-offset")).hasNoLostWrites().breaks(Guarantee.CONSISTENT_READS);
    }

    /** A fast consumer has read nearly every record before it is lost. */
    @Test
    void aRecordThatWasReadAndThenDisappearedIsALoss() {
        for (String name : new String[] {"vanished-read", "unclean-election"}) {
            String message = assertThrows(
                            AssertionError.class,
                            () -> assertThat(history(name)).hasNoLostWrites(),
                            name)
                    .getMessage();
            assertTrue(message.startsWith("FAILED  expected durability to hold, but it is "), message);
        }
    }

    @Test
    void anInconclusiveRunIsNeitherValidNorFreeOfLoss() {
        for (String name : new String[] {"vacuous-fault", "incomplete-final-read"}) {
            assertThat(history(name)).isUnknown();
            assertThrows(AssertionError.class, () -> assertThat(history(name)).isValid());
            assertThrows(AssertionError.class, () -> assertThat(history(name)).hasNoLostWrites());
        }
    }

    @Test
    void onlyAnAssertionOnTheOutcomeReplacesTheAutomaticCheck() {
        AtomicBoolean asserted = new AtomicBoolean();
        History duplicates = new History(result(EXAMPLES.resolve("duplicate.jsonl")), outcome -> asserted.set(true));
        assertEquals(Outcome.INVALID, duplicates.verdict().outcome());
        assertThat(duplicates).upholds(Guarantee.CONSISTENT_READS).has(AnomalyKind.DUPLICATE);
        assertThrows(AssertionError.class, () -> assertThat(duplicates).isValid());
        assertFalse(asserted.get());
        assertThat(duplicates).isInvalid();
        assertTrue(asserted.get());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            healed-partition | valid   |           | PASSED
            healed-partition | invalid |           | FAILED
            vacuous-fault    | valid   |           | UNKNOWN
            vacuous-fault    | invalid |           | UNKNOWN
            vacuous-fault    | unknown |           | PASSED
            duplicate        | valid   |           | FAILED
            duplicate        | unknown |           | FAILED
            duplicate        | invalid | DUPLICATE | PASSED
            lost-write       | invalid | DUPLICATE | FAILED
            """)
    void theAutomaticCheckComparesTheRunWithWhatIsExpected(
            String name, String verdict, AnomalyKind kind, Result result) {
        ExpectedVerdict expected = new ExpectedVerdict(
                Outcome.valueOf(verdict.toUpperCase(Locale.ROOT)), kind == null ? Set.of() : Set.of(kind));

        assertEquals(result, history(name).criterion(expected).result());
    }

    @Test
    void anExpectedViolationDoesNotHideAFaultWithoutEffect(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("history.jsonl"), """
                {"index":0,"process":1,"type":"invoke","f":"send","value":[["send","a-0",1]]}
                {"index":1,"process":1,"type":"ok","f":"send","value":[["send","a-0",[0,1]]]}
                {"index":2,"process":2,"type":"invoke","f":"poll","value":[["poll"]]}
                {"index":3,"process":2,"type":"ok","f":"poll","value":[["poll",{"a-0":[[0,1],[1,1]]}]]}
                {"index":4,"process":"nemesis","type":"info","f":"cut","value":{"id":"f1","phase":"begin","targets":["1>2"]}}
                {"index":5,"process":"nemesis","type":"info","f":"cut","value":{"id":"f1","phase":"end","targets":["1>2"]}}
                """);
        History withFault = new History(result(file), outcome -> {});

        assertEquals(Outcome.INVALID, withFault.verdict().outcome());
        assertThrows(AssertionError.class, () -> assertThat(withFault).isInvalid());
    }

    @Test
    void sundersOwnWorkloadIsNoEvidenceForTheClientsOfATest() {
        assertEquals(
                Result.UNKNOWN,
                assertThat(history("healed-partition")).clientWrites().result());
    }

    private static History history(String name) {
        return new History(result(EXAMPLES.resolve(name + ".jsonl")), outcome -> {});
    }

    private static RunResult result(Path history) {
        return RunResult.of(RunDirectory.of(EXAMPLES), HistoryCheck.examine(history));
    }
}
