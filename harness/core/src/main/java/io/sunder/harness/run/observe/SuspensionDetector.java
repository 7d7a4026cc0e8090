package io.sunder.harness.run.observe;

import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Detects that this process or the machine was suspended, so that the resulting client delays are not blamed on the
 * cluster. After SIGSTOP, the monotonic clock has jumped ahead. After system sleep, only the wall clock has.
 */
public final class SuspensionDetector implements AutoCloseable {
    static final Duration TICK = Duration.ofMillis(250);

    /** Well above the scheduling delay on a loaded machine with two CPUs. */
    private static final Duration MIN_SUSPENSION = Duration.ofSeconds(2);

    /**
     * A period during which the harness was suspended. Run time advances while the process is stopped, but not during
     * system sleep.
     *
     * @param from the run time of the last tick before the period, in nanoseconds
     * @param to the run time of the next tick
     * @param duration the actual duration
     */
    public record Gap(long from, long to, String cause, Duration duration) {
        /** Returns the event for the history. */
        HarnessPause event() {
            return new HarnessPause(from, to, cause);
        }

        /** Returns a description for the console. */
        String describe() {
            String seconds = String.format(Locale.ROOT, "%.1f", duration.toMillis() / 1e3);
            return cause + " for " + seconds + " s; this time is not counted against the cluster";
        }
    }

    private final LongSupplier runNanos;
    private final LongSupplier wallMillis;
    private final Thread thread;
    private long lastRun;
    private long lastWall;

    /** {@code runNanos} is the monotonic run time, and {@code wallMillis} the wall-clock time. */
    public SuspensionDetector(LongSupplier runNanos, LongSupplier wallMillis, Clock clock, Consumer<Gap> log) {
        this.runNanos = runNanos;
        this.wallMillis = wallMillis;
        this.lastRun = runNanos.getAsLong();
        this.lastWall = wallMillis.getAsLong();
        this.thread = Thread.ofPlatform().daemon().name("suspension-detector").unstarted(() -> watch(clock, log));
    }

    public void start() {
        thread.start();
    }

    private void watch(Clock clock, Consumer<Gap> log) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                clock.sleep(TICK.toNanos());
                tick().ifPresent(log);
            }
        } catch (InterruptedException e) {
            // Only close() interrupts.
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the suspension since the previous call, if any. Must be called every {@link #TICK}. */
    Optional<Gap> tick() {
        long from = lastRun;
        long wallBefore = lastWall;
        lastRun = runNanos.getAsLong();
        lastWall = wallMillis.getAsLong();
        Duration passed = Duration.ofNanos(lastRun - from);
        Duration byWall = Duration.ofMillis(lastWall - wallBefore);
        if (passed.minus(TICK).compareTo(MIN_SUSPENSION) > 0) {
            return Optional.of(new Gap(from, lastRun, "the harness was stopped", passed));
        }
        return byWall.minus(passed).compareTo(MIN_SUSPENSION) > 0
                ? Optional.of(new Gap(from, lastRun, "the machine slept", byWall))
                : Optional.empty();
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(TimeUnit.SECONDS.toMillis(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
