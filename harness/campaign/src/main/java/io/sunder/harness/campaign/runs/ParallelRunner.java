package io.sunder.harness.campaign.runs;

import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.histories.history.SunderException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Runs trials, several at a time. An exception in a trial becomes the result of that trial, with the status
 * {@link Status#HARNESS_ERROR}, and the other trials continue. Thread-safe.
 */
public final class ParallelRunner {
    private static final long TICK_MILLIS = 500;

    /** Maximum time for stopped runs to heal their faults, stop their nodes and check their histories. */
    private static final long STOP_TIMEOUT_SECONDS = 60;

    private final OngoingRuns runs;
    private final RunExecutor executor;
    private final LongSupplier nanoTime;

    /** The work between a trial's verdict and the saving of its result. */
    @FunctionalInterface
    public interface Conclusion {
        /** Returns the result to save, and deletes the files of its run that are not needed. Must be thread-safe. */
        RunSummary apply(PlannedRun trial, RunSummary result) throws InterruptedException;
    }

    /** Creates a runner that starts a fresh cluster for each trial. {@link OngoingRuns#stop} stops the runner. */
    public ParallelRunner(OngoingRuns runs) {
        this(runs, RunExecutor.freshClusters(runs), System::nanoTime);
    }

    /**
     * Creates a runner with another way to execute trials.
     *
     * @param executor executes the trials for which no executor is given; thread-safe if several jobs use it
     * @param nanoTime the monotonic clock that times the trials
     */
    public ParallelRunner(OngoingRuns runs, RunExecutor executor, LongSupplier nanoTime) {
        this.runs = runs;
        this.executor = executor;
        this.nanoTime = nanoTime;
    }

    /** Returns whether the runner was stopped. It starts no more trials then. */
    public boolean isStopped() {
        return runs.isStopped();
    }

    /** Returns the default executor. */
    public RunExecutor executor() {
        return executor;
    }

    /**
     * Runs one trial on the calling thread, as a sample of a rate.
     *
     * @return empty if the runner was stopped, even if the partial run showed an anomaly: counting only the partial
     *     runs with anomalies would bias the rate
     */
    public Optional<RunSummary> sample(PlannedRun trial, RunExecutor executor) throws InterruptedException {
        return run(trial, executor, result -> false);
    }

    /**
     * Runs the trials in order of the list, {@code jobs} at a time, until all have ended or the runner is stopped.
     * Unlike {@link #resume}, this method saves no results.
     */
    public void runAll(List<PlannedRun> trials, int jobs, ResultListener listener) throws InterruptedException {
        listener.planned(List.of(), trials.size());
        TrialQueue queue =
                new TrialQueue(trials, new TimeBudget(TimeBudget.UNLIMITED), (trial, result) -> result, listener);
        runJobs(jobs, () -> queue, queue::tick);
    }

    /**
     * Runs the trials that have no result in the file, and appends their results. A trial that ended in a harness error
     * is run again, because the problem with the machine may be fixed by now.
     *
     * @param budget no trial starts after it is exhausted
     * @param conclusion called on the job's thread
     */
    public void resume(
            List<PlannedRun> trials,
            int jobs,
            ResultFile file,
            TimeBudget budget,
            Conclusion conclusion,
            ResultListener listener)
            throws InterruptedException {
        List<RunSummary> earlier = file
                .latest(trials.stream().map(PlannedRun::key).toList())
                .stream()
                .filter(RunSummary::hasVerdict)
                .toList();
        Set<RunKey> done = earlier.stream().map(RunSummary::key).collect(Collectors.toSet());
        List<PlannedRun> remaining =
                trials.stream().filter(trial -> !done.contains(trial.key())).toList();
        listener.planned(earlier, remaining.size());
        TrialQueue queue = new TrialQueue(
                remaining, budget, (trial, result) -> file.add(conclusion.apply(trial, result)), listener);
        runJobs(jobs, () -> queue, queue::tick);
    }

    /**
     * Runs jobs in parallel. Each job runs the trials of its source until there are no more or the runner is stopped.
     * If a source throws an exception, this method stops all runs, waits for the other jobs, and rethrows it.
     *
     * @param sources called once for each job, on the job's thread
     * @param tick called about twice a second on the calling thread, for a progress display
     */
    public void runJobs(int jobs, Supplier<? extends RunSource> sources, Runnable tick) throws InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(jobs);
        CompletionService<Boolean> completions = new ExecutorCompletionService<>(pool);
        for (int job = 0; job < jobs; job++) {
            var unused = completions.submit(() -> runJob(sources.get()));
        }
        pool.shutdown();
        int running = jobs;
        try {
            while (running > 0) {
                Future<Boolean> finished = completions.poll(TICK_MILLIS, TimeUnit.MILLISECONDS);
                if (finished == null) {
                    tick.run();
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

    private boolean runJob(RunSource source) throws InterruptedException {
        try (source) {
            while (!isStopped()) {
                Optional<PlannedRun> trial = source.next();
                if (trial.isEmpty()) {
                    break;
                }
                // A partial run cannot show that the cluster is correct, but an anomaly in it is real.
                Optional<RunSummary> result =
                        run(trial.get(), source.executor(), partial -> partial.status() == Status.INVALID);
                if (result.isPresent()) {
                    source.completed(trial.get(), result.get());
                }
            }
            return true;
        }
    }

    /** Stops the remaining runs, whose nodes would otherwise outlive the caller. */
    private void abort(ExecutorService pool) throws InterruptedException {
        runs.stop();
        if (!pool.awaitTermination(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            runs.force();
        }
    }

    /** Returns empty, and deletes the run directory, if the runner was stopped and the result does not count. */
    private Optional<RunSummary> run(PlannedRun trial, RunExecutor executor, Predicate<RunSummary> countsIfStopped)
            throws InterruptedException {
        if (isStopped()) {
            return Optional.empty();
        }
        long startNanos = nanoTime.getAsLong();
        AtomicReference<RunDirectory> created = new AtomicReference<>();
        RunSummary result;
        try {
            result = executor.execute(trial, created::set);
        } catch (RuntimeException e) {
            String message = e instanceof SunderException ? String.valueOf(e.getMessage()) : "unexpected error: " + e;
            // A stop ends a run with an exception too.
            if (!(e instanceof SunderException) && !isStopped()) {
                printStackTrace(trial.key(), e);
            }
            RunDirectory directory = created.get();
            result = RunSummary.of(trial.key(), Status.HARNESS_ERROR, trial.expected(), Map.of(), message)
                    .withRunPath(directory == null ? "" : directory.path().toString());
        }
        if (isStopped() && !countsIfStopped.test(result)) {
            result.deleteRun();
            return Optional.empty();
        }
        return Optional.of(result.withSeconds((nanoTime.getAsLong() - startNanos) / 1e9));
    }

    /** Uses standard error, because the run's directory may not exist yet, and a search may delete it. */
    private static void printStackTrace(RunKey trial, RuntimeException error) {
        String stackTrace = ExceptionUtils.getStackTrace(error);
        System.err.print(SecretSettings.maskedText(
                "sunder: unexpected error in " + trial.scenario() + " seed " + trial.seed() + ": " + stackTrace));
    }

    /** A fixed list of trials that all jobs share. */
    private final class TrialQueue implements RunSource {
        private final Iterator<PlannedRun> trials;
        private final TimeBudget budget;
        private final Conclusion save;
        private final ResultListener listener;

        TrialQueue(List<PlannedRun> trials, TimeBudget budget, Conclusion save, ResultListener listener) {
            this.trials = trials.iterator();
            this.budget = budget;
            this.save = save;
            this.listener = listener;
        }

        @Override
        public synchronized Optional<PlannedRun> next() {
            if (!trials.hasNext() || budget.isExhausted()) {
                return Optional.empty();
            }
            PlannedRun trial = trials.next();
            listener.started(trial);
            return Optional.of(trial);
        }

        @Override
        public RunExecutor executor() {
            return executor;
        }

        @Override
        public void completed(PlannedRun trial, RunSummary result) throws InterruptedException {
            RunSummary saved = save.apply(trial, result);
            synchronized (this) {
                listener.completed(trial, saved);
            }
        }

        synchronized void tick() {
            listener.tick();
        }
    }
}
