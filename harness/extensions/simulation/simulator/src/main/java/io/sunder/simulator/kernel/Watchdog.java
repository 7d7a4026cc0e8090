package io.sunder.simulator.kernel;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Detects a simulation that is stuck in real time: a thread loops without any operation that the simulator sees, or it
 * blocks in the operating system. Such a thread cannot be stopped, so the listener must end the JVM.
 */
public final class Watchdog implements AutoCloseable {
    private static final int CHECKS_PER_TIMEOUT = 30;

    private final Thread watcher;

    /**
     * Starts watching a simulation that the calling thread is going to run.
     *
     * @param timeout the real time that one step may take; time in which the whole JVM is suspended does not count
     * @param stuck called on another thread
     */
    public Watchdog(Simulation simulation, Duration timeout, Consumer<SimulationFailure> stuck) {
        Thread carrier = Thread.currentThread();
        watcher = new Thread(() -> watch(simulation.trace(), carrier, timeout, stuck), "simulation-watchdog");
        watcher.setDaemon(true);
        watcher.start();
    }

    private static void watch(StepTrace trace, Thread carrier, Duration timeout, Consumer<SimulationFailure> stuck) {
        long steps = -1;
        for (int unchanged = 0; unchanged < CHECKS_PER_TIMEOUT; unchanged++) {
            try {
                Thread.sleep(timeout.toMillis() / CHECKS_PER_TIMEOUT);
            } catch (InterruptedException closed) {
                return;
            }
            if (trace.steps() != steps) {
                steps = trace.steps();
                unchanged = -1;
            }
        }
        String thread = trace.lastThread();
        stuck.accept(new SimulationFailure(
                thread + " has run for " + timeout.toSeconds() + " s of real time without waiting",
                thread.replaceFirst("/.*", ""),
                ThreadDump.of("\"" + thread + "\" RUNNABLE", carrier.getStackTrace()),
                null));
    }

    @Override
    public void close() {
        watcher.interrupt();
    }
}
