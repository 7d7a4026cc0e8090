package io.sunder.extension.application.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.sunder.extension.application.run.ResultWait.Commitment;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ResultWaitTest {
    /** Returns the second at which the wait for two results ends, given their number at each second. */
    private static int end(boolean committed, IntUnaryOperator count) {
        return end(Optional.empty(), committed ? Commitment.COMMITTED : Commitment.NONE, count);
    }

    private static int end(Optional<Duration> settle, Commitment commitment, IntUnaryOperator count) {
        ResultWait wait = new ResultWait(settle, () -> 0);
        return IntStream.range(0, 1_000)
                .filter(second -> wait.end(
                                Duration.ofSeconds(second),
                                Optional.of(count.applyAsInt(second)),
                                count.applyAsInt(second) >= 2,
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

    @Test
    void completeResultsThatKeepChangingEndTheWait() {
        assertEquals(5, end(true, second -> second));
    }

    @Test
    void missingResultsAreAwaitedUntilNothingChanges() {
        assertEquals(25, end(true, second -> second < 10 ? 0 : 1));
        assertEquals(75, end(false, second -> 1));
    }

    @Test
    void theTimeOfASuspendedHarnessDoesNotMakeResultsFinal() {
        for (boolean complete : new boolean[] {false, true}) {
            AtomicInteger suspensions = new AtomicInteger();
            ResultWait wait = new ResultWait(Optional.of(Duration.ofSeconds(15)), suspensions::get);
            IntPredicate endsAt =
                    second -> wait.end(Duration.ofSeconds(second), Optional.of(1), complete, Commitment.COMMITTED)
                            .isPresent();
            assertFalse(endsAt.test(0));

            suspensions.incrementAndGet();

            assertEquals(
                    116, IntStream.range(100, 200).filter(endsAt).findFirst().orElseThrow());
        }
    }
}
