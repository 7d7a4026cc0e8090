package io.sunder.harness.campaign.parallel;

import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSource;
import io.sunder.harness.campaign.runs.TimeBudget;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Starts each run of a campaign when the machine has room for it. Thread-safe. */
public final class SharedMachine {
    /** How many runs need twice their share after one was repeated. */
    private static final int CAUTIOUS_RUNS = 10;

    private static final long POLL_MILLIS = 200;
    private static final double ROUNDING = 1e-9;

    private final Map<String, Double> shares;
    private final boolean adapts;
    private final ParallelRunner runner;

    /** Runs start in their order, so that light ones cannot keep a heavy one waiting. */
    private final Deque<RunKey> waiting = new ArrayDeque<>();

    private final Map<RunKey, Stay> running = new HashMap<>();
    private int cautiousRuns;

    /** The room of a run, and whether another run has been beside it. */
    record Stay(double share, Instant since, boolean shared) {}

    /**
     * Creates a machine without runs.
     *
     * @param shares the fraction of the machine that a run needs, by the name of its scenario
     * @param adapts whether the shares may grow after a run was repeated
     */
    public SharedMachine(Map<String, Double> shares, boolean adapts, ParallelRunner runner) {
        this.shares = Map.copyOf(shares);
        this.adapts = adapts;
        this.runner = runner;
    }

    /** Returns the most runs that the machine may have at a time. */
    public int jobs() {
        return shares.isEmpty() ? 1 : (int) ((1 + ROUNDING) / Collections.min(shares.values()));
    }

    /** Returns a source that waits for room. Each of its results must be passed to {@link Repetitions#settle}. */
    public RunSource admitting(RunSource source, TimeBudget budget) {
        return () -> {
            Optional<PlannedRun> next = source.next();
            return next.isPresent() && admit(next.get(), false, budget::isExhausted) ? next : Optional.empty();
        };
    }

    /** Waits until no run is left, before all that wait. Returns false if the campaign was stopped. */
    boolean admitAlone(PlannedRun planned) throws InterruptedException {
        return admit(planned, true, () -> false);
    }

    /** Waits until a run may start, and returns false if it should no longer do so. */
    private synchronized boolean admit(PlannedRun planned, boolean alone, BooleanSupplier tooLate)
            throws InterruptedException {
        RunKey key = planned.key();
        if (alone) {
            waiting.addFirst(key);
            cautiousRuns = adapts ? CAUTIOUS_RUNS + 1 : 0;
        } else {
            waiting.addLast(key);
        }
        try {
            while (!runner.isStopped() && !tooLate.getAsBoolean()) {
                double own = Objects.requireNonNull(shares.get(key.scenario()));
                double share = alone ? 1 : Math.min(1, cautiousRuns > 0 ? 2 * own : own);
                double used = running.values().stream().mapToDouble(Stay::share).sum();
                if (key.equals(waiting.peekFirst()) && used + share <= 1 + ROUNDING) {
                    running.replaceAll((_, other) -> new Stay(other.share, other.since, true));
                    running.put(key, new Stay(share, Instant.now(), !running.isEmpty()));
                    cautiousRuns = Math.max(0, cautiousRuns - 1);
                    return true;
                }
                wait(POLL_MILLIS);
            }
            return false;
        } finally {
            waiting.remove(key);
            notifyAll();
        }
    }

    synchronized Stay release(RunKey key) {
        notifyAll();
        return Objects.requireNonNull(running.remove(key));
    }
}
