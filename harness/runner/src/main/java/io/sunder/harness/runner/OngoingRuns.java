package io.sunder.harness.runner;

import io.sunder.harness.error.RunException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.phase.ScheduleEnd;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.workloads.time.Clock;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * A set of concurrent runs that print nothing and can be stopped together. Thread-safe.
 */
public final class OngoingRuns {
    /** One for each active run, because a run may stop only its own cluster. */
    private final Set<Interruption> active = ConcurrentHashMap.newKeySet();

    private final Supplier<? extends RunResultListener> listeners;
    private volatile boolean stopped;

    /** Creates an empty set. Each run gets a new listener from {@code listeners}. */
    public OngoingRuns(Supplier<? extends RunResultListener> listeners) {
        this.listeners = listeners;
        // Initialize SLF4J now: threads that race to do so would get substitute loggers.
        LoggerFactory.getILoggerFactory();
    }

    /**
     * Executes a run.
     *
     * @param created receives the run directory as soon as it is created
     * @throws RunException as {@link ScenarioRunner#execute}
     * @throws StoppedException if {@link #stop} was called before the workload started
     */
    public RunResult execute(RunSettings settings, Consumer<RunDirectory> created) throws InterruptedException {
        return execute(settings, true, created);
    }

    /** Like {@link #execute(RunSettings, Consumer)}; see {@link ScenarioRunner#reportingIfClean}. */
    public RunResult execute(RunSettings settings, boolean reportIfClean, Consumer<RunDirectory> created)
            throws InterruptedException {
        Interruption stop = enter();
        try {
            return runner(settings, Console.silent(), stop)
                    .reportingIfClean(reportIfClean)
                    .execute(Instant.now(), listener(settings, created));
        } finally {
            leave(stop);
        }
    }

    /**
     * Records a run in an existing directory and checks its history. It writes no verdict, dumps or report, which are
     * a large part of the cost of a short run. Call {@link #conclude} if the run turns out to be worth keeping.
     *
     * @throws RunException if the harness or the simulator fails
     * @throws StoppedException if {@link #stop} was called
     */
    public CheckedHistory record(RunSettings settings, RunDirectory directory) throws InterruptedException {
        Validation.require(settings);
        Interruption stop = enter();
        try {
            return runner(settings, Console.silent(), stop).recordAndCheck(directory);
        } finally {
            leave(stop);
        }
    }

    /** Like {@link #record}, for a simulation. */
    public CheckedHistory simulate(RunSettings settings, RunDirectory directory) {
        try {
            return record(settings, directory);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RunException("interrupted during a simulation", e);
        }
    }

    /** Completes the directory of a run that {@link #record} has checked. */
    public RunResult conclude(RunSettings settings, RunDirectory directory, CheckedHistory checked) {
        Interruption stop = enter();
        try {
            return runner(settings, Console.silent(), stop).conclude(directory, checked);
        } finally {
            leave(stop);
        }
    }

    ScenarioRunner runner(RunSettings settings, Console console, Interruption stop) {
        return new ScenarioRunner(settings, console, stop, Clock.system(), listeners.get());
    }

    /** Registers a run, and returns its stop signal. */
    Interruption enter() {
        Interruption stop = new Interruption();
        active.add(stop);
        if (stopped) {
            stop.request();
        }
        return stop;
    }

    void leave(Interruption stop) {
        active.remove(stop);
    }

    private static RunListener listener(RunSettings settings, Consumer<RunDirectory> created) {
        return new ScheduleEnd(settings.scenario()) {
            @Override
            public void created(RunDirectory directory) {
                created.accept(directory);
            }
        };
    }

    /** Requests that all runs stop early. Runs that start later stop immediately. */
    public void stop() {
        stopped = true;
        active.forEach(Interruption::request);
        active.stream().filter(Interruption::isStarting).forEach(Interruption::force);
    }

    /** Returns whether {@link Interruption#isCleanupRequired} is true for any active run. */
    public boolean isCleanupRequired() {
        return active.stream().anyMatch(Interruption::isCleanupRequired);
    }

    /** Kills the clusters of all runs that have not stopped yet. */
    public void force() {
        active.forEach(Interruption::force);
    }

    /** Returns whether {@link #stop} was called, in which case runs may be incomplete. */
    public boolean isStopped() {
        return stopped;
    }
}
