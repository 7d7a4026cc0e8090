package io.sunder.harness.run;

import io.sunder.harness.evidence.NodeData;
import io.sunder.harness.evidence.ServerLogs;
import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.CommandFault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.nemesis.FaultScheduler;
import io.sunder.harness.report.Console;
import io.sunder.harness.report.LiveStatus;
import io.sunder.harness.report.RunReport;
import io.sunder.harness.run.Interruption.StoppedException;
import io.sunder.harness.run.RunDirectory.RunLog;
import io.sunder.harness.run.RunListener.LiveRun;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.target.AtomicFile;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.client.Recording.Totals;
import io.sunder.workloads.workload.RunningWorkload;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One execution of a scenario. It starts a cluster behind links, runs the workload while injecting faults, heals them,
 * performs the final read and checks the history. All processes that it started have stopped when it returns.
 */
public final class ScenarioRun {
    private static final Logger LOG = LoggerFactory.getLogger(ScenarioRun.class);
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration TOPIC_READY_TIMEOUT = Duration.ofSeconds(30);

    private final RunSettings settings;
    private final Scenario scenario;
    private final TargetFit fit;
    private final String text;
    private final Console console;
    private final Interruption stop;
    private final Clock clock;
    private boolean keepData;

    /**
     * Creates a run.
     *
     * @param settings the scenario and its settings
     * @param console receives progress output
     * @param stop the signal to stop early
     * @param clock the source of time and randomness
     */
    public ScenarioRun(RunSettings settings, Console console, Interruption stop, Clock clock) {
        this.settings = settings.withRandomFaults(clock);
        this.scenario = this.settings.scenario();
        this.fit = new TargetFit(scenario);
        this.text = settings.scenarioFile();
        this.console = console;
        this.stop = stop;
        this.clock = clock;
    }

    /**
     * Sets whether the nodes' partition logs are kept regardless of size. Otherwise large logs are kept only as dumps.
     */
    public ScenarioRun keepingData(boolean enabled) {
        keepData = enabled;
        return this;
    }

    /**
     * The outcome of a run.
     *
     * @param directory the run directory
     * @param verdict the verdict on its history
     */
    public record Result(RunDirectory directory, Verdict verdict) {}

    /**
     * Executes the run.
     *
     * @param now the wall-clock time, used only to name the run directory
     * @throws RunException if the harness fails
     * @throws StoppedException if a stop was requested before the workload started
     */
    public Result execute(Instant now) throws InterruptedException {
        return execute(now, RunListener.until(scenario.limits().time()));
    }

    /** Executes the run with a listener that decides when the workload ends and may inject faults manually. */
    public Result execute(Instant now, RunListener listener) throws InterruptedException {
        settings.requireRunnable();
        RunDirectory directory = RunDirectory.create(settings.store(), scenario.name(), now);
        console.print("run       " + directory.path());
        listener.created(directory);
        RunDirectory.write(directory.scenario(), text);
        RunLog log = new RunLog(directory.log());
        directory.showLive(List.of("starting the cluster"));
        try {
            RunClients.checkHandshake(scenario, directory, console, clock);
            try (TestBed bed = setUp(directory)) {
                console.print("bootstrap " + bed.cluster().bootstrapServers());
                runOn(bed, new RunTopics(bed.brokers()), directory, listener);
            } catch (FailedStartException e) {
                e.record(settings, directory, console, clock);
            } catch (StoppedException e) {
                condense(directory, List.of());
                throw e;
            } catch (RuntimeException e) {
                LOG.error("the run was aborted", e);
                return salvage(directory, e);
            }
            console.progress("checking " + directory.history());
            CheckedHistory checked = HistoryCheck.examine(directory.history());
            saveVerdict(directory, checked.verdict());
            report(directory, checked);
            return new Result(directory, checked.verdict());
        } finally {
            directory.endLive();
            log.close();
        }
    }

    /** Starts the cluster. A stop request during startup takes effect immediately, without a graceful shutdown. */
    TestBed setUp(RunDirectory directory) {
        stop.starting(true);
        try {
            TestBed bed = TestBed.setUp(settings, directory, console, stop, clock);
            if (stop.isRequested()) {
                bed.close();
                throw new StoppedException();
            }
            return bed;
        } catch (RuntimeException e) {
            // A stop request closes the cluster during startup, which may then fail with any exception.
            throw stop.isRequested() ? new StoppedException() : e;
        } finally {
            stop.starting(false);
        }
    }

    /** Creates any missing topics, opens the history, and runs the workload and the faults. */
    void runOn(TestBed bed, RunTopics topics, RunDirectory directory, RunListener listener)
            throws InterruptedException {
        List<String> watched = Stream.concat(
                        scenario.topics().stream().map(TopicSpec::name),
                        scenario.workload().kind().coordinatorTopics().stream())
                .toList();
        Target target = bed.cluster().target();
        stop.setCleanupRequired(target.existingCluster().isPresent()
                || scenario.faults().stream().anyMatch(spec -> spec.fault() instanceof CommandFault));
        try (ClusterAdmin admin = new ClusterAdmin(bed.brokers());
                Observer observer = new Observer(bed.brokers(), target.recoveryCriterion(), watched, clock::nanoTime)) {
            HistoryHeader header = prepare(bed, admin, topics, observer, directory);
            try (RunClients clients = new RunClients(scenario, directory, console, clock);
                    RunJournal journal = new RunJournal(directory.history(), header, console, clock)) {
                observer.start(journal::observed);
                observer.watchOffsets(scenario.partitions(), journal::replicas);
                ServerLogs logs = new ServerLogs(
                        directory.path(),
                        bed.logs(),
                        target.logPatterns(),
                        journal.started(),
                        settings.cluster().faultSupport().adjustableClocks(),
                        (key, row) -> journal.replicas(Map.of(key, row)));
                observer.repeat(TICK, () -> logs.poll(journal.elapsed()));
                runWorkload(bed, admin, observer, clients, journal, directory, listener);
                saveEvidence("the nodes' last log lines", () -> logs.poll(journal.elapsed()));
            }
        } finally {
            if (target.existingCluster().isPresent() && !keepData) {
                deleteCreatedTopics(topics);
            }
            stop.setCleanupRequired(false);
        }
    }

    /** Creates the topics, and reads the cluster's capabilities and effective settings. */
    private HistoryHeader prepare(
            TestBed bed, ClusterAdmin admin, RunTopics topics, Observer observer, RunDirectory directory)
            throws InterruptedException {
        Target target = bed.cluster().target();

        fit.requireApis(admin::supports, RunHeader.isIdempotent(scenario));
        bed.mesh()
                .registerTopicIds(topics.ensureCreated(
                        scenario.topics(), target.existingCluster().isPresent()));
        admin.configureGroup(
                ClientDefaults.group(scenario.workload().get(Workload.CONSUMER)),
                scenario.workload().kind().groupSettings());
        ClusterView view = awaitTopics(observer, directory);
        if (target.jvm().isPresent()) {
            admin.unknownPropertyWarnings(scenario.cluster().properties().keySet(), 1)
                    .forEach(this::note);
        } else {
            // Some brokers connect to each other only once they have a topic to replicate.
            bed.cluster().checkMesh();
        }
        return RunHeader.of(
                fit.replicated(
                        key -> view.partition(key)
                                .map(ClusterView.PartitionView::replicas)
                                .orElse(List.of()),
                        this::note),
                directory,
                topics.configurations(scenario.topics()),
                target.alwaysKeepsEligibleLeaders()
                        || (admin.supports(ApiKeys.UPDATE_FEATURES) && admin.hasEligibleLeaderReplicas()));
    }

    private void deleteCreatedTopics(RunTopics topics) throws InterruptedException {
        for (String topic : topics.created()) {
            try {
                topics.delete(topic);
            } catch (RunException e) {
                note(e.getMessage() + "; the run created it, so delete it manually");
            }
        }
    }

    private void note(String message) {
        console.print("note      " + message);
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
                        + observer.view().toEvent() + "; see " + directory.nodes());
            }
            clock.sleep(TICK.toNanos() / 10);
        }
        return observer.view();
    }

    /** Runs the workload and the faults until the listener ends the run. Then heals and performs the final read. */
    private void runWorkload(
            TestBed bed,
            ClusterAdmin admin,
            Observer observer,
            RunClients prepared,
            RunJournal journal,
            RunDirectory directory,
            RunListener listener)
            throws InterruptedException {
        Administrator administrator = admin.administrator(clock::nanoTime);
        ObservedRoles roles = new ObservedRoles(bed.cluster(), scenario.partitions(), observer, admin);
        ScheduleFile schedule = new ScheduleFile(settings, roles::replicas);
        FaultContext faults = new FaultContext(bed.cluster(), bed.mesh(), roles, administrator);
        Map<String, Long> firstOffsets = fit.firstOffsets(observer::servedEndOffset);
        try (RunClients clients = prepared.reportingTo(journal);
                RunningWorkload workload = new RunningWorkload(
                        RunWorkload.settings(scenario, bed.cluster().security()),
                        RunWorkload.addresses(
                                        listener.workloadScenario(scenario),
                                        bed.cluster().bootstrapServers(),
                                        bed.brokers().endpoints())
                                .from(firstOffsets),
                        journal.recorder(),
                        scenario.seed(),
                        clients.kafka(),
                        clock);
                RunSignals signals = new RunSignals(workload, bed.brokers(), roles::leader);
                FaultScheduler nemesis = new FaultScheduler(
                        scenario.faults(),
                        faults::prepare,
                        roles,
                        signals,
                        journal::fault,
                        journal::elapsed,
                        fault -> clock.random(scenario.seed(), fault.hashCode()));
                SuspensionDetector suspensions =
                        new SuspensionDetector(journal::nanos, System::currentTimeMillis, clock, journal::suspended)) {
            bed.startFaults().writeTo(journal::fault);
            suspensions.start();
            workload.start();
            nemesis.start();
            listener.started(new LiveRun(
                    scenario,
                    firstOffsets,
                    bed.cluster(),
                    bed.mesh().links(),
                    roles,
                    nemesis,
                    signals,
                    journal::elapsed,
                    observer,
                    journal.recorder()));
            RunEnd end = new RunEnd(
                    bed, nemesis, workload, observer, new RunTopics(bed.brokers())::missing, console, stop, clock);
            Duration length = scenario.limits().time();
            boolean stoppedEarly;
            try {
                monitor(workload, nemesis, observer, journal, directory, listener);
                directory.showLive(List.of("healing, final read, checking"));
                listener.ending(journal.elapsed());
                length = listener.length(length, journal.elapsed());
                stoppedEarly = stop.isRequested();
                if (stoppedEarly) {
                    recordEarlyStop(nemesis, journal, length);
                }
                if (!listener.sendsWhileRecovering()) {
                    workload.stopSending(scenario.limits().recovery());
                }
                heal(end, journal);
            } finally {
                var injected = Stream.concat(bed.startFaults().injected().stream(), nemesis.injected().stream());
                RunDirectory.write(directory.schedule(), schedule.text(injected.toList(), length));
            }
            listener.healed();
            end.readAll(scenario.limits().recovery());
            listener.conclude().forEach(problem -> journal.note("client", List.of(problem)));
            if (stop.isRequested() && !stoppedEarly) {
                journal.note("stopped", List.of(Interruption.duringFinalRead(journal.elapsed())));
            }
        }
    }

    private void monitor(
            RunningWorkload workload,
            FaultScheduler nemesis,
            Observer observer,
            RunJournal journal,
            RunDirectory directory,
            RunListener listener)
            throws InterruptedException {
        Console screen = listener.showsProgress() ? console : OngoingRuns.silent();
        while (!listener.isOver(journal.elapsed()) && !stop.await(TICK)) {
            journal.requireWritable();
            workload.failure().ifPresent(problem -> {
                throw new RunException(
                        "the workload failed: "
                                + (problem.getCause() instanceof ProgramException refusal
                                        ? refusal.getMessage()
                                        : problem),
                        problem);
            });
            List<LiveStatus.ActiveFault> active = nemesis.injected().stream()
                    .filter(fault -> fault.ended().isEmpty())
                    .map(fault -> new LiveStatus.ActiveFault(
                            fault.id(),
                            fault.kind(),
                            fault.targets(),
                            fault.began(),
                            fault.witness().isPresent()))
                    .toList();
            directory.showLive(screen.live(new LiveStatus(
                    journal.elapsed(),
                    scenario.limits().time(),
                    tally(workload.stats().send()),
                    tally(workload.stats().poll()),
                    observer.view().toLiveStatus(),
                    active)));
        }
    }

    private static LiveStatus.Tally tally(Totals counts) {
        return new LiveStatus.Tally(counts.ok(), counts.fail(), counts.info());
    }

    /** Records an early stop in the history. The run is incomplete even if all its faults were injected. */
    private void recordEarlyStop(FaultScheduler nemesis, RunJournal journal, Duration length) {
        Duration elapsed = journal.elapsed();
        console.print("stopping  healing, reading the remaining records, checking");
        List<String> waiting = nemesis.cancelPending();
        journal.note("stopped", List.of(Interruption.duringWorkload(elapsed, length, waiting)));
    }

    private void heal(RunEnd end, RunJournal journal) throws InterruptedException {
        List<String> problems =
                end.heal(scenario.partitions(), scenario.limits().recovery());
        problems.forEach(this::note);
        if (!problems.isEmpty()) {
            journal.note("recovery", problems);
        }
        end.gone().forEach(journal::gone);
    }

    void report(RunDirectory directory, CheckedHistory checked) {
        condense(directory, checked.verdict().findings());
        saveEvidence(
                "the HTML report",
                () -> AtomicFile.write(
                        directory.report(),
                        RunReport.of(checked, directory.history(), Optional.of(directory.path()), directory.path())));
    }

    void condense(RunDirectory directory, List<Findings> findings) {
        saveEvidence("the replicas' logs", () -> NodeData.condense(directory.path(), findings, keepData));
    }

    private interface EvidenceWriter {
        void run() throws IOException;
    }

    /** Saves optional evidence. A failure is reported but does not affect the verdict. */
    private void saveEvidence(String what, EvidenceWriter writer) {
        try {
            writer.run();
        } catch (IOException | RuntimeException e) {
            LOG.warn("{} could not be saved", what, e);
            console.print("note      " + what + " could not be saved: " + e);
        }
    }

    private static void saveVerdict(RunDirectory directory, Verdict verdict) {
        RunDirectory.write(directory.verdict(), verdict.toPrettyJson() + "\n");
    }

    /**
     * Checks the history of an aborted run. It cannot be valid, but may prove a violation. If only the cluster's
     * shutdown failed, the history is complete.
     */
    private Result salvage(RunDirectory directory, RuntimeException problem) {
        if (Files.exists(directory.history())) {
            try {
                CheckedHistory checked = HistoryCheck.examine(directory.history());
                Verdict verdict = checked.verdict();
                trySaveVerdict(directory, verdict, problem);
                report(directory, checked);
                if (verdict.outcome() == Outcome.INVALID) {
                    console.print("note      the run was aborted: " + problem.getMessage());
                    return new Result(directory, verdict);
                }
            } catch (HistoryException e) {
                problem.addSuppressed(e);
            }
        } else {
            condense(directory, List.of());
        }
        throw problem;
    }

    /** Saves the verdict if possible. The run may have been aborted because the disk is full. */
    private static void trySaveVerdict(RunDirectory directory, Verdict verdict, RuntimeException problem) {
        try {
            saveVerdict(directory, verdict);
        } catch (RunException e) {
            problem.addSuppressed(e);
        }
    }
}
