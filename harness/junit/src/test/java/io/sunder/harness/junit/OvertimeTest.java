package io.sunder.harness.junit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.junit.TestRun.Overtime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OvertimeTest {
    private static final Duration LATE = Duration.ofMinutes(2);

    private final Overtime overtime = new Overtime(100);

    @Test
    void endsImmediatelyIfEnoughSendsWereAcknowledged() {
        assertTrue(overtime.isOver(LATE, 100));
    }

    @Test
    void lastsUntilEnoughSendsAreAcknowledged() {
        assertFalse(overtime.isOver(LATE, 50));
        assertFalse(overtime.isOver(LATE.plusSeconds(1), 99));
        assertTrue(overtime.isOver(LATE.plusSeconds(2), 100));
    }

    @Test
    void endsEvenIfTheClusterAcceptsNoWrites() {
        assertFalse(overtime.isOver(LATE, 50));
        assertFalse(overtime.isOver(LATE.plus(Overtime.MAX_DURATION).minusMillis(1), 50));
        assertTrue(overtime.isOver(LATE.plus(Overtime.MAX_DURATION), 50));
    }
}
