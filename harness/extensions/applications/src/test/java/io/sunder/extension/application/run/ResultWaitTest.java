package io.sunder.extension.application.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.sunder.extension.application.run.ResultWait.Commitment;
import io.sunder.extension.application.run.ResultWait.Presence;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultWaitTest {
    /** Returns the second at which the wait for two results ends, given their number at each second. */
    private static int end(boolean committed, IntUnaryOperator count) {
        return end(Optional.empty(), committed ? Commitment.COMMITTED : Commitment.NONE, count);
    }

    private static int end(Optional<Duration> settle, Commitment commitment, IntUnaryOperator count) {
        return end(new ResultWait(settle, false, () -> 0), Presence.SOME_MISSING, commitment, count);
    }

    private static int end(ResultWait wait, Presence incomplete, Commitment commitment, IntUnaryOperator count) {
        return IntStream.range(0, 1_000)
                .filter(second -> wait.end(
                                Duration.ofSeconds(second),
                                Optional.of(count.applyAsInt(second)),
                                count.applyAsInt(second) >= 2 ? Presence.ALL : incomplete,
                                commitment)
                        .isPresent())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theScenariosTimeAppliesToMissingResultsAndToDuplicates() {
        assertEquals(40, end(Optional.of(Duration.ofSeconds(40)), Commitment.COMMITTED, second -> 1));
        assertEquals(40, end(Optional.of(Duration.ofSeconds(40)), Commitment.COMMITTED, second -> 2));
    }

    @Test
    void anUncommittedLastRecordDelaysOnlyALoss() {
        assertEquals(3, end(Optional.empty(), Commitment.ALMOST, second -> 2));
        assertEquals(75, end(Optional.empty(), Commitment.ALMOST, second -> 1));
    }

    @Test
    void completeResultsAreListedAgainForLateDuplicates() {
        assertEquals(3, end(true, second -> 2));
        assertEquals(15, end(false, second -> 2));
    }

    @ParameterizedTest
    @CsvSource({"0, true, 15", "30, false, 33", "30, true, 90", "70, true, 145"})
    void aLateResultIsNotLostAndAForbiddenDuplicateMayBeAsLate(int late, boolean forbidsDuplicates, int end) {
        ResultWait wait = new ResultWait(Optional.empty(), forbidsDuplicates, () -> 0);

        assertEquals(end, end(wait, Presence.SOME_MISSING, Commitment.COMMITTED, second -> second < late ? 1 : 2));
    }

    @Test
    void resultsThatOnlyAFaultFreeRunCanJudgeAreAwaitedByTheirPauses() {
        Supplier<ResultWait> wait = () -> new ResultWait(Optional.empty(), false, () -> 0);

        assertEquals(15, end(wait.get(), Presence.UNKNOWN, Commitment.COMMITTED, second -> 1));
        assertEquals(30, end(wait.get(), Presence.UNKNOWN, Commitment.COMMITTED, second -> second < 10 ? 0 : 1));
    }

    @Test
    void completeResultsThatKeepChangingEndTheWait() {
        assertEquals(5, end(true, second -> second));
    }

    @Test
    void missingResultsAreAwaitedUntilNothingChanges() {
        assertEquals(85, end(true, second -> second < 10 ? 0 : 1));
        assertEquals(75, end(false, second -> 1));
    }

    @Test
    void theTimeOfASuspendedHarnessDoesNotMakeResultsFinal() {
        for (Presence presence : Presence.values()) {
            AtomicInteger suspensions = new AtomicInteger();
            ResultWait wait = new ResultWait(Optional.of(Duration.ofSeconds(15)), false, suspensions::get);
            IntPredicate endsAt =
                    second -> wait.end(Duration.ofSeconds(second), Optional.of(1), presence, Commitment.COMMITTED)
                            .isPresent();
            assertFalse(endsAt.test(0));

            suspensions.incrementAndGet();

            assertEquals(
                    116, IntStream.range(100, 200).filter(endsAt).findFirst().orElseThrow());
        }
    }
}
