package io.sunder.harness.run.phase;

import io.sunder.harness.broker.Security;
import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.ContractListener;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.NodeBindings;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.FaultScheduler;
import io.sunder.harness.fault.nemesis.InjectedFault;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.harness.io.console.LiveStatus;
import io.sunder.harness.io.console.LiveStatus.ActiveFault;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.observe.ControllerObserver;
import io.sunder.harness.run.observe.NodeJournal;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.observe.QuorumAdmin;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.run.observe.RunSignals;
import io.sunder.harness.run.observe.SuspensionDetector;
import io.sunder.harness.run.phase.RunListener.LiveRun;
import io.sunder.harness.run.plan.ExternalClients;
import io.sunder.harness.run.plan.ForeignChanges;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunWorkload;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.run.plan.UniqueNames;
import io.sunder.harness.run.recovery.RecoveringCluster;
import io.sunder.harness.run.recovery.Writability;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.client.Recording.Totals;
import io.sunder.workloads.workload.RunningWorkload;
import io.sunder.workloads.workload.RunningWorkload.ClusterAddresses;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The part of a run in which clients are active: from the start of the workload to the end of the final read. */
public final class WorkloadPhase {
    private static final Duration STATUS_INTERVAL = Duration.ofMillis(250);

    private final RunContext run;
    private final Scenario scenario;
    private final TestBed bed;
    private final ClusterAdmin admin;
    private final Observer observer;
    private final ControllerObserver controllers;
    private final RunJournal journal;
    private final RunTopics created;
    private final RunPart parts;
    private final RunListener listener;
    private final ChangingTopics topics;
    private final ObservedRoles roles;
    private final NodeBindings bindings;
    private final ScheduleFile schedule;
    private final ScheduleClock time;
    private final FaultContext faults;
    private final Map<String, Long> firstOffsets;

    /** Captures the replica assignment and the end offsets, before any client or fault can change them. */
    public WorkloadPhase(
            TopicSetup setup,
            ControllerObserver controllers,
            ContractListener contracts,
            RunJournal journal,
            RunPart parts,
            RunListener listener) {
        this.run = setup.run();
        this.scenario = run.scenario();
        this.bed = setup.bed();
        this.admin = setup.admin();
        this.created = setup.topics();
        this.observer = setup.observer();
        this.parts = parts;
        this.controllers = controllers;
        this.journal = journal;
        this.listener = listener;
        this.topics = new ChangingTopics(scenario, admin);
        this.bindings = new NodeBindings(
                scenario.schedule().nodes(),
                run.clock().random(scenario.seed(), "nodes".hashCode()),
                journal.faultLog()::note);
        this.roles = new ObservedRoles(bed, scenario, observer, controllers, admin, topics::partitions, bindings);
        this.schedule = new ScheduleFile(run.settings(), roles::replicas);
        this.time = new ScheduleClock(journal::elapsed, run.clock());
        this.faults = new FaultContext(
                        bed.cluster(), bed.mesh(), roles, admin.administrator(run.clock()::nanoTime, contracts))
                .withContractListener(contracts)
                .withVoterChanges(new QuorumAdmin(bed.cluster(), controllers))
                .withInstances(bed::instances)
                .withTopics(topics);
        boolean existing = bed.cluster().target().existingCluster().isPresent();
        bed.registerSocketBuffers(run, existing ? created.brokerConfiguration() : Map.of());
        this.firstOffsets = TopicSetup.firstOffsets(scenario, observer::servedEndOffset);
    }

    /** Opens the clients and the nemesis, takes the steps of the run, and closes everything, including the parts. */
    public void execute(RunClients prepared, NodeJournal nodes) throws InterruptedException {
        run.console().progress("starting the clients");
        try (RunClients clients = prepared.reportingTo(journal);
                RunningWorkload workload = newWorkload(clients);
                RunSignals signals = new RunSignals(workload, bed.brokers(), roles::leader, bed.trace());
                parts;
                FaultScheduler nemesis = newNemesis(signals);
                RecoveringCluster recovering = new RecoveringCluster(
                        run, bed.cluster(), observer, nodes, roles, topics.current(), workload::pauseSending);
                SuspensionDetector suspensions =
                        new SuspensionDetector(journal::nanos, System::currentTimeMillis, run.clock(), gap -> {
                            workload.restartSchedule();
                            journal.suspended(gap);
                        })) {
            bed.startFaults().writeTo(journal::fault);
            if (run.externalClients().isEmpty()) {
                topics.allowRecreation(new TopicRecreation.Run(bed, created, journal, observer, workload));
            }
            suspensions.start();
            ActiveRun active = new ActiveRun(
                    run,
                    bed,
                    admin,
                    created,
                    topics.current(),
                    observer,
                    controllers,
                    journal,
                    workload,
                    nemesis,
                    time);
            takeSteps(active, signals, new RunEnd(run, bed, nemesis, workload, recovering, journal));
        }
    }

    private void takeSteps(ActiveRun active, RunSignals signals, RunEnd end) throws InterruptedException {
        parts.start(active);
        active.workload().start();
        parts.workloadStarted(active);
        startFaults(active, signals);
        runAndHeal(active, end);
        parts.afterHeal(active);
        boolean complete = end.readAll() && !run.stop().isRequested();
        parts.finalEvidence(active, complete);
        noteGaps(active.workload(), end);
    }

    private void startFaults(ActiveRun active, RunSignals signals) throws InterruptedException {
        time.awaitFirstAcknowledgement(
                scenario.schedule().entries(),
                () -> signals.acknowledged() > 0
                        || active.workload().failure().isPresent()
                        || run.stop().isRequested());
        bindNamesOfLimits();
        FaultScheduler nemesis = active.nemesis();
        // Only a trace that can read the clients' requests shows their first write.
        if (run.externalClients().filter(ExternalClients::awaited).isEmpty()
                || bed.trace().whyStopped().isPresent()
                || scenario.cluster().security().tls() != Security.Tls.NONE) {
            nemesis.start();
            listener.started(liveRun(nemesis, signals));
        } else {
            listener.started(liveRun(nemesis, signals));
            awaitExternalWrite(nemesis);
            nemesis.start();
        }
    }

    /** A name that only a limit uses stands for the node that has its role before the first fault. */
    private void bindNamesOfLimits() {
        List<Selector> used = scenario.schedule().entries().stream()
                .flatMap(ScheduleEntry::selectors)
                .flatMap(selector -> selector.parts().stream())
                .toList();
        scenario.schedule().nodes().stream()
                .filter(name -> scenario.limits().refersTo(name) && !used.contains(name))
                .forEach(roles::nodesOf);
    }

    /** A client that injects a fault itself ends the wait, because that fault needs the time to pass. */
    private void awaitExternalWrite(FaultScheduler nemesis) throws InterruptedException {
        List<String> own =
                run.workloadScenario().topics().stream().map(TopicSpec::name).toList();
        time.await(
                scenario.schedule().entries(),
                () -> bed.trace().lowestAcknowledgedOffsets().keySet().stream()
                                .anyMatch(partition -> !own.contains(PartitionName.topicOf(partition)))
                        || !nemesis.injected().isEmpty()
                        || listener.isOver(time.elapsed())
                        || run.stop().isRequested(),
                time.elapsed().plus(run.settings().readyTimeout()));
    }

    /**
     * Runs until the listener ends the workload, heals all faults and awaits the recovery. Saves the schedule in any
     * case.
     */
    private void runAndHeal(ActiveRun active, RunEnd end) throws InterruptedException {
        Duration length = scenario.limits().time();
        try {
            monitor(active.workload(), active.nemesis());
            run.directory().showLive(List.of("healing, final read, checking"));
            listener.ending(time.elapsed());
            length = listener.length(length, time.elapsed());
            end.recordStopDuringWorkload(length);
            Writability writable = new Writability(run.workloadScenario(), observer, created);
            end.recoverAroundOutages(parts, writable);
            end.heal(writable);
        } finally {
            saveSchedule(active.nemesis(), length);
        }
    }

    /** Records why the history is incomplete. */
    private void noteGaps(RunningWorkload workload, RunEnd end) throws InterruptedException {
        // A client or a replica reader can also die after the time limit, when nothing monitors it any more.
        workload.failure()
                .filter(problem -> !run.stop().isRequested())
                .ifPresent(problem -> journal.note(NoteKind.CLIENT, List.of("the workload failed: " + problem)));
        listener.conclude().forEach(problem -> journal.note(NoteKind.CLIENT, List.of(problem)));
        end.recordStopDuringFinalRead();
    }

    private RunningWorkload newWorkload(RunClients clients) {
        WorkloadSettings settings = RunWorkload.settings(scenario, bed.cluster().security());
        ClusterAddresses addresses = RunWorkload.addresses(
                run.workloadScenario().withInputTopics(),
                bed.cluster().bootstrapServers(),
                bed.brokers().endpoints());
        return new RunningWorkload(
                settings,
                addresses.from(firstOffsets, bed.instanceLinks().clientGroups()),
                topics.current(),
                journal.recorder(),
                scenario.seed(),
                clients.kafka(),
                run.clock());
    }

    private FaultScheduler newNemesis(RunSignals signals) {
        return new FaultScheduler(
                scenario.schedule().entries(),
                (fault, random) -> {
                    ForeignChanges.requireListed(fault, scenario, created.created());
                    return faults.prepare(UniqueNames.apply(fault, scenario), random);
                },
                roles,
                signals,
                journal.faultLog(),
                time::elapsed,
                fault -> run.clock().random(scenario.seed(), fault.hashCode()));
    }

    private LiveRun liveRun(FaultScheduler nemesis, RunSignals signals) {
        return new LiveRun(
                scenario,
                firstOffsets,
                bed.instanceLinks().clientGroups(),
                bed.cluster(),
                roles,
                nemesis,
                signals,
                observer,
                journal.recorder());
    }

    /** Shows the live status until the listener ends the run or a stop is requested. */
    private void monitor(RunningWorkload workload, FaultScheduler nemesis) throws InterruptedException {

        while (!listener.isOver(time.elapsed()) && !run.stop().await(STATUS_INTERVAL)) {
            journal.requireWritable();
            workload.failure().ifPresent(problem -> {
                Object reason = problem.getCause() instanceof ProgramException cause ? cause.getMessage() : problem;
                throw new RunException("the workload failed: " + reason, problem);
            });
            run.directory().showLive(run.console().live(status(workload, nemesis)));
        }
    }

    private LiveStatus status(RunningWorkload workload, FaultScheduler nemesis) {
        List<ActiveFault> active = new ArrayList<>();
        for (InjectedFault fault : nemesis.injected()) {
            if (fault.ended().isEmpty()) {
                boolean witnessed = fault.witness().isPresent();
                active.add(new ActiveFault(fault.id(), fault.kind(), fault.targets(), fault.started(), witnessed));
            }
        }
        return new LiveStatus(
                time.elapsed(),
                scenario.expectedTime(),
                tally(workload.stats().send()),
                tally(workload.stats().poll()),
                observer.view().toLiveStatus(),
                active);
    }

    private static LiveStatus.Tally tally(Totals counts) {
        return new LiveStatus.Tally(counts.ok(), counts.fail(), counts.info());
    }

    private void saveSchedule(FaultScheduler nemesis, Duration length) {
        List<InjectedFault> injected = new ArrayList<>(bed.startFaults().injected());
        injected.addAll(nemesis.injected());
        Seal.writeSchedule(
                run.directory(), run.settings().runtime(), schedule.text(injected, length, bindings.bound()));
    }
}
