package io.sunder.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.fault.nemesis.InjectedFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

class WaitsTest {
    private final List<String> log = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final Wait wait = new Wait("a leader", log::add, nanos::get);

    private void see(int second, String state, boolean reached) {
        nanos.set(Duration.ofSeconds(second).toNanos());
        wait.see(state, reached);
    }

    @Test
    void aShortWaitIsSilent() {
        see(0, "none", false);
        see(4, "broker-2", true);

        assertThat(log).isEmpty();
    }

    @Test
    void aLongWaitLogsItsGoalAndTheCurrentStateEveryTenSeconds() {
        for (int second = 0; second < 20; second++) {
            see(second, "state " + second, false);
        }
        see(20, "broker-2", true);

        assertThat(log)
                .containsExactly(
                        "still waiting after 5s for a leader: state 5",
                        "still waiting after 15s for a leader: state 15",
                        "waited 20s for a leader: broker-2");
    }

    @Test
    void aTimeoutListsTheFirstStateAndTheLatestChanges() {
        for (int second = 0; second < 20; second++) {
            see(second, "state " + second / 2, false);
        }

        assertThat(wait.timedOut(Duration.ofSeconds(20)))
                .containsExactly(
                        "gave up after 20s of waiting for a leader: state 9",
                        "  from 0s: state 0",
                        "  (4 more)",
                        "  from 10s: state 5",
                        "  from 12s: state 6",
                        "  from 14s: state 7",
                        "  from 16s: state 8",
                        "  from 18s: state 9");
    }

    @Test
    void aTimeoutNamesOnlyTheActiveFaults() {
        Waits waits = new Waits(
                log::add,
                () -> List.of(fault("kill", Optional.of(Duration.ofSeconds(1))), fault("pause", Optional.empty())));

        assertThatThrownBy(
                        () -> waits.until("a leader", Duration.ofMillis(1), () -> 7, any -> false, id -> "saw " + id))
                .isInstanceOf(AssertionFailedError.class)
                .hasMessageContainingAll("saw 7", "did not change", "pause on broker-1 has had no effect")
                .hasMessageNotContaining("kill");
    }

    private static InjectedFault fault(String kind, Optional<Duration> ended) {
        return new InjectedFault(
                kind,
                kind,
                Optional.empty(),
                Optional.empty(),
                List.of("broker-1"),
                Duration.ZERO,
                ended,
                Optional.empty(),
                Optional.empty());
    }
}
