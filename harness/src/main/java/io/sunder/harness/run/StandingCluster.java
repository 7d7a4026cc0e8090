package io.sunder.harness.run;

import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.evidence.NodeData;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.IoReason;
import io.sunder.workloads.client.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** A cluster that stays up for one short run after another, each on topics of its own. For one thread. */
public final class StandingCluster implements AutoCloseable {
    private final RunSettings settings;
    private final OngoingRuns runs;
    private final Interruption stop;
    private final RunDirectory home;
    private final TestBed bed;
    private Optional<RunTopics> played = Optional.empty();
    private Optional<Preparation> preparation = Optional.empty();
    private boolean ended;

    /** @param rewind has the nodes' logs read again from before the topics were made: they tell who leads first */
    private record Preparation(List<TopicSpec> wanted, Future<RunTopics> topics, Runnable rewind) {}

    /**
     * Starts it.
     *
     * @param settings of whose scenario only target, cluster and what its faults need count; its store takes the nodes' files
     * @param first the folder of its first run
     * @throws FailedStartException if it never gets ready; {@code first} has its nodes' files, a verdict and a page then
     * @throws RuntimeException as the start of a run does
     */
    public StandingCluster(RunSettings settings, OngoingRuns runs, RunDirectory first) {
        this.settings = settings;
        this.runs = runs;
        this.home = RunDirectory.create(settings.store(), "cluster", Instant.now());
        this.stop = runs.enter();
        try {
            this.bed = run(settings).setUp(home);
        } catch (FailedStartException e) {
            runs.leave(stop);
            moveNodes(first);
            RunDirectory.write(first.scenario(), ScenarioWriter.text(settings.scenario()));
            e.record(settings, first, OngoingRuns.silent(), Clock.system());
            report(first, HistoryCheck.examine(first.history()));
            throw e;
        } catch (RuntimeException e) {
            runs.leave(stop);
            throw e;
        }
    }

    private ScenarioRun run(RunSettings of) {
        return new ScenarioRun(of, OngoingRuns.silent(), stop, Clock.system());
    }

    /** Where clients begin. */
    public String bootstrapServers() {
        return bed.cluster().bootstrapServers();
    }

    /** The folder of its nodes. */
    public Path nodes() {
        return home.nodes();
    }

    /** Whether it was made with what a scenario's faults need, such as small disks. One that was made for an upgrade serves once. */
    public boolean suits(Scenario scenario) {
        FaultSupport had = RunSettings.faultSupport(settings.scenario());
        return had.furtherTargets().isEmpty()
                && had.and(RunSettings.faultSupport(scenario)).equals(had);
    }

    /** Begins to make the topics of the scenario that is played next, and does not wait: the run before may still be read and checked. */
    public void prepare(Scenario next) {
        FutureTask<RunTopics> making = new FutureTask<>(() -> {
            RunTopics topics = new RunTopics(bed.brokers());
            topics.provide(next.topics(), false);
            return topics;
        });
        preparation =
                Optional.of(new Preparation(next.topics(), making, bed.logs().mark()));
        Thread thread = new Thread(making, "next-topics");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Deletes the topics of the run before, runs a scenario that has others, and checks its history.
     *
     * @param directory gets the scenario, the history and the log lines
     */
    public CheckedHistory play(Scenario scenario, RunDirectory directory, Script script) throws InterruptedException {
        String text = ScenarioWriter.text(scenario);
        RunDirectory.write(directory.scenario(), text);
        RunDirectory.RunLog log = new RunDirectory.RunLog(directory.log());
        try {
            RunTopics topics = topicsFor(scenario);
            run(new RunSettings(scenario, text, settings.store(), settings.engine(), settings.readyTimeout()))
                    .experiment(bed, topics, directory, script);
            return HistoryCheck.examine(directory.history());
        } finally {
            directory.endLive();
            log.close();
        }
    }

    private RunTopics topicsFor(Scenario scenario) throws InterruptedException {
        Optional<Preparation> begun = preparation.filter(one -> one.wanted.equals(scenario.topics()));
        preparation = Optional.empty();
        RunTopics topics = new RunTopics(bed.brokers());
        if (begun.isPresent()) {
            begun.get().rewind.run();
            try {
                topics = begun.get().topics.get();
            } catch (ExecutionException e) {
                throw new RunException(String.valueOf(e.getCause().getMessage()), e.getCause());
            }
        }
        for (String topic : played.map(RunTopics::made).orElse(List.of())) {
            topics.delete(topic);
        }
        played = Optional.of(topics);
        return topics;
    }

    /** Ends the cluster, and gives its nodes' files to the last run, with verdict and page if that came so far. */
    public void endInto(RunDirectory directory, Optional<CheckedHistory> checked) {
        end();
        moveNodes(directory);
        checked.ifPresentOrElse(
                found -> report(directory, found), () -> run(settings).condense(directory, List.of()));
    }

    /** Whether its brokers have small disks. What is on those reaches their folders only when the cluster ends. */
    public boolean hasSmallDisks() {
        return RunSettings.faultSupport(settings.scenario()).diskBytes().isPresent();
    }

    /**
     * Gives the last run its verdict, its page and a copy of the nodes' logs; the cluster goes on. The copy lacks what is on
     * {@linkplain #hasSmallDisks small disks}.
     */
    public void copyInto(RunDirectory directory, CheckedHistory checked) throws IOException {
        NodeData.copy(home.path(), directory.path());
        report(directory, checked);
    }

    private void moveNodes(RunDirectory directory) {
        try {
            Files.move(home.nodes(), directory.nodes());
        } catch (IOException e) {
            throw new RunException(directory.nodes() + " can't be written: " + IoReason.of(e), e);
        }
    }

    private void report(RunDirectory directory, CheckedHistory checked) {
        RunDirectory.write(directory.verdict(), checked.verdict().toPrettyJson() + "\n");
        run(settings).report(directory, checked);
    }

    private void end() {
        if (!ended) {
            ended = true;
            preparation.ifPresent(one -> one.topics.cancel(true));
            try {
                bed.close();
            } finally {
                runs.leave(stop);
            }
        }
    }

    /** Ends it, and removes its files. */
    @Override
    public void close() {
        end();
        home.delete();
    }
}
