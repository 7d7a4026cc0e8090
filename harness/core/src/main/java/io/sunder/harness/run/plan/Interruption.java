package io.sunder.harness.run.plan;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A request to stop a run early, from Ctrl-C, SIGTERM or SIGHUP. The run then heals its faults, reads what it can and
 * checks the history. The history records the early stop, so the verdict is unknown at best.
 */
public final class Interruption {
    private final CountDownLatch requested = new CountDownLatch(1);
    private volatile Runnable forceAction = () -> {};
    private volatile boolean starting;
    private volatile boolean cleanupRequired;
    private Optional<UncheckedRun> unchecked = Optional.empty();

    /** Requests that the run stop. It gets a provisional verdict at once, because the JVM may be killed at any time. */
    public synchronized void request() {
        unchecked.ifPresent(UncheckedRun::saveProvisionalVerdict);
        requested.countDown();
    }

    /** Registers the current run until {@link #checked} is called. */
    public synchronized void awaitingCheck(UncheckedRun run) {
        unchecked = Optional.of(run);
        if (isRequested()) {
            run.saveProvisionalVerdict();
        }
    }

    /** Reports that the run has its verdict. Call this before saving it, so that no provisional one replaces it. */
    public synchronized void checked() {
        unchecked = Optional.empty();
    }

    /** Returns whether a stop was requested. */
    public boolean isRequested() {
        return requested.getCount() == 0;
    }

    /** Sets the action that kills the cluster if the run does not stop in time. */
    public void onForce(Runnable action) {
        forceAction = action;
    }

    /** Sets whether the cluster is starting. During startup, nothing needs a graceful shutdown. */
    public void starting(boolean value) {
        starting = value;
    }

    /** Returns whether the cluster is starting. */
    public boolean isStarting() {
        return starting;
    }

    /** Sets whether the run modifies external state: an existing cluster, or whatever the user's commands touch. */
    public void setCleanupRequired(boolean value) {
        cleanupRequired = value;
    }

    /** Returns whether a forced stop would leave active faults or topics behind in the user's environment. */
    public boolean isCleanupRequired() {
        return cleanupRequired;
    }

    /** Kills the cluster. An unchecked run closes its files first, so that they do not blame the cluster for that. */
    public void force() {
        synchronized (this) {
            unchecked.ifPresent(UncheckedRun::saveProvisionalVerdict);
            unchecked.ifPresent(UncheckedRun::abandon);
            unchecked = Optional.empty();
        }
        forceAction.run();
    }

    /**
     * Returns the history note for a run that was stopped while the workload was running.
     *
     * @param limit the planned duration of the workload
     * @param waiting the ids of required faults that had not started
     */
    public static String duringWorkload(Duration elapsed, Duration limit, List<String> waiting) {
        return "stopped at " + seconds(elapsed) + (elapsed.compareTo(limit) < 0 ? " of " + seconds(limit) : "")
                + (waiting.isEmpty() ? "" : ", before these faults were injected: " + String.join(", ", waiting));
    }

    /** Returns the history note for a run that was stopped during recovery or the final read. */
    public static String duringFinalRead(Duration elapsed) {
        return "stopped at " + seconds(elapsed) + ", before the final read completed";
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f", time.toMillis() / 1e3).replace(".0", "") + " s";
    }

    /** Waits up to {@code limit} for a stop request, and returns whether one was made. */
    public boolean await(Duration limit) throws InterruptedException {
        return requested.await(Math.max(0, limit.toNanos()), TimeUnit.NANOSECONDS);
    }

    /** Thrown when a run is stopped before its workload starts, so that there is no history to check. */
    public static final class StoppedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public StoppedException() {
            this("stopped before the workload started; there is nothing to check");
        }

        public StoppedException(String message) {
            super(message);
        }
    }
}
