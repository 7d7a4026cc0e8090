package io.sunder.harness.io.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.io.console.Console.ScreenLine;
import io.sunder.harness.io.console.LiveStatus.ActiveFault;
import io.sunder.harness.io.console.LiveStatus.PartitionStatus;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class LiveStatusTest {
    @Test
    void aLogGetsOneLine() {
        assertEquals(
                "running for 12 s: 6,000 sends succeeded; active: kill",
                status(12, 6_000).line());
    }

    @Test
    void theScreenHasALineForEachFaultAndPartitionTroubleFirst() {
        assertEquals(
                List.of(
                        "[######------------------] 12 s of about 48 s",
                        "sends     6,000 (500/s) failed 1 unknown 2",
                        "polls     9 (0/s)",
                        "fault     kill on broker 1, for 3 s",
                        "orders-1  no leader, epoch 4, ISR 1 (1 of 3)",
                        "orders-0  leader 2, epoch 1, ISR 2,3 (2 of 3)"),
                status(12, 6_000).screen(status(10, 5_000)).stream()
                        .map(ScreenLine::text)
                        .toList());
    }

    @Test
    void anExpectedTimeThatHasPassedIsNotShown() {
        assertEquals("25 s", LiveStatus.progress(Duration.ofSeconds(25), Duration.ofSeconds(20)));
    }

    private static LiveStatus status(int seconds, long acknowledged) {
        return new LiveStatus(
                Duration.ofSeconds(seconds),
                Duration.ofSeconds(48),
                new LiveStatus.Tally(acknowledged, 1, 2),
                new LiveStatus.Tally(9, 0, 0),
                List.of(
                        new PartitionStatus("orders-0", OptionalInt.of(2), 1, List.of(2, 3), 3),
                        new PartitionStatus("orders-1", OptionalInt.empty(), 4, List.of(1), 3)),
                List.of(new ActiveFault("f1", "kill", List.of("broker-1"), Duration.ofSeconds(9), true)));
    }
}
