package io.sunder.harness.run;

import io.sunder.harness.evidence.NodeData;
import io.sunder.harness.evidence.ServerLogs;
import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.CommandFault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.nemesis.FaultScheduler;
import io.sunder.harness.report.Console;
import io.sunder.harness.report.LiveStatus;
import io.sunder.harness.report.RunPage;
import io.sunder.harness.run.Interruption.StoppedException;
import io.sunder.harness.run.RunDirectory.RunLog;
import io.sunder.harness.run.Script.LiveRun;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.target.Target;
import io.sunder.harness.target.WholeFile;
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
 * One execution of a scenario, from an empty folder to a verdict: a cluster is set up behind links, clients work while faults strike,
 * all is healed and read to the end, and the history on disk is checked. Whatever happens, nothing that it started is left running
 * when it returns.
 */
public final class ScenarioRun {
    private static final Logger LOG = LoggerFactory.getLogger(ScenarioRun.class);
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration TOPIC_LIMIT = Duration.ofSeconds(30);

    private final RunSettings settings;
    private final Scenario scenario;
    private final TargetFit fit;
    private final String text;
    private final Console console;
    private final Interruption stop;
    private final Clock clock;
    private boolean keepData;

    /**
     * A run that is about to begin.
     *
     * @param settings what to run
     * @param console tells a person how it goes
     * @param stop asks the run to end early
     * @param clock time and chance
     */
    public ScenarioRun(RunSettings settings, Console console, Interruption stop, Clock clock) {
        this.settings = settings.drawn(clock);
        this.scenario = this.settings.scenario();
        this.fit = new TargetFit(scenario);
        this.text = settings.scenarioFile();
        this.console = console;
        this.stop = stop;
        this.clock = clock;
    }

    /** Says whether the nodes' logs stay in the run's folder however large they are; else only their dumps do. */
    public ScenarioRun keepingData(boolean keep) {
        keepData = keep;
        return this;
    }

    /**
     * A run's outcome.
     *
     * @param directory where everything lies
     * @param verdict what its history proves
     */
    public record Result(RunDirectory directory, Verdict verdict) {}

    /**
     * Carries it out.
     *
     * @param now the wall clock, for the folder's name alone
     * @throws RunException if the harness can't do its part
     * @throws StoppedException if it was asked to stop before the workload began
     */
    public Result execute(Instant now) throws InterruptedException {
        return execute(now, Script.until(scenario.limits().time()));
    }

    /** The same, with a script that says how long workload and faults go on, and that may strike faults by hand. */
    public Result execute(Instant now, Script script) throws InterruptedException {
        settings.requireRunnable();
        RunDirectory directory = RunDirectory.create(settings.store(), scenario.name(), now);
        console.say("run       " + directory.path());
        script.created(directory);
        RunDirectory.write(directory.scenario(), text);
        RunLog log = new RunLog(directory.log());
        directory.showLive(List.of("starting the cluster"));
        try {
            RunClients.greet(scenario, directory, console, clock);
            try (TestBed bed = setUp(directory)) {
                console.say("bootstrap " + bed.cluster().bootstrapServers());
                experiment(bed, new RunTopics(bed.brokers()), directory, script);
            } catch (FailedStartException e) {
                e.record(settings, directory, console, clock);
            } catch (StoppedException e) {
                condense(directory, List.of());
                throw e;
            } catch (RuntimeException e) {
                LOG.error("the run broke off", e);
                return salvage(directory, e);
            }
            console.working("checking " + directory.history());
            CheckedHistory checked = HistoryCheck.examine(directory.history());
            keep(directory, checked.verdict());
            report(directory, checked);
            return new Result(directory, checked.verdict());
        } finally {
            directory.endLive();
            log.close();
        }
    }

    /** Whoever asks to stop meanwhile need not wait: there is nothing yet that would have to end in good order. */
    TestBed setUp(RunDirectory directory) {
        stop.staging(true);
        try {
            TestBed bed = TestBed.setUp(settings, directory, console, stop, clock);
            if (stop.isAsked()) {
                bed.close();
                throw new StoppedException();
            }
            return bed;
        } catch (RuntimeException e) {
            // The cluster is closed under whatever is setting it up, which may fail in any way.
            throw stop.isAsked() ? new StoppedException() : e;
        } finally {
            stop.staging(false);
        }
    }

    /** Makes the topics that are not made yet, and opens the history: from then on all that happens is recorded. */
    void experiment(TestBed bed, RunTopics topics, RunDirectory directory, Script script) throws InterruptedException {
        List<String> watched = Stream.concat(
                        scenario.topics().stream().map(TopicSpec::name),
                        scenario.workload().kind().coordinatorTopics().stream())
                .toList();
        Target target = bed.cluster().target();
        stop.changingForeignThings(target.running().isPresent()
                || scenario.faults().stream().anyMatch(spec -> spec.fault() instanceof CommandFault));
        try (ClusterAdmin admin = new ClusterAdmin(bed.brokers());
                Observer observer = new Observer(bed.brokers(), target.whole(), watched, clock::nanoTime)) {
            HistoryHeader header = prepare(bed, admin, topics, observer, directory);
            try (RunClients clients = new RunClients(scenario, directory, console, clock);
                    RunJournal journal = new RunJournal(directory.history(), header, console, clock)) {
                observer.start(journal::observed);
                observer.watchOffsets(scenario.keys(), journal::replicas);
                ServerLogs logs = new ServerLogs(
                        directory.path(),
                        bed.logs(),
                        target.logPatterns(),
                        journal.started(),
                        settings.cluster().faultSupport().movableClocks(),
                        (key, row) -> journal.replicas(Map.of(key, row)));
                observer.repeat(TICK, () -> logs.look(journal.elapsed()));
                work(bed, admin, observer, clients, journal, directory, script);
                besides("the nodes' last log lines", () -> logs.look(journal.elapsed()));
            }
        } finally {
            if (target.running().isPresent() && !keepData) {
                deleteOwn(topics);
            }
            stop.changingForeignThings(false);
        }
    }

    /** Sees to the topics, and finds out what the cluster can do and promises. */
    private HistoryHeader prepare(
            TestBed bed, ClusterAdmin admin, RunTopics topics, Observer observer, RunDirectory directory)
            throws InterruptedException {
        Target target = bed.cluster().target();

        fit.requireApis(admin::has, RunHeader.isIdempotent(scenario));
        bed.mesh().nameTopics(topics.provide(scenario.topics(), target.running().isPresent()));
        admin.configureGroup(
                ClientDefaults.group(scenario.workload().get(Workload.CONSUMER)),
                scenario.workload().kind().groupSettings());
        ClusterView whole = awaitTopics(observer, directory);
        if (target.jvm().isPresent()) {
            admin.ignored(scenario.cluster().properties().keySet(), 1).forEach(this::note);
        } else {
            // Brokers may connect to each other only now that they have something to replicate.
            bed.cluster().checkMesh();
        }
        return RunHeader.of(
                fit.replicated(
                        key -> whole.partition(key)
                                .map(ClusterView.PartitionView::replicas)
                                .orElse(List.of()),
                        this::note),
                directory,
                topics.configurations(scenario.topics()),
                target.alwaysKeepsEligibleLeaders()
                        || (admin.has(ApiKeys.UPDATE_FEATURES) && admin.keepsEligibleLeaders()));
    }

    private void deleteOwn(RunTopics topics) throws InterruptedException {
        for (String topic : topics.made()) {
            try {
                topics.delete(topic);
            } catch (RunException e) {
                note(e.getMessage() + "; the run made it, so delete it by hand");
            }
        }
    }

    private void note(String words) {
        console.say("note      " + words);
    }

    private ClusterView awaitTopics(Observer observer, RunDirectory directory) throws InterruptedException {
        long deadline = clock.nanoTime() + TOPIC_LIMIT.toNanos();
        // On a cluster that has served before, the coordinators' topics may still be catching up.
        while (!scenario.keys().stream().allMatch(observer::isWhole)
                || !observer.view().partitions().keySet().stream().allMatch(observer::isWhole)) {
            if (clock.nanoTime() - deadline >= 0) {
                throw new RunException("the topics were created, but after " + TOPIC_LIMIT.toSeconds()
                        + " s not every partition is whole ("
                        + YamlValue.word(settings.cluster().target().whole()) + "): "
                        + observer.view().toEvent() + "; see " + directory.nodes());
            }
            clock.sleep(TICK.toNanos() / 10);
        }
        return observer.view();
    }

    /** Clients work and faults strike until the script is over; then all is healed, and read to the end. */
    private void work(
            TestBed bed,
            ClusterAdmin admin,
            Observer observer,
            RunClients prepared,
            RunJournal journal,
            RunDirectory directory,
            Script script)
            throws InterruptedException {
        Administrator administrator = admin.administrator(clock::nanoTime);
        ObservedRoles roles = new ObservedRoles(bed.cluster(), scenario.keys(), observer, admin);
        ScheduleFile schedule = new ScheduleFile(settings, roles::replicas);
        FaultContext faults = new FaultContext(bed.cluster(), bed.mesh(), roles, administrator);
        Map<String, Long> firstOffsets = fit.firstOffsets(observer::servedEnd);
        try (RunClients clients = prepared.notingIn(journal);
                RunningWorkload workload = new RunningWorkload(
                        RunWorkload.settings(scenario, bed.cluster().security()),
                        RunWorkload.addresses(
                                        script.ofWorkload(scenario),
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
                        fault -> clock.chance(scenario.seed(), fault.hashCode()));
                SuspensionDetector suspensions =
                        new SuspensionDetector(journal::nanos, System::currentTimeMillis, clock, journal::suspended)) {
            bed.startFaults().tell(journal::fault);
            suspensions.start();
            workload.start();
            nemesis.start();
            script.begun(new LiveRun(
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
            boolean cutShort;
            try {
                watch(workload, nemesis, observer, journal, directory, script);
                directory.showLive(List.of("healing, reading everything, checking"));
                script.ending(journal.elapsed());
                length = script.length(length, journal.elapsed());
                cutShort = stop.isAsked();
                if (cutShort) {
                    callOff(nemesis, journal, length);
                }
                if (!script.sendsWhileRecovering()) {
                    workload.sendNoMore(scenario.limits().recovery());
                }
                heal(end, journal);
            } finally {
                var struck = Stream.concat(bed.startFaults().struck().stream(), nemesis.struck().stream());
                RunDirectory.write(directory.schedule(), schedule.text(struck.toList(), length));
            }
            script.healed();
            end.readAll(scenario.limits().recovery());
            script.conclude().forEach(problem -> journal.note("client", List.of(problem)));
            if (stop.isAsked() && !cutShort) {
                journal.note("stopped", List.of(Interruption.inTheEnd(journal.elapsed())));
            }
        }
    }

    private void watch(
            RunningWorkload workload,
            FaultScheduler nemesis,
            Observer observer,
            RunJournal journal,
            RunDirectory directory,
            Script script)
            throws InterruptedException {
        Console screen = script.showsProgress() ? console : OngoingRuns.silent();
        while (!script.isOver(journal.elapsed()) && !stop.await(TICK)) {
            journal.requireWritable();
            workload.failure().ifPresent(problem -> {
                throw new RunException(
                        "the workload broke down: "
                                + (problem.getCause() instanceof ProgramException refusal
                                        ? refusal.getMessage()
                                        : problem),
                        problem);
            });
            List<LiveStatus.FaultNow> active = nemesis.struck().stream()
                    .filter(fault -> fault.ended().isEmpty())
                    .map(fault -> new LiveStatus.FaultNow(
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
                    observer.view().forPeople(),
                    active)));
        }
    }

    private static LiveStatus.Tally tally(Totals counts) {
        return new LiveStatus.Tally(counts.ok(), counts.fail(), counts.info());
    }

    /**
     * A run that is cut short has shown less than it would have, also where all of its faults had struck: its history
     * says so.
     */
    private void callOff(FaultScheduler nemesis, RunJournal journal, Duration length) {
        Duration elapsed = journal.elapsed();
        console.say("stopping  healing, reading what there is, checking");
        List<String> waiting = nemesis.callOff();
        journal.note("stopped", List.of(Interruption.during(elapsed, length, waiting)));
    }

    private void heal(RunEnd end, RunJournal journal) throws InterruptedException {
        List<String> problems = end.heal(scenario.keys(), scenario.limits().recovery());
        problems.forEach(this::note);
        if (!problems.isEmpty()) {
            journal.note("recovery", problems);
        }
        end.gone().forEach(journal::gone);
    }

    void report(RunDirectory directory, CheckedHistory checked) {
        condense(directory, checked.verdict().findings());
        besides(
                "the page",
                () -> WholeFile.write(
                        directory.page(),
                        RunPage.of(checked, directory.history(), Optional.of(directory.path()), directory.path())));
    }

    void condense(RunDirectory directory, List<Findings> findings) {
        besides("the replicas' logs", () -> NodeData.condense(directory.path(), findings, keepData));
    }

    private interface Gathering {
        void run() throws IOException;
    }

    /** Evidence that can't be had is told of, and costs no verdict. */
    private void besides(String what, Gathering gathering) {
        try {
            gathering.run();
        } catch (IOException | RuntimeException e) {
            LOG.warn("{} could not be kept", what, e);
            console.say("note      " + what + " could not be kept: " + e);
        }
    }

    private static void keep(RunDirectory directory, Verdict verdict) {
        RunDirectory.write(directory.verdict(), verdict.toPrettyJson() + "\n");
    }

    /**
     * A run that broke off proves nothing good any more, but what it had recorded may prove a violation. One that broke off in
     * the end, when its nodes did not, has all that there is to judge.
     */
    private Result salvage(RunDirectory directory, RuntimeException problem) {
        if (Files.exists(directory.history())) {
            try {
                CheckedHistory checked = HistoryCheck.examine(directory.history());
                Verdict verdict = checked.verdict();
                keepIfPossible(directory, verdict, problem);
                report(directory, checked);
                if (verdict.outcome() == Outcome.INVALID) {
                    console.say("note      the run broke off: " + problem.getMessage());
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

    /** A full disk may be what it broke off for: what is known is told all the same. */
    private static void keepIfPossible(RunDirectory directory, Verdict verdict, RuntimeException problem) {
        try {
            keep(directory, verdict);
        } catch (RunException e) {
            problem.addSuppressed(e);
        }
    }
}
