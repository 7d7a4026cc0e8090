package io.sunder.harness.run.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.run.VirtualClock;
import io.sunder.histories.history.event.NemesisEvent.PendingClient;
import io.sunder.workloads.client.ClientProgress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressWaitTest {
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(15);

    private final ClientProgress progress = new ClientProgress();
    private final ClientProgress.Client producer = progress.writer("producer 1", List.of("t-0", "t-1", "t-2"));
    private List<PendingClient> pending = List.of();

    /** Returns the seconds waited if the producer advances in the given partitions at the given seconds. */
    private long await(int stallLimitSeconds, Map<Long, String> advances) throws InterruptedException {
        VirtualClock clock = new VirtualClock(
                now -> Optional.ofNullable(advances.get(now.toSeconds())).ifPresent(producer::advanced));
        progress.start(List.of());
        pending = new ProgressWait(Duration.ofSeconds(stallLimitSeconds), RECOVERY_LIMIT, clock, () -> false)
                .await(progress);
        return clock.elapsed().toSeconds();
    }

    @Test
    void endsAsSoonAsAllHaveAdvanced() throws InterruptedException {
        assertEquals(2, await(50, Map.of(0L, "t-0", 1L, "t-1", 2L, "t-2")));
        assertEquals(List.of(), pending);
    }

    @Test
    void aSlowClientIsNotCutShort() throws InterruptedException {
        assertEquals(110, await(50, Map.of(10L, "t-0", 60L, "t-1", 110L, "t-2")));
        assertEquals(List.of(), pending);
    }

    @Test
    void outlastsTheStallLimitIfOnlySomeAdvance() throws InterruptedException {
        producer.advanced("t-1"); // before the recovery, so it does not count
        assertEquals(61, await(50, Map.of(0L, "t-0", 1L, "t-2")));
        assertEquals(List.of(new PendingClient("producer 1", false, List.of("t-1"))), pending);
    }

    @Test
    void endsAtTheRecoveryLimitIfNoneAdvances() throws InterruptedException {
        assertEquals(15, await(50, Map.of()));
    }

    @Test
    void isBoundedForVeryLongTimeouts() throws InterruptedException {
        assertEquals(120, await(3_600, Map.of(0L, "t-0")));
    }
}
