package io.sunder.harness.junit;

import io.sunder.harness.report.Console;
import io.sunder.harness.run.Interruption;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.run.Script;
import io.sunder.harness.run.Script.LiveRun;
import io.sunder.workloads.client.Clock;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;

/** The run of one test, on a thread of its own: it goes on until the test wants its history. */
final class TestRun implements Script, AutoCloseable {
    private static final long END_SECONDS = 60;

    private final RunSettings settings;
    private final boolean whole;
    private final Overtime overtime;
    private final Interruption stop = new Interruption();
    private final Thread atExit = new Thread(stop::force, "sunder-test-end");
    private final CompletableFuture<LiveRun> live = new CompletableFuture<>();
    private final CompletableFuture<io.sunder.harness.run.ScenarioRun.Result> result = new CompletableFuture<>();
    private volatile Optional<RunDirectory> directory = Optional.empty();
    private final AtomicInteger faults = new AtomicInteger();
    private volatile boolean wanted;
    private volatile boolean judged;

    private TestRun(RunSettings settings, boolean whole) {
        this.settings = settings;
        this.whole = whole;
        this.overtime = new Overtime(settings.scenario().limits().minAcknowledged());
    }

    /** Starts a run and returns when its workload is at work. If {@code whole}, it lasts at least until its time limit. */
    static TestRun begin(RunSettings settings, boolean whole) throws InterruptedException {
        // Several threads that log for the first time at once would get stand-ins for loggers.
        LoggerFactory.getILoggerFactory();
        TestRun run = new TestRun(settings, whole);
        Runtime.getRuntime().addShutdownHook(run.atExit);
        Thread thread = new Thread(run::conduct, "sunder-test-run");
        thread.setDaemon(true);
        thread.start();
        try {
            run.live();
            return run;
        } catch (RuntimeException | Error | InterruptedException e) {
            run.close();
            throw e;
        }
    }

    private void conduct() {
        Console silent = new Console(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8), false, false, 80);
        try {
            result.complete(new io.sunder.harness.run.ScenarioRun(settings, silent, stop, Clock.system())
                    .execute(Instant.now(), this));
            // A cluster that never got ready has a verdict, but no workload to wait for.
            live.completeExceptionally(new IllegalStateException(
                    String.join("; ", result.join().verdict().unknown())));
        } catch (InterruptedException | RuntimeException | Error e) {
            live.completeExceptionally(e);
            result.completeExceptionally(e);
        }
    }

    @Override
    public void created(RunDirectory made) {
        directory = Optional.of(made);
    }

    @Override
    public void begun(LiveRun now) {
        live.complete(now);
    }

    @Override
    public boolean isOver(Duration elapsed) {
        if (!wanted) {
            return false;
        }
        return whole
                ? elapsed.compareTo(settings.scenario().limits().time()) >= 0
                : overtime.isOver(elapsed, live.join().progress().acknowledged());
    }

    @Override
    public Duration length(Duration limit, Duration elapsed) {
        return whole && elapsed.compareTo(limit) < 0 ? limit : elapsed;
    }

    /**
     * The run as it goes on; a run that broke down throws what broke it.
     *
     * @throws IllegalStateException if it is over
     */
    LiveRun live() throws InterruptedException {
        LiveRun run = liveOrOver();
        if (result.isDone()) {
            throw new IllegalStateException("the run is over, since run.history() ends it; faults, waits and questions"
                    + " to the cluster belong before that");
        }
        return run;
    }

    /** The same for what can be told, or is without effect, when the run is over. */
    LiveRun liveOrOver() throws InterruptedException {
        if (result.isCompletedExceptionally()) {
            get(result);
        }
        return get(live);
    }

    Optional<RunDirectory> directory() {
        return directory;
    }

    /** Heals, reads everything, checks; returns the same however often it is called. */
    History finish() throws InterruptedException {
        wanted = true;
        io.sunder.harness.run.ScenarioRun.Result over = get(result);
        return new History(over.directory().path(), over.verdict(), () -> judged = true);
    }

    /** Whether the test looked at the verdict, as every assertion does. */
    boolean isJudged() {
        return judged;
    }

    /** A number that no other fault of this run has. */
    int nextFault() {
        return faults.incrementAndGet();
    }

    String expected() {
        return whole ? settings.scenario().expect() : "valid";
    }

    private <T> T get(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            String kept = directory
                    .map(folder -> "\n" + FailureNote.of(folder.path()))
                    .orElse("");
            throw new IllegalStateException("the run broke down: " + e.getCause() + kept, e.getCause());
        }
    }

    /** Ends a run that still goes on: it heals and stops its nodes within seconds. */
    @Override
    public void close() {
        stop.ask();
        if (stop.isStaging()) {
            stop.force();
        }
        try {
            result.get(END_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            // Whoever waited for the run has seen it.
            return;
        } catch (TimeoutException e) {
            stop.force();
        } catch (InterruptedException e) {
            stop.force();
            Thread.currentThread().interrupt();
        } finally {
            forgetExit();
        }
    }

    private void forgetExit() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The JVM is ending: the hook runs, and finds nothing left to do.
            return;
        }
    }

    /**
     * How long a run goes on after its test has done its part: until enough sends are acknowledged for a verdict. Else a short test
     * would be unknown on a slow machine and valid on a fast one.
     */
    static final class Overtime {
        /** A cluster that takes no writes, as under a fault that the test left on, must not keep it for ever. */
        static final Duration LONGEST = Duration.ofSeconds(10);

        private final long enough;
        private Optional<Duration> begun = Optional.empty();

        /** @param enough the scenario's least number of acknowledged sends */
        Overtime(long enough) {
            this.enough = enough;
        }

        /**
         * Whether it is over. It begins when this is first asked.
         *
         * @param elapsed since the workload's start
         * @param acknowledged sends since then
         */
        boolean isOver(Duration elapsed, long acknowledged) {
            Duration from = begun.orElse(elapsed);
            begun = Optional.of(from);
            return acknowledged >= enough || elapsed.minus(from).compareTo(LONGEST) >= 0;
        }
    }
}
