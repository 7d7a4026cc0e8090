package io.sunder.harness.runner;

import io.sunder.harness.cluster.ClientAccess;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.cluster.evidence.NodeData;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.phase.FailedStartException;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.phase.TestBed;
import io.sunder.harness.run.plan.ExternalClients;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.JvmSizing;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * A cluster that is reused for a sequence of short runs, each with its own topics or with lasting ones. Not
 * thread-safe.
 */
public final class ReusableCluster implements AutoCloseable {
    private final RunSettings settings;
    private final OngoingRuns runs;
    private final Interruption stop;
    private final RunDirectory home;
    private final TestBed bed;
    private Optional<RunTopics> previousTopics = Optional.empty();
    private Optional<Preparation> preparation = Optional.empty();
    private boolean stopped;

    /** Topics being created for the next run. {@code rewind} rewinds the server logs to include the first elections. */
    private record Preparation(List<TopicSpec> specs, Future<RunTopics> topics, Runnable rewind) {}

    /**
     * Starts the cluster.
     *
     * @param settings only the scenario's target, cluster and fault requirements are used; the store receives the
     *     nodes' files
     * @param first the directory of the first run
     * @throws FailedStartException if the cluster does not become ready; {@code first} then has the nodes' files, a
     *     verdict and a report
     * @throws RuntimeException for the same reasons as when a run starts its own cluster
     */
    public ReusableCluster(RunSettings settings, OngoingRuns runs, RunDirectory first) {
        this.settings = settings;
        this.runs = runs;
        this.home = RunDirectory.create(settings.store(), "cluster", Instant.now());
        this.stop = runs.enter();
        try {
            this.bed = TestBed.setUp(run(settings).context(home));
        } catch (FailedStartException e) {
            runs.leave(stop);
            moveNodes(first);
            Seal.ofThisUser().write(first.scenario(), ScenarioWriter.text(settings.scenario()));
            e.record(settings, first, Console.silent(), Clock.system());
            run(settings).conclusion(first).conclude(HistoryCheck.examine(first.history()));
            throw e;
        } catch (RuntimeException e) {
            runs.leave(stop);
            throw e;
        }
    }

    private ScenarioRunner run(RunSettings runSettings) {
        return new ScenarioRunner(runSettings, Console.silent(), stop, Clock.system());
    }

    /** Returns the bootstrap servers. */
    public String bootstrapServers() {
        return bed.cluster().bootstrapServers();
    }

    /** Returns the directory that contains the nodes' directories. */
    public Path nodes() {
        return home.nodes();
    }

    /**
     * Returns whether the cluster has a scenario's settings and supports its faults. A cluster for upgrades is never
     * reused, and an application, whose groups and topics have fixed names, needs a cluster of its own.
     */
    public boolean supports(Scenario scenario) {
        FaultSupport provided = settings.scenario().faultSupport();
        return scenario.cluster().equals(settings.scenario().cluster())
                && new JvmSizing(scenario).nodeOptions().equals(new JvmSizing(settings.scenario()).nodeOptions())
                && Stream.of(scenario, settings.scenario())
                        .allMatch(one -> one.workload().application().isEmpty())
                && provided.additionalTargets().isEmpty()
                && provided.and(scenario.faultSupport()).equals(provided);
    }

    /** Returns whether the protocol trace has failed for good, so that later runs would not check the invariants. */
    public boolean hasTraceFailed() {
        return bed.trace().hasFailed();
    }

    /** Starts creating the next scenario's topics in the background, while the previous run finishes. */
    public void prepare(Scenario next) {
        FutureTask<RunTopics> creation = new FutureTask<>(() -> {
            RunTopics topics = new RunTopics(bed.brokers());
            topics.ensureCreated(next.topics(), false);
            return topics;
        });
        preparation =
                Optional.of(new Preparation(next.topics(), creation, bed.logs().mark()));
        Thread thread = new Thread(creation, "next-topics");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Deletes the previous run's topics, runs a scenario with different topics, and checks its history.
     *
     * @param directory receives the scenario, the history and the log lines
     */
    public CheckedHistory execute(Scenario scenario, RunDirectory directory, RunListener listener)
            throws InterruptedException {
        String text = ScenarioWriter.text(scenario);
        Seal.ofThisUser().write(directory.scenario(), text);
        RunDirectory.RunLog log = new RunDirectory.RunLog(directory.log());
        try {
            RunTopics topics = topicsFor(scenario);
            run(new RunSettings(scenario, text, settings.store(), settings.engine(), settings.readyTimeout()))
                    .run(directory)
                    .recordOn(bed, topics, listener);
            return HistoryCheck.examine(directory.history());
        } finally {
            stop.checked();
            directory.endLive();
            log.close();
        }
    }

    /** Creates topics that last as long as the cluster. */
    public void createLasting(List<TopicSpec> topics) throws InterruptedException {
        bed.trace().registerTopicIds(new RunTopics(bed.brokers()).ensureCreated(topics, false));
    }

    /** Returns how a client of the user connects. */
    public ClientAccess access() {
        return new ClientAccess(bed.cluster().bootstrapServers(), bed.cluster().security());
    }

    /**
     * Executes a run on topics from {@link #createLasting}, and writes its verdict and report. The cluster keeps
     * running.
     *
     * @param end ends this run early
     */
    public RunResult execute(
            RunSettings given, ExternalClients clients, Console console, Interruption end, RunListener listener)
            throws InterruptedException, IOException {
        List<TopicSpec> lasting = given.scenario().topics().stream()
                .map(topic -> new TopicSpec(
                        topic.name(),
                        topic.partitions(),
                        topic.replicationFactor(),
                        topic.replicas(),
                        topic.config(),
                        true))
                .toList();
        ScenarioRunner runner = new ScenarioRunner(
                        given.withScenario(given.scenario().withTopics(lasting), given.text()),
                        console,
                        end,
                        Clock.system())
                .with(clients);
        RunDirectory directory =
                RunDirectory.create(given.store(), given.scenario().name(), Instant.now());
        listener.created(directory);
        Seal.ofThisUser().write(directory.scenario(), given.scenarioFile());
        RunDirectory.RunLog log = new RunDirectory.RunLog(directory.log());
        try {
            runner.run(directory).recordOn(bed, new RunTopics(bed.brokers()), listener);
        } finally {
            directory.endLive();
            log.close();
        }
        NodeData.copy(home.path(), directory.path());
        return runner.conclusion(directory).conclude(HistoryCheck.examine(directory.history()));
    }

    private RunTopics topicsFor(Scenario scenario) throws InterruptedException {
        Optional<Preparation> prepared = preparation.filter(one -> one.specs.equals(scenario.topics()));
        preparation = Optional.empty();
        RunTopics topics = new RunTopics(bed.brokers());
        if (prepared.isPresent()) {
            prepared.get().rewind.run();
            try {
                topics = prepared.get().topics.get();
            } catch (ExecutionException e) {
                Throwable cause = Objects.requireNonNull(e.getCause());
                throw new RunException(String.valueOf(cause.getMessage()), cause);
            }
        }
        for (String topic : previousTopics.map(RunTopics::created).orElse(List.of())) {
            topics.delete(topic);
        }
        previousTopics = Optional.of(topics);
        return topics;
    }

    /** Stops the cluster, moves the nodes' files to the last run, and writes its verdict and report if checked. */
    public void stopAndSaveTo(RunDirectory directory, Optional<CheckedHistory> checked) {
        shutDown();
        moveNodes(directory);
        RunConclusion conclusion = run(settings).conclusion(directory);
        checked.ifPresentOrElse(conclusion::conclude, () -> conclusion.condense(List.of()));
    }

    /** Returns whether the brokers have size-limited disks. Their contents are saved only when the cluster stops. */
    public boolean hasSmallDisks() {
        return settings.scenario().faultSupport().diskBytes().isPresent();
    }

    /**
     * Writes the last run's verdict and report, and copies the nodes' logs, without stopping the cluster. The copy
     * omits the contents of {@linkplain #hasSmallDisks size-limited disks}.
     */
    public void copyInto(RunDirectory directory, CheckedHistory checked) throws IOException {
        NodeData.copy(home.path(), directory.path());
        run(settings).conclusion(directory).conclude(checked);
    }

    /**
     * Dumps the partitions that have violations, without stopping the cluster. Not for
     * {@linkplain #hasSmallDisks small disks}.
     */
    public void dumpViolated(RunDirectory directory, CheckedHistory checked) throws IOException {
        NodeData.dumpViolated(home.path(), directory.path(), checked.verdict().findings());
    }

    private void moveNodes(RunDirectory directory) {
        RunException.wrapIo(
                directory.nodes() + " cannot be written", () -> Files.move(home.nodes(), directory.nodes()));
    }

    private void shutDown() {
        if (!stopped) {
            stopped = true;
            preparation.ifPresent(one -> one.topics.cancel(true));
            try {
                bed.close();
            } finally {
                runs.leave(stop);
            }
        }
    }

    /** Stops the cluster and deletes its files. */
    @Override
    public void close() {
        shutDown();
        home.delete();
    }
}
