package io.sunder.harness.run.phase;

import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.nemesis.FaultScheduler;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.LinkException;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.run.plan.ClusterTimeouts;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunWorkload;
import io.sunder.harness.run.recovery.Connectivity;
import io.sunder.harness.run.recovery.ProgressWait;
import io.sunder.harness.run.recovery.RecoveringCluster;
import io.sunder.harness.run.recovery.RecoveryWait;
import io.sunder.harness.run.recovery.Writability;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.NemesisEvent.ClientsAwaited;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.histories.history.event.NemesisEvent.PendingClient;
import io.sunder.histories.history.event.RecoveryReport;
import io.sunder.histories.history.event.RecoveryReport.PartitionStatus;
import io.sunder.histories.verdict.Warning.Advice;
import io.sunder.workloads.time.Clock;
import io.sunder.workloads.workload.FinalReader;
import io.sunder.workloads.workload.FinalReader.PartitionExtent;
import io.sunder.workloads.workload.RunningWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The final phase of a run: heals all faults, waits for the cluster to recover, drains in-flight requests and performs
 * the final read. Timeouts are shortened if a stop is requested.
 */
final class RunEnd {
    /** The timeout of each step after a stop request. After Ctrl-C, the run must finish within 15 seconds. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private static final int MAX_LISTED_PARTITIONS = 12;

    private final TestBed bed;
    private final FaultScheduler nemesis;
    private final RunningWorkload workload;
    private final RunJournal journal;
    private final RecoveringCluster recovering;
    private final RecoveryWait recovery;
    private final Console console;
    private final Interruption stop;
    private final Clock clock;

    /** The maximum time for which the final read may not advance. */
    private final Duration timeout;

    private final Duration drainTimeout;
    private final ProgressWait progress;

    /** Whether the scenario has an outage that is not optional. */
    private final boolean requiresOutage;

    private boolean stoppedDuringWorkload;

    RunEnd(
            RunContext run,
            TestBed bed,
            FaultScheduler nemesis,
            RunningWorkload workload,
            RecoveringCluster recovering,
            RunJournal journal) {
        this.bed = bed;
        this.nemesis = nemesis;
        this.workload = workload;
        this.recovering = recovering;
        this.journal = journal;
        this.console = run.console();
        this.stop = run.stop();
        this.clock = run.clock();
        this.recovery = new RecoveryWait(
                run.scenario().limits().recovery(),
                new ClusterTimeouts(run.settings().cluster()).longestRetry(),
                clock,
                stop::isRequested,
                STOP_TIMEOUT);
        this.requiresOutage =
                run.scenario().faults().stream().anyMatch(spec -> spec.untilRecovered() && !spec.optional());
        this.timeout = run.scenario().limits().recovery();
        this.drainTimeout = RunWorkload.drainTimeout(run.scenario());
        this.progress = new ProgressWait(RunWorkload.stallLimit(run.scenario()), timeout, clock, stop::isRequested);
    }

    /** Records a stop request, if there was one. The run is then incomplete even if all its faults were injected. */
    void recordStopDuringWorkload(Duration plannedLength) {
        stoppedDuringWorkload = stop.isRequested();
        if (stoppedDuringWorkload) {
            Duration elapsed = journal.elapsed();
            console.print("stopping  healing, reading the remaining records, checking");
            List<String> waiting = nemesis.cancelPending();
            journal.note(NoteKind.STOPPED, List.of(Interruption.duringWorkload(elapsed, plannedLength, waiting)));
        }
    }

    /** Records a stop request that arrived after the workload had ended. */
    void recordStopDuringFinalRead() {
        if (stop.isRequested() && !stoppedDuringWorkload) {
            journal.note(NoteKind.STOPPED, List.of(Interruption.duringFinalRead(journal.elapsed())));
        }
    }

    /**
     * Heals all faults except those with {@code until: recovered}, if there are any. Then waits until the rest of the
     * cluster has recovered, the parts have their evidence and, if every partition can be written, the cluster has
     * served every client. Otherwise a heal would hide an outage that the cluster should have ended by itself.
     *
     * @param writable whether every partition that the clients need has enough replicas in sync
     */
    void recoverAroundOutages(RunPart parts, Writability writable) throws InterruptedException {
        List<Fault> outages = nemesis.healAllExceptOutages();
        if (outages.isEmpty() || stop.isRequested()) {
            return;
        }
        Set<Integer> down = outages.stream()
                .filter(fault -> fault.declaration().effects().include(Effect.CRASH, Effect.SHUTDOWN))
                .flatMap(fault -> fault.selectors().stream())
                .flatMap(nodes -> nodes.ids().stream())
                .flatMap(id -> bed.cluster().nodesInSameProcess(id).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (bed.cluster().nodes().stream()
                .anyMatch(node -> !down.contains(node.id()) && bed.cluster().state(node.id()) != NodeState.RUNNING)) {
            return; // that exit is judged, and the final recovery waits for the node
        }
        Connectivity network = recovering.connectivity(bed.mesh());
        if (network.obstacle().isPresent()) {
            noteUnpromised(network.obstacle().get());
            return;
        }
        down.addAll(network.cutOff());
        console.progress("waiting for the rest of the cluster to recover");
        try (RecoveringCluster rest = recovering.around(down, network.cutOff())) {
            RecoveryReport report = recovery.await(rest).duringOutageOf(down);
            journal.recorder().record(report);
            noteUnrecovered("not recovered during the outage: ", report);
            if (!report.unrecovered().isEmpty() || report.isStarting()) {
                return;
            }
            parts.duringOutage(down);
            if (writable.holds()) {
                awaitProgress();
            } else if (requiresOutage && !network.cutOff().isEmpty()) {
                noteUnpromised("a partition of the topics or coordinators is left without min.insync.replicas");
            }
        }
    }

    private void noteUnpromised(String reason) {
        journal.note(NoteKind.UNTESTED, List.of("Kafka promises no recovery during this outage: " + reason));
    }

    /**
     * Heals all faults. Then waits until every existing partition has recovered and every client has advanced.
     * Records the state of the cluster after the wait, nodes that cannot be restarted, and deleted partitions.
     */
    void heal(Writability writable) throws InterruptedException {
        List<String> problems = new ArrayList<>();
        console.progress("healing all faults");
        nemesis.healAll();
        // A heal that failed may be waiting for the links to be reset or the nodes to be restarted.
        resetLinks();
        BrokerCluster cluster = bed.cluster();
        for (Node node : cluster.nodes()) {
            restore(node, cluster.state(node.id())).ifPresent(problems::add);
        }
        nemesis.close();
        console.progress("healed; waiting for the cluster to recover");
        RecoveryReport report = recovery.await(recovering);
        journal.recorder().record(report);
        noteUnrecovered("not recovered: ", report);
        if (!problems.isEmpty()) {
            problems.forEach(text -> console.note(Advice.ALSO_DECIDED.of(text)));
            journal.note(NoteKind.RECOVERY, problems);
        } else if ((report.unrecovered().isEmpty() || mayLackOnlyMisledFollowers(report, writable))
                && !report.isStarting()
                && recovering.deletedPartitions().isEmpty()) {
            awaitProgress();
        }
        recovering.deletedPartitions().forEach(journal::gone);
    }

    /** A follower may give up a partition after an injected error. The clients must then be served without it. */
    private boolean mayLackOnlyMisledFollowers(RecoveryReport report, Writability writable)
            throws InterruptedException {
        return nemesis.injected().stream()
                        .flatMap(injected -> injected.fault().flatMap(LinkFault::of).stream())
                        .anyMatch(fault -> fault.effect() instanceof FrameEffect frames && frames.mayStopFetcher())
                && report.nodes().isEmpty()
                && !stop.isRequested()
                && writable.holds();
    }

    /** Continues after a failure: the fault that owns the effect retries, and reports what is still active. */
    private void resetLinks() {
        try {
            bed.mesh().resetAll();
        } catch (LinkException e) {
            console.note(Advice.ALSO_DECIDED.of(e.getMessage()));
        }
    }

    /** Records the recovery, from which the checker measures stalls, and which clients then fail to advance. */
    private void awaitProgress() throws InterruptedException {
        journal.note(NoteKind.RECOVERED, List.of());
        console.progress("recovered; waiting for every client to advance");
        List<PendingClient> pending = progress.await(workload.trackProgress());
        if (!stop.isRequested()) {
            pending.forEach(
                    client -> console.note(Advice.ALSO_DECIDED.of("no progress after recovery: " + client.describe())));
            journal.recorder().record(new ClientsAwaited(pending));
        }
    }

    private Optional<String> restore(Node node, NodeState state) {
        try {
            switch (state) {
                case RUNNING -> {}
                case PAUSED -> bed.cluster().node(node.id()).resume();
                case STOPPED, CRASHED -> bed.cluster().node(node.id()).start();
            }
            return Optional.empty();
        } catch (ClusterException e) {
            return Optional.of(node.name() + " could not be restarted: " + e.getMessage());
        }
    }

    /** Drains in-flight requests, then reads all partitions from the beginning. Returns whether all were read. */
    boolean readAll() throws InterruptedException {
        Set<String> deleted = recovering.deletedPartitions();
        console.progress("waiting for the requests in flight");
        // A send to a deleted partition stays in flight until the producer times out.
        workload.stopProducing(stop.isRequested() || !deleted.isEmpty() ? STOP_TIMEOUT : drainTimeout);
        console.progress("reading all partitions again");
        FinalReader.Extent read = read(deleted);
        String progress = describe(read.partitions());
        Consumer<String> output = read.complete() && deleted.isEmpty() ? console::detail : console::print;
        output.accept("final     read " + (read.complete() ? "complete" : "INCOMPLETE")
                + (deleted.isEmpty() ? "" : " except for deleted partitions") + ": " + progress
                + (read.complete()
                        ? ""
                        : read.lastError().map(error -> " (" + error + ")").orElse("")));
        return read.complete() && deleted.isEmpty();
    }

    /** Lists how far each partition was read. Of many partitions, only the first incomplete ones are listed. */
    private static String describe(Map<String, PartitionExtent> partitions) {
        boolean few = partitions.size() <= MAX_LISTED_PARTITIONS;
        Stream<String> listed = partitions.entrySet().stream()
                .filter(entry ->
                        few || entry.getValue().reached() < entry.getValue().endOffset())
                .sorted(Map.Entry.comparingByKey())
                .limit(MAX_LISTED_PARTITIONS)
                .map(entry -> entry.getKey() + " " + entry.getValue().reached() + " of "
                        + entry.getValue().endOffset());
        String total = String.format(
                Locale.ROOT,
                "%,d of %,d offsets in %,d partitions",
                partitions.values().stream().mapToLong(PartitionExtent::reached).sum(),
                partitions.values().stream()
                        .mapToLong(PartitionExtent::endOffset)
                        .sum(),
                partitions.size());
        return Stream.concat(few ? Stream.empty() : Stream.of(total), listed).collect(Collectors.joining(", "));
    }

    private void noteUnrecovered(String prefix, RecoveryReport report) {
        List<PartitionStatus> unrecovered = report.unrecovered();
        unrecovered.stream()
                .limit(MAX_LISTED_PARTITIONS)
                .forEach(partition -> console.note(Advice.ALSO_DECIDED.of(prefix + partition.describe())));
        if (unrecovered.size() > MAX_LISTED_PARTITIONS) {
            console.note(
                    Advice.ALSO_DECIDED.of(prefix + (unrecovered.size() - MAX_LISTED_PARTITIONS) + " more partitions"));
        }
    }

    private FinalReader.Extent read(Set<String> deleted) {
        Thread aborter = Thread.ofPlatform().daemon().name("final-read-abort").start(this::abortReadOnStop);
        try {
            return workload.finalRead(timeout, deleted);
        } finally {
            aborter.interrupt();
        }
    }

    private void abortReadOnStop() {
        try {
            if (stop.await(timeout.multipliedBy(FinalReader.MAX_TIMEOUTS))) {
                clock.sleep(STOP_TIMEOUT.toNanos());
                workload.close();
            }
        } catch (InterruptedException e) {
            // The read has finished, so there is nothing to abort.
            Thread.currentThread().interrupt();
        }
    }
}
