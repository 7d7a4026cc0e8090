package io.sunder.harness.run.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class InterruptionTest {
    @Test
    void describesWhereTheRunStopped() {
        Duration at = Duration.ofMillis(12_134);
        Duration limit = Duration.ofSeconds(42);
        assertEquals("stopped at 12.1 s of 42 s", Interruption.duringWorkload(at, limit, List.of()));
        assertEquals(
                "stopped at 12.1 s of 42 s, before these faults were injected: f3, f4",
                Interruption.duringWorkload(at, limit, List.of("f3", "f4")));
        assertEquals(
                "stopped at 44.5 s, before the final read completed",
                Interruption.duringFinalRead(Duration.ofMillis(44_512)));
    }
}
