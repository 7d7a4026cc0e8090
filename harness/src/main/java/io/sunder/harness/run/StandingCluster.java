package io.sunder.harness.run;

import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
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

/** A cluster that stays up for one short run after another, each on topics of its own. For one thread. */
public final class StandingCluster implements AutoCloseable {
    private final RunSettings settings;
    private final OngoingRuns runs;
    private final Interruption stop;
    private final RunDirectory home;
    private final TestBed bed;
    private boolean ended;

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

    /**
     * Runs a scenario whose topics the cluster doesn't have, and checks its history.
     *
     * @param directory gets the scenario, the history and the log lines
     */
    public CheckedHistory play(Scenario scenario, RunDirectory directory, Script script) throws InterruptedException {
        String text = ScenarioWriter.text(scenario);
        RunDirectory.write(directory.scenario(), text);
        RunDirectory.RunLog log = new RunDirectory.RunLog(directory.log());
        try {
            run(new RunSettings(scenario, text, settings.store(), settings.engine(), settings.readyTimeout()))
                    .experiment(bed, directory, script);
            return HistoryCheck.examine(directory.history());
        } finally {
            directory.endLive();
            log.close();
        }
    }

    /** Deletes the topics of a scenario that was played. */
    public void forget(Scenario scenario) throws InterruptedException {
        for (TopicSpec topic : scenario.topics()) {
            new RunTopics(bed.brokers()).delete(topic.name());
        }
    }

    /** Ends the cluster, and gives its nodes' files to the last run, with verdict and page if that came so far. */
    public void endInto(RunDirectory directory, Optional<CheckedHistory> checked) {
        end();
        moveNodes(directory);
        checked.ifPresentOrElse(
                found -> report(directory, found), () -> run(settings).condense(directory, List.of()));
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
