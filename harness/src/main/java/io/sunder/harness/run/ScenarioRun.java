package io.sunder.harness.run;

import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.evidence.ServerLogs;
import io.sunder.harness.fault.CommandFault;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.Interruption.StoppedException;
import io.sunder.harness.run.RunDirectory.RunLog;
import io.sunder.harness.run.RunProvenance.RunningNodes;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.signature.Signatures;
import io.sunder.harness.signature.ViolationGroup;
import io.sunder.harness.target.ApacheKafka;
import io.sunder.harness.target.KafkaDefinitions;
import io.sunder.harness.target.Target;
import io.sunder.harness.trace.TraceRecorder;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.NemesisEvent.NoteKind;
import io.sunder.histories.history.ObserverEvent.Source;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.Verdict;
import io.sunder.workloads.client.AdapterHello;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.protocol.ApiKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One execution of a scenario. It starts a cluster behind links, runs the workload while injecting faults, heals them,
 * performs the final read and checks the history. All processes that it started have stopped when it returns.
 */
public final class ScenarioRun {
    private static final Logger LOG = LoggerFactory.getLogger(ScenarioRun.class);
    private static final Duration LOG_POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration TOPIC_POLL_INTERVAL = Duration.ofMillis(25);
    private static final Duration TOPIC_READY_TIMEOUT = Duration.ofSeconds(30);

    private final RunSettings settings;
    private final Scenario scenario;
    /** The scenario before its random faults were drawn. */
    private final Scenario written;

    private final String text;
    private final Console console;
    private final Interruption stop;
    private final Clock clock;
    private boolean keepData;
    private Consumer<Result> onVerdict = result -> {};

    /** Creates a run that prints its progress to {@code console}, and ends early if {@code stop} is requested. */
    public ScenarioRun(RunSettings settings, Console console, Interruption stop, Clock clock) {
        this.settings = settings.withRandomFaults(clock);
        this.scenario = this.settings.scenario();
        this.written = settings.scenario();
        this.text = settings.scenarioFile();
        this.console = console;
        this.stop = stop;
        this.clock = clock;
    }

    /** Sets whether the nodes' partition logs are kept regardless of size. By default, large logs are only dumped. */
    public ScenarioRun keepingData(boolean enabled) {
        keepData = enabled;
        return this;
    }

    /** Passes the result to a receiver as soon as it is known, which may be before the replay and the report. */
    public ScenarioRun announcingVerdictTo(Consumer<Result> receiver) {
        onVerdict = receiver;
        return this;
    }

    /** The directory of a finished run, the verdict on its history, and its violations by signature. */
    public record Result(RunDirectory directory, Verdict verdict, List<ViolationGroup> violations) {
        /** Derives the signatures from the history and from the replica dumps in the directory. */
        public static Result of(RunDirectory directory, CheckedHistory checked) {
            return new Result(directory, checked.verdict(), Signatures.of(checked, Optional.of(directory.path())));
        }
    }

    /**
     * Executes the run.
     *
     * @param now the wall-clock time, used only to name the run directory
     * @throws RunException if the harness fails
     * @throws StoppedException if a stop was requested before the workload started
     */
    public Result execute(Instant now) throws InterruptedException {
        return execute(now, new ScheduleEnd(scenario));
    }

    /**
     * Executes the run with a listener that decides when the workload ends and may inject faults manually. A simulation
     * runs in another JVM and follows only its scenario, so it calls only {@link RunListener#created}.
     */
    public Result execute(Instant now, RunListener listener) throws InterruptedException {
        settings.requireRunnable();
        if (settings.isSimulated()) {
            SimulatedRun.prepare(console);
            RunDirectory directory = createDirectory(now, listener);
            return conclusion(directory).conclude(simulate(directory), onVerdict);
        }
        RunDirectory directory = createDirectory(now, listener);
        Optional<Result> salvaged = recordOrSalvage(directory, listener);
        console.progress("checking the history");
        salvaged.ifPresent(onVerdict);
        return salvaged.orElseGet(
                () -> conclusion(directory).conclude(HistoryCheck.examine(directory.history()), onVerdict));
    }

    /** Records the run in an existing directory, and checks its history. */
    CheckedHistory recordAndCheck(RunDirectory directory) throws InterruptedException {
        if (settings.isSimulated()) {
            return simulate(directory);
        }
        recordOrSalvage(directory, new ScheduleEnd(scenario));
        return HistoryCheck.examine(directory.history());
    }

    /** Records the run on real nodes. Returns a result only if the run was aborted, but still proves a violation. */
    private Optional<Result> recordOrSalvage(RunDirectory directory, RunListener listener) throws InterruptedException {
        Seal.ofThisUser().write(directory.scenario(), text);
        directory.showLive(List.of("starting the cluster"));
        try {
            record(directory, listener);
            return Optional.empty();
        } catch (RuntimeException e) {
            if (e instanceof StoppedException) {
                conclusion(directory).condense(List.of());
                throw e;
            }
            return Optional.of(conclusion(directory).salvage(e));
        } finally {
            directory.endLive();
        }
    }

    /** Records the run in a simulation, and checks its history. The history of a failed simulation proves nothing. */
    CheckedHistory simulate(RunDirectory directory) {
        Seal.ofThisUser().write(directory.scenario(), text);
        directory.showLive(List.of("simulating"));
        try {
            SimulatedRun.record(context(directory), written);
        } catch (RuntimeException e) {
            conclusion(directory).condense(List.of());
            throw e;
        } finally {
            directory.endLive();
        }
        console.progress("checking the history");
        return HistoryCheck.examine(directory.history());
    }

    /** Starts a cluster, records the history of the scenario on it, and stops it. */
    void record(RunDirectory directory, RunListener listener) throws InterruptedException {
        RunLog log = new RunLog(directory.log());
        try {
            console.progressIfSlow("preparing the cluster and the clients");
            RunClients.checkHandshake(context(directory));
            try (TestBed bed = TestBed.setUp(context(directory))) {
                // External clients need the address, even if the console is quiet.
                Consumer<String> output = listener.hasExternalClients() ? console::result : console::print;
                output.accept("bootstrap " + bed.cluster().bootstrapServers());
                runOn(bed, new RunTopics(bed.brokers()), directory, listener);
            }
        } catch (FailedStartException e) {
            e.record(settings, directory, console, clock);
        } catch (StoppedException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.error("the run was aborted", e);
            throw e;
        } finally {
            log.close();
        }
    }

    private RunDirectory createDirectory(Instant now, RunListener listener) {
        RunDirectory directory = RunDirectory.create(settings.store(), scenario.name(), now);
        console.print("run       " + directory.path());
        listener.created(directory);
        return directory;
    }

    RunContext context(RunDirectory directory) {
        return new RunContext(settings, directory, console, stop, clock);
    }

    /** Creates any missing topics, opens the history, and runs the workload and the faults. */
    @SuppressWarnings("try") // the trace records by itself until it is closed
    void runOn(TestBed bed, RunTopics topics, RunDirectory directory, RunListener listener)
            throws InterruptedException {
        List<String> watched = Stream.concat(
                        scenario.topics().stream().map(TopicSpec::name),
                        scenario.cluster().internalTopics(scenario.workload().kind()).stream())
                .toList();
        Target target = bed.cluster().target();
        stop.setCleanupRequired(target.existingCluster().isPresent()
                || scenario.faults().stream().anyMatch(spec -> spec.fault() instanceof CommandFault));
        try (RunClients clients = new RunClients(context(directory));
                ClusterAdmin admin = new ClusterAdmin(bed.brokers());
                ControllerObserver controller = new ControllerObserver(bed.cluster());
                Observer observer = new Observer(bed.brokers(), target.recoveryCriterion(), watched, clock::nanoTime)) {
            TopicContracts initial = prepare(bed, admin, topics, observer, directory, listener, clients.hello());
            Provenance provenance = RunProvenance.of(settings, describeNodes(bed, admin, topics), clients.hello());
            HistoryHeader header = RunHeader.of(initial.scenario(), directory, initial.settings(), provenance);
            controller.skipToEnd();
            long traceBytes = (long) scenario.limits().traceMb() << 20;
            try (RunJournal journal = new RunJournal(directory.history(), header, console, clock);
                    NodeJournal nodes = new NodeJournal(
                            bed.cluster(),
                            new ClusterTimeouts(settings.cluster())::registration,
                            observer::respondedSince,
                            clock::nanoTime,
                            journal::node);
                    TraceRecorder.Recording unusedTrace =
                            bed.trace().begin(directory.trace(), traceBytes, journal.forTrace())) {
                observer.repeat(NodeJournal.POLL_INTERVAL, nodes::poll);
                // External clients may create topics, whose elections decide whether a loss is legal.
                boolean allTopics =
                        listener.hasExternalClients() || header.application().isPresent();
                Predicate<String> recorded = topic -> allTopics || observer.watches(topic);
                ContractObserver contracts = ContractObserver.start(initial, bed, topics, observer, journal, allTopics);
                Runnable pollController = () -> controller.poll(journal, recorded, contracts);
                ServerLogs logs = recordClusterState(bed, observer, pollController, journal, directory);
                WorkloadPhase phase = new WorkloadPhase(
                        context(directory), bed, admin, observer, controller, contracts, journal, listener);
                new ProxyWatch(bed.mesh(), journal).during(observer, () -> phase.execute(clients, nodes, topics));
                pollController.run();
                conclusion(directory).saveEvidence("the nodes' last log lines", () -> logs.poll(journal.elapsed()));
                if (target.jvm().isPresent()) {
                    logs.unusableLogs().ifPresent(warning -> journal.note(NoteKind.WARNING, List.of(warning)));
                }
            }
        } finally {
            if (target.existingCluster().isPresent() && !keepData) {
                deleteCreatedTopics(topics);
            }
            stop.setCleanupRequired(false);
        }
    }

    /** Creates the topics, and reads the cluster's capabilities and effective settings. */
    private TopicContracts prepare(
            TestBed bed,
            ClusterAdmin admin,
            RunTopics topics,
            Observer observer,
            RunDirectory directory,
            RunListener listener,
            Optional<AdapterHello> hello)
            throws InterruptedException {
        Target target = bed.cluster().target();

        console.progress("creating the topics");
        TargetFit fit = new TargetFit(scenario);
        fit.requireApis(admin::supports, RunHeader.isIdempotent(scenario));
        boolean shared = target.existingCluster().isPresent();
        Map<String, String> topicIds = topics.ensureCreated(scenario.topics(), shared);
        bed.mesh().registerTopicIds(topicIds);
        bed.trace().registerTopicIds(topicIds);
        admin.configureGroup(
                ClientDefaults.group(scenario.workload().get(Workload.CONSUMER)),
                scenario.workload().kind().groupSettings());
        admin.agedIds()
                .age(
                        TxnWorkload.agedIds(
                                scenario.workload(), scenario.topics().get(0).name()),
                        scenario.workload().get(TxnWorkload.EPOCHS_LEFT));
        ClusterView view = awaitTopics(observer, directory);
        if (target.jvm().isEmpty()) {
            // Some brokers connect to each other only once they have a topic to replicate.
            bed.cluster().checkMesh();
        }
        Scenario actual = fit.replicated(view::replicas, console::note);
        Map<String, Map<String, String>> configurations = topics.configurations(scenario.topics());
        boolean eligibleLeaders = target.alwaysKeepsEligibleLeaders()
                || (admin.supports(ApiKeys.UPDATE_FEATURES) && admin.hasEligibleLeaderReplicas());
        List<TopicSpec> internal =
                InternalTopics.describe(scenario.workload().kind().coordinatorTopics(), view, topics);
        return new TopicContracts(
                actual,
                new RunHeader.EffectiveSettings(
                        configurations,
                        internal,
                        eligibleLeaders,
                        listener.hasExternalClients(),
                        hello.map(AdapterHello::orderedSends).orElse(true)));
    }

    /** Reads a broker's configuration, and warns of the scenario's properties that the broker ignores. */
    private RunningNodes describeNodes(TestBed bed, ClusterAdmin admin, RunTopics topics) {
        Target target = bed.cluster().target();
        Optional<NodeFiles> files = target.existingCluster().isPresent()
                ? Optional.empty()
                : Optional.of(bed.cluster().node(1).files());
        if (target.jvm().isEmpty()) {
            return new RunningNodes(files, bed.image(), KafkaDefinitions.BROKER, topics.brokerConfiguration());
        }
        Collection<ConfigEntry> entries = admin.brokerConfiguration();
        ClusterAdmin.unknownPropertyWarnings(scenario.cluster().properties().keySet(), entries)
                .forEach(console::note);
        KafkaDefinitions defaults = target instanceof ApacheKafka
                ? KafkaDefinitions.BROKER.with(ClusterAdmin.defaults(entries))
                : KafkaDefinitions.BROKER;
        return new RunningNodes(files, bed.image(), defaults, Map.of());
    }

    /** Starts recording leaders, ISRs, replica offsets and server logs in the background. */
    private ServerLogs recordClusterState(
            TestBed bed, Observer observer, Runnable pollController, RunJournal journal, RunDirectory directory) {
        pollController.run(); // the initial states precede all operations
        observer.repeat(ControllerObserver.INTERVAL, pollController);
        observer.recordMetadata(journal);
        observer.recordReplicas(scenario.plannedPartitions(), journal);
        if (bed.cluster().logDirs().areSeveral()) {
            observer.recordOfflineLogDirs(journal);
        }
        ServerLogs logs = new ServerLogs(
                directory.path(),
                bed.logs(),
                bed.cluster().target().logPatterns(),
                journal.started(),
                settings.cluster().faultSupport().adjustableClocks(),
                (partition, event) -> journal.observed(Source.REPLICA, Map.of(partition, event)));
        observer.repeat(LOG_POLL_INTERVAL, () -> logs.poll(journal.elapsed()));
        return logs;
    }

    private void deleteCreatedTopics(RunTopics topics) throws InterruptedException {
        for (String topic : topics.created()) {
            try {
                if (!topics.delete(topic)) {
                    console.note(
                            "the topic " + topic + " was not deleted: it has been recreated, and is not the run's");
                }
            } catch (RunException e) {
                console.note(e.getMessage() + "; the run created it, so delete it manually");
            }
        }
    }

    private ClusterView awaitTopics(Observer observer, RunDirectory directory) throws InterruptedException {
        long deadline = clock.nanoTime() + TOPIC_READY_TIMEOUT.toNanos();
        // On a reused cluster, the internal topics may still be catching up.
        while (!scenario.partitions().stream().allMatch(observer::isRecovered)
                || !observer.view().partitions().keySet().stream().allMatch(observer::isRecovered)) {
            if (clock.nanoTime() - deadline >= 0) {
                throw new RunException("the topics were created, but after " + TOPIC_READY_TIMEOUT.toSeconds()
                        + " s not every partition is ready ("
                        + YamlValue.keyword(settings.cluster().target().recoveryCriterion()) + "): "
                        + observer.view() + "; see " + directory.nodes());
            }
            clock.sleep(TOPIC_POLL_INTERVAL.toNanos());
        }
        return observer.view();
    }

    /** Returns the steps that follow the recording of this run in a directory. */
    RunConclusion conclusion(RunDirectory directory) {
        return new RunConclusion(context(directory), written, keepData);
    }
}
