package io.sunder.harness.run.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.run.observe.SuspensionDetector.Gap;
import io.sunder.histories.history.event.EventJson;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Tests suspension detection with fake monotonic and wall clocks. */
class SuspensionDetectorTest {
    private static final long MS = 1_000_000;

    private long runNanos = 5_000 * MS;
    private long wallMillis = 1_700_000_000_000L;
    private final SuspensionDetector detector =
            new SuspensionDetector(() -> runNanos, () -> wallMillis, Clock.system(), gap -> {});

    private Optional<Gap> after(long runMillis, long ofTheDay) {
        runNanos += runMillis * MS;
        wallMillis += ofTheDay;
        return detector.tick();
    }

    @Test
    void aStoppedProcessFindsItsMonotonicClockFarAhead() {
        assertEquals(Optional.empty(), after(250, 250));
        assertEquals(
                Optional.of(new Gap(5_250 * MS, 15_250 * MS, "the harness was stopped", Duration.ofSeconds(10))),
                after(10_000, 10_000));
        assertEquals(Optional.empty(), after(250, 250));
    }

    @Test
    void itsEventHasThePeriodAndTheCause() {
        assertEquals(
                "{\"id\":\"harness\",\"phase\":\"note\",\"targets\":[],\"from\":1,\"to\":5,\"by\":\"the machine slept\"}",
                new JsonMapper()
                        .writeValueAsString(
                                EventJson.write(new Gap(1, 5, "the machine slept", Duration.ofHours(1)).event())));
    }

    @Test
    void duringSystemSleepOnlyTheWallClockAdvances() {
        assertEquals(
                Optional.of(new Gap(5_000 * MS, 5_300 * MS, "the machine slept", Duration.ofMinutes(1))),
                after(300, 60_000));
        assertEquals(Optional.empty(), after(250, 250));
    }

    @Test
    void loadAndClockCorrectionsAreNotSuspensions() {
        List<Optional<Gap>> looks = new ArrayList<>();
        looks.add(after(2_250, 2_250));
        looks.add(after(250, 2_250));
        looks.add(after(250, -3_600_000));
        assertEquals(List.of(Optional.empty(), Optional.empty(), Optional.empty()), looks);
    }
}
