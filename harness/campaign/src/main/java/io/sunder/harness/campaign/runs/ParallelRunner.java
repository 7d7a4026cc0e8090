package io.sunder.harness.campaign.runs;

import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Executes planned runs, several at a time. An exception in a run becomes the outcome of that run, a
 * {@link RunOutcome.HarnessError}, and the other runs continue. Thread-safe.
 */
public final class ParallelRunner {
    private static final long TICK_MILLIS = 500;

    /** Maximum time for stopped runs to heal their faults, stop their nodes and check their histories. */
    private static final long STOP_TIMEOUT_SECONDS = 60;

    private final OngoingRuns runs;
    private final RunExecutor executor;
    private final LongSupplier nanoTime;

    /** The work between a run's verdict and the saving of its result. */
    @FunctionalInterface
    public interface Conclusion {
        /**
         * Returns the result to report or save, and deletes the files of its run that are not needed. Must be
         * thread-safe.
         */
        RunSummary apply(PlannedRun planned, RunSummary result) throws InterruptedException;
    }

    /** Creates a runner that starts a fresh cluster for each run. {@link OngoingRuns#stop} stops the runner. */
    public ParallelRunner(OngoingRuns runs) {
        this(runs, RunExecutor.freshClusters(runs), System::nanoTime);
    }

    /**
     * Creates a runner with another way to execute runs.
     *
     * @param executor must be thread-safe if several jobs use it
     * @param nanoTime the monotonic clock that times the runs
     */
    public ParallelRunner(OngoingRuns runs, RunExecutor executor, LongSupplier nanoTime) {
        this.runs = runs;
        this.executor = executor;
        this.nanoTime = nanoTime;
    }

    /** Returns whether the runner was stopped. It starts no more runs then. */
    public boolean isStopped() {
        return runs.isStopped();
    }

    /** Returns a runner with another executor, which is stopped together with this one. */
    public ParallelRunner with(RunExecutor other) {
        return new ParallelRunner(runs, other, nanoTime);
    }

    /** Starts a budget on the clock that times the runs. */
    public TimeBudget startBudget(Duration limit) {
        return new TimeBudget(limit, nanoTime);
    }

    public RunExecutor executor() {
        return executor;
    }

    /**
     * Executes one run on the calling thread, as a sample of a rate.
     *
     * @return empty if the runner was stopped, even if the partial run showed an anomaly: counting only the partial
     *     runs with anomalies would bias the rate
     */
    public Optional<RunSummary> sample(PlannedRun planned) throws InterruptedException {
        return run(planned, result -> false);
    }

    /**
     * Executes one run on the calling thread.
     *
     * @return empty if the runner was stopped, unless the partial run is invalid: it cannot show that the cluster is
     *     correct, but an anomaly in it is real
     */
    public Optional<RunSummary> test(PlannedRun planned) throws InterruptedException {
        return run(planned, partial -> partial.hasVerdict(Outcome.INVALID));
    }

    /**
     * Executes the runs in order of the list, {@code jobs} at a time, until all have ended or the runner is stopped.
     * Unlike {@link #resume}, this method saves no results.
     */
    public void runAll(List<PlannedRun> plannedRuns, int jobs, ResultListener listener) throws InterruptedException {
        listener.planned(List.of(), plannedRuns.size());
        runEach(
                RunSource.of(plannedRuns, new TimeBudget(TimeBudget.UNLIMITED)),
                jobs,
                (planned, result) -> result,
                listener);
    }

    /**
     * Executes the runs that have no result in the file, and appends their results; see
     * {@link RunSource#missingIn}.
     *
     * @param budget no run starts after it is exhausted
     * @param conclusion called on the job's thread
     */
    public void resume(
            List<PlannedRun> plannedRuns,
            int jobs,
            ResultFile file,
            TimeBudget budget,
            Conclusion conclusion,
            ResultListener listener)
            throws InterruptedException {
        runEach(
                RunSource.missingIn(file, plannedRuns, budget, listener),
                jobs,
                (planned, result) -> file.add(conclusion.apply(planned, result)),
                listener);
    }

    /**
     * Executes the runs of a source, {@code jobs} at a time, until there are no more or the runner is stopped. If the
     * source or the conclusion throws an exception, this method stops all runs, waits for them, and rethrows it.
     *
     * @param conclusion called on the job's thread; the listener receives what it returns
     */
    public void runEach(RunSource source, int jobs, Conclusion conclusion, ResultListener listener)
            throws InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(jobs);
        CompletionService<Boolean> completions = new ExecutorCompletionService<>(pool);
        for (int job = 0; job < jobs; job++) {
            var _ = completions.submit(() -> runJob(source, conclusion, listener));
        }
        pool.shutdown();
        int running = jobs;
        try {
            while (running > 0) {
                Future<Boolean> finished = completions.poll(TICK_MILLIS, TimeUnit.MILLISECONDS);
                if (finished == null) {
                    inform(listener::tick);
                } else {
                    finished.get();
                    running--;
                }
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException("a job failed: " + e.getCause(), e.getCause());
        } finally {
            if (running > 0) {
                abort(pool);
            }
        }
    }

    private boolean runJob(RunSource source, Conclusion conclusion, ResultListener listener)
            throws InterruptedException {
        while (!isStopped()) {
            Optional<PlannedRun> next = source.next();
            if (next.isEmpty()) {
                break;
            }
            PlannedRun planned = next.get();
            inform(() -> listener.started(planned));
            Optional<RunSummary> result = test(planned);
            if (result.isPresent()) {
                RunSummary concluded = conclusion.apply(planned, result.get());
                inform(() -> listener.completed(planned, concluded));
            }
        }
        return true;
    }

    /** Calls a listener, one job at a time. */
    private synchronized void inform(Runnable call) {
        call.run();
    }

    /** Stops the remaining runs, whose nodes would otherwise outlive the caller. */
    private void abort(ExecutorService pool) throws InterruptedException {
        runs.stop();
        if (!pool.awaitTermination(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            runs.force();
        }
    }

    /** Returns empty, and deletes the run directory, if the runner was stopped and the result does not count. */
    private Optional<RunSummary> run(PlannedRun planned, Predicate<RunSummary> countsIfStopped)
            throws InterruptedException {
        if (isStopped()) {
            return Optional.empty();
        }
        long startNanos = nanoTime.getAsLong();
        AtomicReference<RunDirectory> created = new AtomicReference<>();
        RunSummary result;
        try {
            result = executor.execute(planned, created::set);
        } catch (RuntimeException e) {
            String message = e instanceof SunderException ? String.valueOf(e.getMessage()) : "unexpected error: " + e;
            // A stop ends a run with an exception too.
            if (!(e instanceof SunderException) && !isStopped()) {
                printStackTrace(planned.key(), e);
            }
            RunDirectory directory = created.get();
            result = new RunSummary(
                    planned.key(),
                    planned.settings().scenario().expected(),
                    new RunOutcome.HarnessError(message),
                    0,
                    directory == null ? "" : directory.path().toString(),
                    List.of());
        }
        if (isStopped() && !countsIfStopped.test(result)) {
            result.deleteRun();
            return Optional.empty();
        }
        double seconds = (nanoTime.getAsLong() - startNanos) / 1e9;
        return Optional.of(new RunSummary(
                result.key(), result.expected(), result.outcome(), seconds, result.runPath(), result.triage()));
    }

    /** Uses standard error, because the run's directory may not exist yet, and a search may delete it. */
    private static void printStackTrace(RunKey key, RuntimeException error) {
        String stackTrace = ExceptionUtils.getStackTrace(error);
        System.err.print(SecretSettings.maskedText(
                "sunder: unexpected error in " + key.scenario() + " seed " + key.seed() + ": " + stackTrace));
    }
}
