package io.sunder.harness.run;

import io.sunder.harness.report.Console;
import io.sunder.workloads.client.Clock;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Runs that say nothing while they go on, several at a time, and that can all be asked to end. Each one's {@code
 * sunder.log} has what all of them log. Thread-safe.
 */
public final class OngoingRuns {
    /** Of the runs that go on; each has its own, since a run may end only what is its own. */
    private final Set<Interruption> going = ConcurrentHashMap.newKeySet();

    private volatile boolean stopped;

    public OngoingRuns() {
        // Several threads that log for the first time at once would get stand-ins for loggers.
        LoggerFactory.getILoggerFactory();
    }

    /** Carries a run out, as {@link #execute(RunSettings, Consumer)} does. */
    public ScenarioRun.Result execute(RunSettings settings) throws InterruptedException {
        return execute(settings, directory -> {});
    }

    /**
     * Carries a run out.
     *
     * @param created takes the run's folder as soon as there is one
     * @throws RunException as {@link ScenarioRun#execute}
     * @throws StoppedException if all were asked to end before its workload began
     */
    public ScenarioRun.Result execute(RunSettings settings, Consumer<RunDirectory> created)
            throws InterruptedException {
        Interruption stop = enter();
        try {
            return new ScenarioRun(settings, silent(), stop, Clock.system())
                    .execute(Instant.now(), told(settings, created));
        } finally {
            leave(stop);
        }
    }

    /** What tells one more run that it is to end. */
    Interruption enter() {
        Interruption stop = new Interruption();
        going.add(stop);
        if (stopped) {
            stop.ask();
        }
        return stop;
    }

    void leave(Interruption stop) {
        going.remove(stop);
    }

    private static Script told(RunSettings settings, Consumer<RunDirectory> created) {
        Script untold = Script.until(settings.scenario().limits().time());
        return new Script() {
            @Override
            public void created(RunDirectory directory) {
                created.accept(directory);
            }

            @Override
            public boolean isOver(Duration elapsed) {
                return untold.isOver(elapsed);
            }
        };
    }

    /** Asks all runs to end early; those that begin later end at once. */
    public void stop() {
        stopped = true;
        going.forEach(Interruption::ask);
        going.stream().filter(Interruption::isStaging).forEach(Interruption::force);
    }

    /** Whether any of them {@link Interruption#hasToCleanUp}. */
    public boolean hasToCleanUp() {
        return going.stream().anyMatch(Interruption::hasToCleanUp);
    }

    /** Ends at once what did not end when it was asked to. */
    public void force() {
        going.forEach(Interruption::force);
    }

    /** Whether they were asked to stop: then a run has shown less than it would have. */
    public boolean isStopped() {
        return stopped;
    }

    public static Console silent() {
        return new Console(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8), false, false, 80);
    }
}
