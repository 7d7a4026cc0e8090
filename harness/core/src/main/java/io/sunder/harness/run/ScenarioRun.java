package io.sunder.harness.run;

import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.evidence.ServerLogs;
import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.link.trace.TraceRecorder;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.admin.RunGroups;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.directory.RunLog;
import io.sunder.harness.run.directory.RunSecrets;
import io.sunder.harness.run.observe.ContractObserver;
import io.sunder.harness.run.observe.ControllerObserver;
import io.sunder.harness.run.observe.NodeJournal;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.observe.ProxyWatch;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.run.phase.FailedStartException;
import io.sunder.harness.run.phase.RunClients;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.phase.TestBed;
import io.sunder.harness.run.phase.TopicSetup;
import io.sunder.harness.run.phase.WorkloadPhase;
import io.sunder.harness.run.plan.ClusterTimeouts;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunHeader;
import io.sunder.harness.run.plan.RunProvenance;
import io.sunder.harness.run.plan.RunWorkload;
import io.sunder.harness.run.plan.TopicContracts;
import io.sunder.harness.run.plan.UncheckedRun;
import io.sunder.harness.run.plan.WorkerRuntime;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.RunHeading;
import io.sunder.histories.history.event.ObserverEvent.Source;
import io.sunder.histories.verdict.Warning.Advice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One execution of a scenario. It starts a cluster behind links, and records the {@link WorkloadPhase}. Its caller
 * checks, diagnoses and reports. All processes that it started have stopped when it returns.
 *
 * @param written the scenario before its random faults were drawn
 * @param keepTopics whether the topics and groups that the run creates stay in an existing cluster
 */
public record ScenarioRun(RunContext run, Scenario written, boolean keepTopics) {
    private static final Logger LOG = LoggerFactory.getLogger(ScenarioRun.class);

    private static final Duration LOG_POLL_INTERVAL = Duration.ofMillis(250);

    /**
     * Records the history.
     *
     * @throws RunException if the harness fails
     * @throws StoppedException if a stop was requested before the workload started
     */
    public void execute(RunListener listener) throws InterruptedException {
        boolean inWorker = run.settings().runtime().runsInWorker();
        run.directory().showLive(List.of(inWorker ? "simulating" : "starting the cluster"));
        try (var _ = new RunSecrets(run.directory(), run.scenario())) {
            if (run.settings().runtime() instanceof WorkerRuntime worker) {
                worker.record(run, written);
                run.stop().awaitingCheck(new UncheckedRun(run.directory(), () -> {}));
            } else {
                record(listener);
            }
        } finally {
            run.directory().endLive();
        }
    }

    /** Starts a cluster, records the history of the scenario on it, and stops it. */
    public void record(RunListener listener) throws InterruptedException {
        Console console = run.console();
        RunLog log = new RunLog(run.directory().log());
        try {
            console.progressIfSlow("preparing the cluster and the clients");
            RunClients.requireAvailable(run);
            try (TestBed bed = TestBed.setUp(run)) {
                // External clients need the address, even if the console is quiet.
                Consumer<String> output = run.externalClients().isPresent() ? console::result : console::detail;
                output.accept("bootstrap " + bed.cluster().bootstrapServers());
                recordOn(bed, new RunTopics(bed.brokers()), listener);
            }
        } catch (FailedStartException e) {
            e.record(run.settings(), run.directory(), console, run.clock());
        } catch (StoppedException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.error("the run was aborted", e);
            throw e;
        } finally {
            log.close();
        }
    }

    /** Records the history on a cluster that is running. */
    public void recordOn(TestBed bed, RunTopics topics, RunListener listener) throws InterruptedException {
        Scenario scenario = run.scenario();
        List<String> watched = Stream.concat(
                        scenario.topics().stream().map(TopicSpec::name),
                        scenario.cluster().internalTopics(scenario.workload().kind()).stream())
                .toList();
        Target target = bed.cluster().target();
        boolean cleansUp = target.existingCluster().isPresent() && !keepTopics;
        // Only the heal undoes what a command has done.
        run.stop()
                .setCleanupRequired(target.existingCluster().isPresent()
                        || scenario.faults().stream()
                                .flatMap(spec -> spec.fault().declaration().privileges().stream())
                                .anyMatch(privilege -> privilege.kind() == Privilege.Kind.COMMAND));
        try (RunClients clients = new RunClients(run);
                ClusterAdmin admin = new ClusterAdmin(bed.brokers());
                ControllerObserver controller = new ControllerObserver(bed.cluster());
                Observer observer = new Observer(
                        bed.brokers(),
                        target.recoveryCriterion(),
                        watched,
                        RunWorkload.pollRate(scenario),
                        run.clock()::nanoTime)) {
            Optional<RunGroups> groups = cleansUp
                    ? Optional.of(
                            new RunGroups(admin, scenario, text -> run.console().note(Advice.HOUSEKEEPING.of(text))))
                    : Optional.empty();
            try {
                recordHistory(new TopicSetup(run, bed, admin, topics, observer), clients, controller, listener);
            } finally {
                if (groups.isPresent()) {
                    groups.get().delete();
                }
            }
        } finally {
            if (cleansUp) {
                deleteCreatedTopics(topics);
            }
            run.stop().setCleanupRequired(false);
        }
    }

    /**
     * Creates any missing topics, opens the history, and runs the workload and the faults while the observers record.
     */
    private void recordHistory(
            TopicSetup setup, RunClients clients, ControllerObserver controller, RunListener listener)
            throws InterruptedException {
        TestBed bed = setup.bed();
        Observer observer = setup.observer();
        RunPart parts = new RunParts();
        TopicContracts initial = setup.prepare(parts, clients.hello());
        RunProvenance.RunningNodes running = setup.describeNodes(initial);
        Provenance provenance = RunProvenance.of(run.settings(), running, clients.hello());
        HistoryHeader header = RunHeader.of(initial.scenario(), run.directory(), initial.settings(), provenance);
        run.console()
                .print(RunHeading.of(
                        header, provenance, bed.brokers().endpoints().size()));
        controller.skipToEnd();
        long traceBytes = (long) run.scenario().limits().traceMb() << 20;
        try (RunJournal journal = new RunJournal(run.directory().history(), header, run.console(), run.clock());
                NodeJournal nodes = new NodeJournal(
                        bed.cluster(),
                        new ClusterTimeouts(run.settings().cluster())::registration,
                        observer::respondedSince,
                        run.clock()::nanoTime,
                        journal::node);
                TraceRecorder.Recording trace =
                        bed.trace().begin(run.directory().trace(), traceBytes, journal.forTrace())) {
            run.stop().awaitingCheck(new UncheckedRun(run.directory(), () -> closeEarly(trace, journal)));
            running.differences().forEach(journal.recorder()::record);
            observer.repeat(NodeJournal.POLL_INTERVAL, nodes::poll);
            // External clients may create topics, whose elections decide whether a loss is legal.
            boolean allTopics =
                    run.externalClients().isPresent() || header.application().isPresent();
            Predicate<String> recorded = topic -> allTopics || observer.watches(topic);
            ContractObserver contracts =
                    ContractObserver.start(initial, bed.cluster(), setup.topics(), observer, journal, allTopics);
            Runnable pollController = () -> controller.poll(journal, recorded, contracts);
            ServerLogs logs = recordClusterState(bed, observer, pollController, journal);
            WorkloadPhase phase = new WorkloadPhase(setup, controller, contracts, journal, parts, listener);
            new ProxyWatch(bed.mesh(), journal).during(observer, () -> phase.execute(clients, nodes));
            pollController.run();
            run.saveEvidence("the nodes' last log lines", () -> logs.poll(journal.elapsed()));
            if (bed.cluster().target().jvm().isPresent()) {
                logs.unusableLogs().ifPresent(journal.recorder()::record);
            }
        }
    }

    private static void closeEarly(TraceRecorder.Recording trace, RunJournal journal) {
        trace.close();
        journal.abort(new RunException(Interruption.duringFinalRead(journal.elapsed())));
    }

    /** Starts recording leaders, ISRs, replica offsets and server logs in the background. */
    private ServerLogs recordClusterState(TestBed bed, Observer observer, Runnable pollController, RunJournal journal) {
        pollController.run(); // the initial states precede all operations
        observer.repeat(RunWorkload.pollRate(run.scenario()).interval(ControllerObserver.INTERVAL), pollController);
        observer.recordMetadata(journal);
        observer.recordReplicas(run.scenario().plannedPartitions(), journal);
        if (bed.cluster().logDirs().areSeveral()) {
            observer.recordOfflineLogDirs(journal);
        }
        ServerLogs logs = new ServerLogs(
                run.directory().path(),
                bed.logs(),
                bed.cluster().target().logPatterns(),
                journal.started(),
                run.settings().cluster().faultSupport().adjustableClocks(),
                (partition, event) -> journal.observed(Source.REPLICA, Map.of(partition, event)));
        observer.repeat(LOG_POLL_INTERVAL, () -> logs.poll(journal.elapsed()));
        return logs;
    }

    /** Deletes the topics that were created in an existing cluster, and notes those that remain. */
    public void deleteCreatedTopics(RunTopics topics) throws InterruptedException {
        for (String topic : topics.created()) {
            try {
                if (!topics.delete(topic)) {
                    run.console()
                            .note(Advice.HOUSEKEEPING.of("the topic " + topic
                                    + " was not deleted: it has been recreated, and is not the run's"));
                }
            } catch (RunException e) {
                run.console()
                        .note(Advice.HOUSEKEEPING.of(e.getMessage() + "; the run created it, so delete it manually"));
            }
        }
    }
}
