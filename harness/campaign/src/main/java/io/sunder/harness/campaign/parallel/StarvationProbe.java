package io.sunder.harness.campaign.parallel;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Detects that the machine starves its threads. A thread alternately sleeps and computes, and measures how much longer
 * that takes than it should. This covers other processes, the CPU limit of a container and the pauses of this JVM.
 */
public final class StarvationProbe implements AutoCloseable {
    private static final Duration SLEEP = Duration.ofMillis(250);

    /** Longer than a time slice, because the scheduler favours a thread that has slept. */
    private static final Duration WORK = Duration.ofMillis(5);

    /** A quarter of Sunder's {@code replica.lag.time.max.ms}, and above the delays of one light run on each core. */
    private static final Duration MAX_DELAY = Duration.ofMillis(250);

    /** The beginning of each round that took too long, by its end. */
    private final NavigableMap<Instant, Instant> delays = new ConcurrentSkipListMap<>();

    private final Thread thread =
            Thread.ofPlatform().daemon().name("starvation-probe").unstarted(this::watch);

    /** Starts the thread, unless it has been started. */
    public synchronized void start() {
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    /** Returns whether the thread was delayed too long at some time in a period. */
    public boolean starvedBetween(Instant from, Instant to) {
        var next = delays.ceilingEntry(from);
        return next != null && !next.getValue().isAfter(to);
    }

    private void watch() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        try {
            while (true) {
                Instant round = Instant.now();
                long start = System.nanoTime();
                Thread.sleep(SLEEP);
                long end = threads.getCurrentThreadCpuTime() + WORK.toNanos();
                while (threads.getCurrentThreadCpuTime() < end) {
                    Thread.onSpinWait();
                }
                long delay = System.nanoTime() - start - SLEEP.plus(WORK).toNanos();
                if (delay > MAX_DELAY.toNanos()) {
                    delays.put(Instant.now(), round);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
