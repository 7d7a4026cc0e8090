package io.sunder.harness.campaign.parallel;

import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSource;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.runs.TriageRecord.Remark;
import io.sunder.harness.runner.StoredVerdict;
import io.sunder.histories.verdict.UnknownReason.Kind;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Starts each run of a campaign when the machine has room for it, and repeats a run alone if the machine may have
 * decided its result. Thread-safe.
 */
public final class SharedMachine {
    /** How many runs need twice their share after one was repeated. */
    private static final int CAUTIOUS_RUNS = 10;

    private static final int MAX_KEPT_RUNS = 10;
    private static final long POLL_MILLIS = 200;
    private static final double ROUNDING = 1e-9;

    private final Map<String, Double> shares;
    private final boolean adapts;
    private final ParallelRunner runner;
    private final BiPredicate<Instant, Instant> starved;
    private final ResultListener listener;

    /** Runs start in their order, so that light ones cannot keep a heavy one waiting. */
    private final Deque<RunKey> waiting = new ArrayDeque<>();

    private final Map<RunKey, Started> running = new HashMap<>();
    private final List<String> remarks = new CopyOnWriteArrayList<>();
    private int cautiousRuns;

    private record Started(double share, Instant time, boolean shared) {}

    /**
     * Creates a machine without runs.
     *
     * @param shares the fraction of the machine that a run needs, by the name of its scenario
     * @param adapts whether the shares may grow after a run was repeated
     * @param starved see {@link StarvationProbe#starvedBetween}
     */
    public SharedMachine(
            Map<String, Double> shares,
            boolean adapts,
            ParallelRunner runner,
            BiPredicate<Instant, Instant> starved,
            ResultListener listener) {
        this.shares = Map.copyOf(shares);
        this.adapts = adapts;
        this.runner = runner;
        this.starved = starved;
        this.listener = listener;
    }

    /** Returns the most runs that the machine may have at a time. */
    public int jobs() {
        return shares.isEmpty() ? 1 : (int) ((1 + ROUNDING) / Collections.min(shares.values()));
    }

    /** Returns a source that waits for room. The result of each of its runs must be passed to {@link #settle}. */
    public RunSource admitting(RunSource source, TimeBudget budget) {
        return () -> {
            Optional<PlannedRun> next = source.next();
            return next.isPresent() && admit(next.get(), false, budget::isExhausted) ? next : Optional.empty();
        };
    }

    /**
     * Frees the room of a run, and returns the result that counts. A repetition does not depend on the budget, and
     * its result is final. If it is stopped, the first result stands.
     */
    public RunSummary settle(PlannedRun planned, RunSummary result) throws InterruptedException {
        Started started = release(planned.key());
        if (!mayRepeat(planned) || runner.isStopped()) {
            return result;
        }
        List<Kind> unknown = result.directory().map(StoredVerdict::unknownKinds).orElse(List.of());
        Interference interference = starved.test(started.time, endOfRecording(result))
                ? Interference.STARVED
                : started.shared ? Interference.SHARED : Interference.NONE;
        if (!interference.voids(result, unknown)) {
            return result.findings().groups().stream().anyMatch(interference::explains)
                    ? result.with(new Remark("the machine starved this run, which may explain its findings about time"))
                    : result;
        }
        String remark = "repeated alone, because "
                + (interference == Interference.STARVED ? "the machine starved it" : "other runs ran beside it")
                + "; at first " + describe(result);
        listener.repeating(result, remark);
        if (!admit(planned, true, () -> false)) {
            return result;
        }
        Optional<RunSummary> repeated = runner.test(planned);
        release(planned.key());
        if (repeated.isEmpty()) {
            return result;
        }
        // The starvation may also have been a coincidence.
        boolean keep = interference == Interference.STARVED
                && result.directory().isPresent()
                && remarks.size() < MAX_KEPT_RUNS;
        String whole = keep ? remark + "; see " + result.runPath() : remark;
        if (!keep) {
            result.deleteRun();
        }
        remarks.add(planned.key() + " was " + whole);
        return repeated.get().with(new Remark(whole));
    }

    private static String describe(RunSummary result) {
        List<String> found = Stream.concat(Stream.of(result.anomalies()), result.findings().gaps().stream())
                .filter(text -> !text.isEmpty())
                .toList();
        return (found.isEmpty() ? result.reason() : result.status() + ": " + String.join("; ", found))
                .lines()
                .findFirst()
                .orElse("");
    }

    /** A later delay, such as a pause during the check, has not affected the cluster. */
    private static Instant endOfRecording(RunSummary result) {
        return result.directory()
                .map(run -> run.history().toFile().lastModified())
                .filter(millis -> millis > 0)
                .map(Instant::ofEpochMilli)
                .orElseGet(Instant::now);
    }

    /** Returns a line for each run that was repeated. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** A simulation has a clock of its own. On an existing cluster, the user has asked only for the planned runs. */
    private static boolean mayRepeat(PlannedRun planned) {
        return planned.settings().runtime().hasRealNodes()
                && planned.settings().scenario().startsNodes();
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
                double used =
                        running.values().stream().mapToDouble(Started::share).sum();
                if (key.equals(waiting.peekFirst()) && used + share <= 1 + ROUNDING) {
                    running.replaceAll((_, other) -> new Started(other.share, other.time, true));
                    running.put(key, new Started(share, Instant.now(), !running.isEmpty()));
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

    private synchronized Started release(RunKey key) {
        notifyAll();
        return Objects.requireNonNull(running.remove(key));
    }
}
