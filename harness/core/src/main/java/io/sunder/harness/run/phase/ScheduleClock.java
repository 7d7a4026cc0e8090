package io.sunder.harness.run.phase;

import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The time by which faults are scheduled and the workload ends. It lags behind the history's time if the first
 * acknowledgement arrived after the first fault was due. Without that, a slow start would make the run vacuous.
 */
public final class ScheduleClock {
    private static final Duration FIRST_ACK_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final Supplier<Duration> historyTime;
    private final Clock clock;
    private volatile Duration delay = Duration.ZERO;
    private volatile Duration ceiling = FOREVER;

    ScheduleClock(Supplier<Duration> historyTime, Clock clock) {
        this.historyTime = historyTime;
        this.clock = clock;
    }

    /** Returns the time since the start of the workload, without the delay. */
    public Duration elapsed() {
        // The ceiling is read first, because it is lifted after the delay has grown.
        return Collections.min(List.of(ceiling, historyTime.get().minus(delay)));
    }

    /** Makes now the time zero of the schedule. */
    public void restart() {
        delay = historyTime.get();
    }

    /**
     * Waits until {@code ready} holds, and delays the schedule by the time that its first fault is then overdue. Does
     * not wait if no fault has a fixed time, or if one is due at time zero: that fault targets the first requests.
     */
    void awaitFirstAcknowledgement(List<? extends ScheduleEntry> entries, BooleanSupplier ready)
            throws InterruptedException {
        await(entries, ready, FIRST_ACK_TIMEOUT);
    }

    /**
     * Like {@link #awaitFirstAcknowledgement}, until {@code limit} at the latest. Time stands still at the first fault.
     */
    public void await(List<? extends ScheduleEntry> entries, BooleanSupplier ready, Duration limit)
            throws InterruptedException {
        Duration first = firstFixedTime(entries);
        if (first.isZero()) {
            return;
        }
        ceiling = first;
        try {
            while (!ready.getAsBoolean() && historyTime.get().minus(delay).compareTo(limit) < 0) {
                clock.sleep(POLL_INTERVAL.toNanos());
            }
        } finally {
            delay = Collections.max(List.of(delay, historyTime.get().minus(first)));
            ceiling = FOREVER;
        }
    }

    private static Duration firstFixedTime(List<? extends ScheduleEntry> entries) {
        Stream<Duration> ofFirstStep = entries.stream()
                .limit(1)
                .flatMap(
                        entry -> entry instanceof ScheduleEntry.Sleep sleep ? Stream.of(sleep.time()) : Stream.empty());
        Stream<Duration> ofFaults = entries.stream()
                .flatMap(entry -> entry instanceof FaultSpec fault && fault.anchor() instanceof Anchor.At at
                        ? Stream.of(at.time())
                        : Stream.empty());
        return Stream.concat(ofFirstStep, ofFaults)
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
