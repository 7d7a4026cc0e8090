package io.sunder.harness.run;

import io.sunder.harness.fault.ContractListener;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.nemesis.FaultScheduler;
import io.sunder.harness.nemesis.InjectedFault;
import io.sunder.harness.report.Console;
import io.sunder.harness.report.LiveStatus;
import io.sunder.harness.report.LiveStatus.ActiveFault;
import io.sunder.harness.run.RunListener.LiveRun;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.NemesisEvent.NoteKind;
import io.sunder.histories.history.PartitionName;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.client.Recording.Totals;
import io.sunder.workloads.workload.RunningWorkload;
import io.sunder.workloads.workload.RunningWorkload.ClusterAddresses;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The part of a run in which clients are active: from the start of the workload to the end of the final read. */
final class WorkloadPhase {
    private static final Duration STATUS_INTERVAL = Duration.ofMillis(250);

    private final RunContext run;
    private final Scenario scenario;
    private final TestBed bed;
    private final ClusterAdmin admin;
    private final Observer observer;
    private final ControllerObserver controllers;
    private final RunJournal journal;
    private final RunListener listener;
    private final ChangingTopics topics;
    private final ObservedRoles roles;
    private final ScheduleFile schedule;
    private final ScheduleClock time;
    private final FaultContext faults;
    private final Map<String, Long> firstOffsets;

    /** Captures the replica assignment and the end offsets, before any client or fault can change them. */
    WorkloadPhase(
            RunContext run,
            TestBed bed,
            ClusterAdmin admin,
            Observer observer,
            ControllerObserver controllers,
            ContractListener contracts,
            RunJournal journal,
            RunListener listener) {
        this.run = run;
        this.scenario = run.scenario();
        this.bed = bed;
        this.admin = admin;
        this.observer = observer;
        this.controllers = controllers;
        this.journal = journal;
        this.listener = listener;
        this.topics = new ChangingTopics(scenario, admin);
        this.roles = new ObservedRoles(bed, scenario, observer, controllers, admin, topics::partitions);
        this.schedule = new ScheduleFile(run.settings(), roles::replicas);
        this.time = new ScheduleClock(journal::elapsed, run.clock());
        this.faults = new FaultContext(
                        bed.cluster(), bed.mesh(), roles, admin.administrator(run.clock()::nanoTime, contracts))
                .withContractListener(contracts)
                .withVoterChanges(new QuorumAdmin(bed.cluster(), controllers))
                .withInstances(bed::instances)
                .withTopics(topics);
        this.firstOffsets = new TargetFit(scenario).firstOffsets(observer::servedEndOffset);
    }

    /** Runs the workload and the faults until the listener ends the run. Then heals and performs the final read. */
    void execute(RunClients prepared, NodeJournal nodes, RunTopics created) throws InterruptedException {
        run.console().progress("starting the clients");
        try (RunClients clients = prepared.reportingTo(journal);
                ApplicationSteps application = ApplicationSteps.of(run, bed, journal);
                RunningWorkload workload = newWorkload(clients);
                RunSignals signals = new RunSignals(workload, bed.brokers(), roles::leader, bed.trace());
                MetadataWorkload metadata = new MetadataWorkload(run, bed.cluster(), controllers, journal);
                FaultScheduler nemesis = newNemesis(signals);
                RecoveringCluster recovering = new RecoveringCluster(
                        run, bed.cluster(), observer, nodes, roles, topics.current(), workload::pauseSending);
                SuspensionDetector suspensions = new SuspensionDetector(
                        journal::nanos, System::currentTimeMillis, run.clock(), journal::suspended)) {
            bed.startFaults().writeTo(journal::fault);
            if (!listener.hasExternalClients()) {
                topics.allowRecreation(new TopicRecreation.Run(bed, created, journal, observer, workload));
            }
            suspensions.start();
            application.start();
            workload.start();
            metadata.start();
            application.awaitProcessing(time);
            time.awaitFirstAcknowledgement(
                    scenario.faults(),
                    () -> signals.acknowledged() > 0
                            || workload.failure().isPresent()
                            || run.stop().isRequested());
            startSchedule(nemesis, signals);

            RunEnd end = new RunEnd(run, bed, nemesis, workload, recovering, journal);
            Duration length = scenario.limits().time();
            try {
                monitor(workload, nemesis);
                run.directory().showLive(List.of("healing, final read, checking"));
                listener.ending(time.elapsed());
                length = listener.length(length, time.elapsed());
                end.recordStopDuringWorkload(length);
                end.recoverAroundOutages(
                        metadata, new Writability(listener.workloadScenario(scenario), observer, created));
                if (!listener.sendsWhileRecovering()) {
                    workload.pauseSending();
                }
                end.heal();
            } finally {
                saveSchedule(nemesis, length);
            }
            listener.healed();
            new RemotePrefixes(
                            run,
                            ApplicationFit.withInputTopics(listener.workloadScenario(scenario)),
                            bed.brokers(),
                            observer)
                    .record(journal, topics.current(), workload::pauseSending);
            metadata.finish();
            if (end.readAll() && !run.stop().isRequested()) {
                application.finish();
                admin.coordinators(journal.recorder(), workload.newProcess(), topics.current())
                        .record(listener.workloadScenario(scenario), admin::supports);
                admin.agedIds()
                        .missingWitness()
                        .ifPresent(problem -> journal.note(NoteKind.UNTESTED, List.of(problem)));
            }
            RunWorkload.untested(listener.workloadScenario(scenario))
                    .ifPresent(problem -> journal.note(NoteKind.UNTESTED, List.of(problem)));
            if (listener.hasExternalClients() || journal.header().application().isPresent()) {
                new ExternalFinalRead(run, bed, journal, created, observer)
                        .record(
                                listener.workloadScenario(scenario),
                                clients.hello().isEmpty(),
                                listener.requiresCheckedClients());
            }
            BrokerComparison.record(run, bed.cluster(), controllers, journal);
            listener.conclude().forEach(problem -> journal.note(NoteKind.CLIENT, List.of(problem)));
            end.recordStopDuringFinalRead();
        }
    }

    /** A client that injects a fault itself ends the wait, because that fault needs the time to pass. */
    private void startSchedule(FaultScheduler nemesis, RunSignals signals) throws InterruptedException {
        if (!listener.startsExternalClient() || bed.trace().whyStopped().isPresent()) {
            nemesis.start();
            listener.started(liveRun(nemesis, signals));
            return;
        }
        listener.started(liveRun(nemesis, signals));
        Set<String> own = listener.workloadScenario(scenario).topics().stream()
                .map(TopicSpec::name)
                .collect(Collectors.toSet());
        time.await(
                scenario.faults(),
                () -> bed.trace().lowestAcknowledgedOffsets().keySet().stream()
                                .anyMatch(partition -> !own.contains(PartitionName.topicOf(partition)))
                        || !nemesis.injected().isEmpty()
                        || listener.isOver(time.elapsed())
                        || run.stop().isRequested(),
                time.elapsed().plus(run.settings().readyTimeout()));
        nemesis.start();
    }

    private RunningWorkload newWorkload(RunClients clients) {
        WorkloadSettings settings = RunWorkload.settings(scenario, bed.cluster().security());
        ClusterAddresses addresses = RunWorkload.addresses(
                ApplicationFit.withInputTopics(listener.workloadScenario(scenario)),
                bed.cluster().bootstrapServers(),
                bed.brokers().endpoints());
        return new RunningWorkload(
                settings,
                addresses.from(firstOffsets),
                topics.current(),
                journal.recorder(),
                scenario.seed(),
                clients.kafka(),
                run.clock());
    }

    private FaultScheduler newNemesis(RunSignals signals) {
        return new FaultScheduler(
                scenario.faults(),
                faults::prepare,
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
                bed.cluster(),
                bed.mesh().links(),
                roles,
                nemesis,
                signals,
                time::elapsed,
                observer,
                journal.recorder());
    }

    /** Shows the live status until the listener ends the run or a stop is requested. */
    private void monitor(RunningWorkload workload, FaultScheduler nemesis) throws InterruptedException {
        Console screen = listener.showsProgress() ? run.console() : OngoingRuns.silent();
        while (!listener.isOver(time.elapsed()) && !run.stop().await(STATUS_INTERVAL)) {
            journal.requireWritable();
            workload.failure().ifPresent(problem -> {
                Object reason = problem.getCause() instanceof ProgramException cause ? cause.getMessage() : problem;
                throw new RunException("the workload failed: " + reason, problem);
            });
            run.directory().showLive(screen.live(status(workload, nemesis)));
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
                scenario.limits().time(),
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
        Seal.ofThisUser().write(run.directory().schedule(), schedule.text(injected, length));
    }
}
