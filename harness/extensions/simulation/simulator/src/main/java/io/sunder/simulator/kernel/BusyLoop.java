package io.sunder.simulator.kernel;

/**
 * Detects a thread that polls without waiting. Virtual time stands still while a thread runs, so such a thread must be
 * delayed, or whatever it polls for would never happen. The delay grows while the loop goes on.
 */
public final class BusyLoop {
    private static final int FIRST_BUDGET = 1_000_000;
    private static final int LATER_BUDGET = 20_000;
    private static final long DELAY_STEP_NANOS = 500_000;
    private static final int MAX_DELAY_STEPS = 20;

    /** An operation that a busy loop repeats. The rarer it is in other code, the more it counts. */
    public enum Work {
        SHARED_ACCESS(1),
        CLOCK_READ(50),
        /** An operation that could have waited, but returned at once. */
        POLL(20_000);

        private final int cost;

        Work(int cost) {
            this.cost = cost;
        }
    }

    private int budget = FIRST_BUDGET;
    private int delays;

    BusyLoop() {}

    /** Counts work, and returns whether the thread must be delayed now. */
    boolean add(Work work) {
        budget -= work.cost;
        return budget <= 0;
    }

    long nextDelayNanos() {
        budget = LATER_BUDGET;
        delays = Math.min(delays + 1, MAX_DELAY_STEPS);
        return delays * DELAY_STEP_NANOS;
    }

    /** Notes that the thread has waited by itself. */
    void reset() {
        budget = FIRST_BUDGET;
        delays = 0;
    }
}
