package io.sunder.harness.runner;

import io.sunder.harness.cluster.ClientAccess;
import io.sunder.harness.cluster.evidence.NodeData;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.ScenarioRun;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.directory.RunLog;
import io.sunder.harness.run.phase.FailedStartException;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.phase.TestBed;
import io.sunder.harness.run.plan.ExternalClients;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.UniqueNames;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.workloads.client.RunNames;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;

/** A cluster that is reused for a sequence of runs on the same topics. Not thread-safe. */
public final class ReusableCluster implements AutoCloseable {
    private final OngoingRuns runs;
    private final Interruption stop;
    private final RunDirectory home;
    private final TestBed bed;
    private final RunSettings settings;
    private final RunNames names = RunNames.unique();
    private final RunTopics topics;
    private boolean stopped;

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
        this.runs = runs;
        this.settings = settings;
        this.home = RunDirectory.create(settings.store(), "cluster", Instant.now());
        this.stop = runs.enter();
        try {
            this.bed = TestBed.setUp(run(settings).context(home));
        } catch (FailedStartException e) {
            runs.leave(stop);
            moveNodes(first);
            Seal.ofThisUser().write(first.scenario(), ScenarioWriter.file(settings.scenario()));
            e.record(settings, first, Console.silent(), Clock.system());
            run(settings).conclude(first, HistoryCheck.examine(first.history()));
            throw e;
        } catch (RuntimeException e) {
            runs.leave(stop);
            throw e;
        }
        this.topics = new RunTopics(bed.brokers());
    }

    private ScenarioRunner run(RunSettings runSettings) {
        return runs.runner(runSettings, Console.silent(), stop);
    }

    /** Returns the bootstrap servers. */
    public String bootstrapServers() {
        return bed.cluster().bootstrapServers();
    }

    /** Creates the topics of the scenario, which last until {@link #close}. */
    public void createLasting() throws InterruptedException {
        Scenario scenario = UniqueNames.apply(settings, names).scenario();
        bed.trace().registerTopicIds(topics.ensureCreated(scenario.topics(), !scenario.startsNodes()));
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
        Scenario named = UniqueNames.apply(given, names).scenario();
        List<TopicSpec> lasting =
                named.topics().stream().map(TopicSpec::asExisting).toList();
        ScenarioRunner runner = runs.runner(given.withScenario(named.inRun(lasting)), console, end)
                .with(clients);
        RunDirectory directory =
                RunDirectory.create(given.store(), given.scenario().name(), Instant.now());
        listener.created(directory);
        Seal.ofThisUser().write(directory.scenario(), ScenarioWriter.file(given.scenario()));
        RunLog log = new RunLog(directory.log());
        try {
            new ScenarioRun(runner.context(directory), given.scenario(), /* keepTopics= */ true)
                    .recordOn(bed, topics, listener);
        } finally {
            directory.endLive();
            log.close();
        }
        NodeData.copy(home.path(), directory.path());
        return runner.conclude(directory, HistoryCheck.examine(directory.history()));
    }

    private void moveNodes(RunDirectory directory) {
        RunException.wrapIo(
                directory.nodes() + " cannot be written", () -> Files.move(home.nodes(), directory.nodes()));
    }

    /** Stops the cluster and deletes its files. In an existing cluster, deletes the topics that were created. */
    @Override
    public void close() {
        if (!stopped) {
            stopped = true;
            try (bed) {
                if (!settings.scenario().startsNodes()) {
                    run(settings).run(home).deleteCreatedTopics(topics);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                runs.leave(stop);
            }
        }
        home.delete();
    }
}
