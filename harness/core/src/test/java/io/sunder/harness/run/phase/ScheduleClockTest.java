package io.sunder.harness.run.phase;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.run.VirtualClock;
import io.sunder.harness.scenario.ScenarioFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleClockTest {
    /** Returns the history's and the schedule's seconds when the nemesis starts. */
    private static List<Long> start(String firstFaultAt, long firstAckSeconds) throws InterruptedException {
        VirtualClock clock = new VirtualClock(now -> {});
        ScheduleClock schedule = new ScheduleClock(clock::elapsed, clock);
        String scenario =
                "{name: s, faults: [{at: 9s, pause: 2, for: 1s}, {at: " + firstFaultAt + ", pause: 1, for: 1s}]}";
        schedule.awaitFirstAcknowledgement(
                ScenarioFile.parse("s", scenario).faults(),
                () -> clock.elapsed().toSeconds() >= firstAckSeconds);
        return List.of(clock.elapsed().toSeconds(), schedule.elapsed().toSeconds());
    }

    @Test
    void anEarlyAcknowledgementDelaysNothing() throws InterruptedException {
        assertEquals(List.of(1L, 1L), start("3s", 1));
    }

    @Test
    void aLateAcknowledgementDelaysTheWholeSchedule() throws InterruptedException {
        assertEquals(List.of(25L, 3L), start("3s", 25));
    }

    @Test
    void theWaitIsBounded() throws InterruptedException {
        assertEquals(List.of(30L, 3L), start("3s", 1_000));
    }

    @Test
    void aFaultAtTimeZeroPrecedesTheFirstAcknowledgement() throws InterruptedException {
        assertEquals(List.of(0L, 0L), start("0s", 25));
    }

    @Test
    void theTimeStandsStillAtTheFirstFaultUntilASlowClientWrites() throws InterruptedException {
        VirtualClock clock = new VirtualClock(now -> {});
        ScheduleClock schedule = new ScheduleClock(clock::elapsed, clock);
        List<Long> seen = new ArrayList<>();

        schedule.await(
                ScenarioFile.parse("s", "{name: s, faults: [{at: 3s, pause: 1, for: 1s}]}")
                        .faults(),
                () -> seen.add(schedule.elapsed().toSeconds())
                        && clock.elapsed().toSeconds() >= 50,
                Duration.ofMinutes(1));
        clock.sleep(Duration.ofSeconds(2).toNanos());

        assertEquals(
                List.of(3L, 5L),
                List.of(Collections.max(seen), schedule.elapsed().toSeconds()));
    }
}
