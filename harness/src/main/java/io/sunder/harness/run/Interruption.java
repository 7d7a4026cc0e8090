package io.sunder.harness.run;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Somebody wants the run to end early: Ctrl-C, SIGTERM, or SIGHUP, as when a terminal is closed. The run heals, reads
 * what it can, checks, and ends; its history says that it was cut short, so that its verdict is unknown at best.
 */
public final class Interruption {
    private final CountDownLatch asked = new CountDownLatch(1);
    private volatile Runnable lastResort = () -> {};
    private volatile boolean staging;
    private volatile boolean foreign;

    /** Asks the run to end. */
    public void ask() {
        asked.countDown();
    }

    /** Whether the run was asked to end. */
    public boolean isAsked() {
        return asked.getCount() == 0;
    }

    /** What ends everything at once if the run does not end in time by itself. */
    void asLastResort(Runnable end) {
        lastResort = end;
    }

    /** Says whether the cluster is being set up: then there is nothing yet that would have to end in good order. */
    void staging(boolean now) {
        staging = now;
    }

    /** Whether the cluster is being set up. */
    public boolean isStaging() {
        return staging;
    }

    /** Says whether the run is changing what it has not started: a cluster that runs already, or whatever the user's commands touch. */
    void changingForeignThings(boolean now) {
        foreign = now;
    }

    /** Whether ending at once would leave something of the user's struck, or topics behind. */
    public boolean hasToCleanUp() {
        return foreign;
    }

    /** Ends everything at once. */
    public void force() {
        lastResort.run();
    }

    /**
     * How far a run was that was stopped while clients worked, as its history tells it.
     *
     * @param limit how long they were to work
     * @param waiting ids of faults that had not begun, though the run can't do without them
     */
    static String during(Duration elapsed, Duration limit, List<String> waiting) {
        return "stopped at " + seconds(elapsed) + (elapsed.compareTo(limit) < 0 ? " of " + seconds(limit) : "")
                + (waiting.isEmpty() ? "" : ", before these faults had begun: " + String.join(", ", waiting));
    }

    /** The same for a run that was stopped after that, before everything was healed and read. */
    static String inTheEnd(Duration elapsed) {
        return "stopped at " + seconds(elapsed) + ", before the final read was over";
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f", time.toMillis() / 1e3).replace(".0", "") + " s";
    }

    /** Waits for the question, at most for {@code limit}; true if it came. */
    public boolean await(Duration limit) throws InterruptedException {
        return asked.await(Math.max(0, limit.toNanos()), TimeUnit.NANOSECONDS);
    }

    /** The run was asked to stop before its workload began, so there is no history to check. */
    public static final class StoppedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        StoppedException() {
            super("stopped before the workload began; there is nothing to check");
        }
    }
}
