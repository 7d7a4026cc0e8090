package io.sunder.harness.junit;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClientAccess;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.phase.RunListener.LiveRun;
import io.sunder.harness.run.plan.ExternalClients;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runner.ScenarioRunner;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The run of one test. It executes on its own thread until the test requests the history. */
final class TestRun implements RunListener, AutoCloseable {
    private static final long STOP_TIMEOUT_SECONDS = 60;

    private final RunSettings settings;
    private final boolean fullScenario;
    private final Console console;
    private final Overtime overtime;
    private final Interruption stop = new Interruption();
    private final Thread shutdownHook = new Thread(stop::force, "sunder-test-end");
    private final CompletableFuture<LiveRun> live = new CompletableFuture<>();
    private final CompletableFuture<RunResult> result = new CompletableFuture<>();
    private volatile Optional<RunDirectory> directory = Optional.empty();
    private final AtomicInteger faults = new AtomicInteger();

    private volatile List<String> clientTopics = List.of();
    private volatile TestTopics.Start topicsAtStart = TestTopics.Start.EMPTY;
    private volatile boolean addressRequested;
    private volatile boolean historyRequested;
    private volatile Optional<ExpectedVerdict> asserted = Optional.empty();
    private final List<ProcessingAssert> assertions = new CopyOnWriteArrayList<>();

    /** Executes a run, which reports to a test's run and ends early on a signal. */
    interface Execution {
        RunResult execute(Interruption stop, TestRun run) throws InterruptedException, IOException;
    }

    /** Creates a run that reports its progress to a console, and closes it at the end. */
    TestRun(RunSettings settings, boolean fullScenario, Console console) {
        this.console = console;
        this.settings = settings;
        this.fullScenario = fullScenario;
        this.overtime = new Overtime(settings.scenario().limits().minAcknowledged());
    }

    /**
     * Starts a run and waits until its workload has started. A {@code fullScenario} runs at least until its time limit.
     */
    static TestRun begin(RunSettings settings, boolean fullScenario, Console console, List<String> clientTopics)
            throws InterruptedException {
        // Only a test that has the cluster's address can have clients of its own.
        return begin(
                        settings,
                        fullScenario,
                        console,
                        (stop, run) -> new ScenarioRunner(settings, console, stop, Clock.system(), new RunReporter())
                                .with(ExternalClients.ofTest(clientTopics, () -> run.addressRequested, false))
                                .execute(Instant.now(), run))
                .withTopics(clientTopics, TestTopics.Start.EMPTY);
    }

    /** Like the other {@code begin}, for a run that need not have a cluster of its own. */
    static TestRun begin(RunSettings settings, boolean fullScenario, Console console, Execution execution)
            throws InterruptedException {
        // Initialize SLF4J first: threads that race to initialize it would get substitute loggers.
        LoggerFactory.getILoggerFactory();
        TestRun run = new TestRun(settings, fullScenario, console);
        Runtime.getRuntime().addShutdownHook(run.shutdownHook);
        Thread.ofPlatform().daemon().name("sunder-test-run").start(() -> run.execute(execution));
        try {
            run.get(run.live);
            return run;
        } catch (RuntimeException | Error | InterruptedException e) {
            run.close();
            throw e;
        }
    }

    /** Runs a scenario to its end in a simulation, so that the test can only examine the result. */
    static TestRun simulate(RunSettings settings, Console console) {
        Validation.require(settings);
        InstalledSunder sunder = InstalledSunder.get();
        TestRun run = new TestRun(settings, true, console);
        console.progressIfSlow("simulating the run");
        RunDirectory directory =
                RunDirectory.create(settings.store(), settings.scenario().name(), Instant.now());
        run.created(directory);
        try {
            sunder.simulate(settings, directory);
        } catch (InvocationTargetException e) {
            throw run.failure(e.getCause());
        }
        run.result.complete(RunResult.of(directory, HistoryCheck.examine(directory.history())));
        return run;
    }

    private void execute(Execution execution) {
        try (console) {
            result.complete(execution.execute(stop, this));
            // A cluster that never became ready has a verdict, but no workload to wait for.
            live.completeExceptionally(new IllegalStateException(
                    String.join("; ", result.join().verdict().unknownMessages())));
        } catch (InterruptedException | IOException | RuntimeException | Error e) {
            live.completeExceptionally(e);
            result.completeExceptionally(e);
        }
    }

    @Override
    public void created(RunDirectory created) {
        directory = Optional.of(created);
    }

    @Override
    public void started(LiveRun now) {
        console.endPhase();
        live.complete(now);
    }

    Console console() {
        return console;
    }

    Waits waits() {
        return new Waits(console::print, () -> liveOrEnded().nemesis().injected());
    }

    /** Returns how the test's own clients connect. */
    ClientAccess access() {
        BrokerCluster cluster = live().cluster();
        addressRequested = true;
        return new ClientAccess(cluster.bootstrapServers(), cluster.security());
    }

    String bootstrapServers(String clientGroup) {
        String servers = live().clientGroups().get(clientGroup);
        if (servers == null) {
            throw new IllegalArgumentException(
                    "there is no client group '" + clientGroup + "'; the workload's 'client-groups' are "
                            + live().scenario().clientGroups());
        }
        addressRequested = true;
        return servers;
    }

    /** Notes which topics are left to the test's clients, and where earlier tests have left them. */
    TestRun withTopics(List<String> ofClients, TestTopics.Start before) {
        clientTopics = ofClients;
        topicsAtStart = before;
        return this;
    }

    /** Returns the name of the first topic of Sunder's workload, as it is in the cluster. */
    String workloadTopic() {
        return live.thenApply(LiveRun::scenario).getNow(settings.scenario()).topics().stream()
                .map(TopicSpec::name)
                .filter(name -> !clientTopics.contains(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a reader of the topics, which the caller must close. */
    TestTopics topics() {
        return new TestTopics(access(), topicsAtStart);
    }

    @Override
    public boolean isOver(Duration elapsed) {
        if (!historyRequested) {
            return false;
        }
        boolean stepsAreOver =
                settings.scenario().endsWithSteps() && live.join().nemesis().hasFinishedSteps();
        return (fullScenario && !stepsAreOver)
                ? elapsed.compareTo(settings.scenario().limits().time()) >= 0
                : overtime.isOver(elapsed, live.join().progress().acknowledged());
    }

    @Override
    public Duration length(Duration limit, Duration elapsed) {
        return (fullScenario && !settings.scenario().endsWithSteps() && elapsed.compareTo(limit) < 0) ? limit : elapsed;
    }

    /**
     * Returns the active run, or rethrows the failure of a run that failed.
     *
     * @throws IllegalStateException if the run has ended
     */
    LiveRun live() {
        LiveRun run = liveOrEnded();
        if (result.isDone()) {
            throw new IllegalStateException(
                    "the run has ended, since run.history() was called; inject faults, wait and query"
                            + " the cluster before that call");
        }
        return run;
    }

    /** Like {@link #live}, but also succeeds after the run has ended. */
    LiveRun liveOrEnded() {
        if (settings.runtime().runsInWorker()) {
            throw new IllegalStateException("in simulation, the run ends before the test starts, and only run.history()"
                    + " and run.directory() are available; write the faults into the scenario, or use another runtime");
        }
        try {
            return result.isCompletedExceptionally()
                    ? result.thenCompose(any -> live).join()
                    : live.join();
        } catch (CompletionException e) {
            throw failure(e.getCause());
        }
    }

    Optional<RunDirectory> directory() {
        return directory;
    }

    /** Heals all faults, performs the final read and checks the history. Further calls return the same result. */
    History finish() throws InterruptedException {
        if (fullScenario && !result.isDone()) {
            console.progressIfSlow("running until the time limit of "
                    + DurationText.format(settings.scenario().limits().time()));
        }
        historyRequested = true;
        return new History(get(result), outcome -> asserted = Optional.of(outcome));
    }

    void began(ProcessingAssert assertion) {
        assertions.add(assertion);
    }

    /** Returns a criterion for each assertion that the test has begun but not completed. */
    List<Criterion> unfinishedAssertions() {
        return assertions.stream()
                .flatMap(assertion -> assertion.unfinished().stream())
                .toList();
    }

    /** Returns a fault number that is unique in this run. */
    int nextFault() {
        return faults.incrementAndGet();
    }

    /** Returns the outcome that the test has asserted, or else that which its scenario expects. */
    ExpectedVerdict expected() {
        return asserted.orElse(settings.scenario().expected());
    }

    private <T> T get(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw failure(e.getCause());
        }
    }

    private IllegalStateException failure(@Nullable Throwable cause) {
        String kept = directory
                .map(runDirectory -> "\n" + FailureNote.of(runDirectory.path()))
                .orElse("");
        return new IllegalStateException("the run failed: " + cause + kept, cause);
    }

    /** Stops the run if it is still active. It heals its faults and stops its nodes within seconds. */
    @Override
    public void close() {
        stop.request();
        if (stop.isStarting()) {
            stop.force();
        }
        try {
            result.get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            // The failure was already thrown to the test.
            return;
        } catch (TimeoutException e) {
            stop.force();
        } catch (InterruptedException e) {
            stop.force();
            Thread.currentThread().interrupt();
        } finally {
            removeShutdownHook(shutdownHook);
        }
    }

    static void removeShutdownHook(Thread shutdownHook) {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException e) {
            // The JVM is shutting down; the hook finds nothing left to do.
            return;
        }
    }

    /**
     * Extends a run after its test has finished, until enough sends are acknowledged for a verdict. Otherwise a short
     * test would be unknown on a slow machine and valid on a fast one.
     */
    static final class Overtime {
        /** Limits the extension when the cluster accepts no writes, such as under a fault that the test left active. */
        static final Duration MAX_DURATION = Duration.ofSeconds(10);

        private final long minAcknowledged;
        private Optional<Duration> startedAt = Optional.empty();

        /** Creates an extension that lasts until {@code minAcknowledged} sends have been acknowledged. */
        Overtime(long minAcknowledged) {
            this.minAcknowledged = minAcknowledged;
        }

        /**
         * Returns whether the extension has ended. The first call starts it.
         *
         * @param elapsed the time since the start of the workload
         * @param acknowledged the number of sends acknowledged in that time
         */
        boolean isOver(Duration elapsed, long acknowledged) {
            Duration from = startedAt.orElse(elapsed);
            startedAt = Optional.of(from);
            return acknowledged >= minAcknowledged || elapsed.minus(from).compareTo(MAX_DURATION) >= 0;
        }
    }
}
