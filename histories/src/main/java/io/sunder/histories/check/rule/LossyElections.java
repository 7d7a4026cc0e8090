package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.rule.Excuse.InjectedFault;
import io.sunder.histories.check.rule.Excuse.LostCopies;
import io.sunder.histories.check.rule.Excuse.Permission;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.rule.Excuse.Truncated;
import io.sunder.histories.check.timeline.ContractTimeline;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations;
import io.sunder.histories.check.timeline.NodeTimeline;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether an elected leader may lack committed records, and whether the contract permits its election.
 *
 * <p>A committed record is not lost "as long as at least one in-sync replica remains alive" (Kafka's design
 * documentation, "Replication"). So a leader may lack one in two cases only. It was elected from outside the ISR, which
 * the topic's settings or an administrator must allow. Or it lost data on its disk, and no other replica could be
 * elected. With eligible leader replicas (KIP-966), the second case needs the failure of {@code min.insync.replicas}
 * brokers; the controller then elects the last known leader.
 *
 * <p>See {@code docs/contributing/contract/losses.md#an-unclean-election-loses-what-its-winner-missed} for a timeline.
 *
 * <p>See {@code docs/contributing/contract/losses.md#a-lost-disk-counts-only-if-no-copy-is-left} for a timeline.
 */
public final class LossyElections {
    /**
     * What an election may lose.
     *
     * @param ruling the ruling on the loss of committed records
     * @param inSyncUntilEvent the leader has all records that were committed before this event
     */
    record Loss(Ruling ruling, long inSyncUntilEvent) {}

    /** The replication factor of the "typical scenario" in the documentation of {@code min.insync.replicas}. */
    private static final int USUAL_REPLICAS = 3;

    private final HistoryIndex history;
    private final PartitionTimeline timeline;
    private final NodeTimeline nodes;
    private final ContractTimeline contracts;
    private final PowerFailures powerFailures;

    LossyElections(PartitionEvidence partition) {
        this(partition.history(), partition.timeline(), partition.contracts(), Optional.of(partition));
    }

    /** Creates the rule for a partition whose records are unknown. */
    LossyElections(HistoryIndex history, PartitionTimeline timeline) {
        this(history, timeline, history.contracts(timeline.name()), Optional.empty());
    }

    private LossyElections(
            HistoryIndex history,
            PartitionTimeline timeline,
            ContractTimeline contracts,
            Optional<PartitionEvidence> evidence) {
        this.history = history;
        this.timeline = timeline;
        this.nodes = history.cluster().nodes();
        this.contracts = contracts;
        this.powerFailures =
                new PowerFailures(nodes.faults(), this::mayDestroyFlushedData, timeline, contracts, evidence);
    }

    /** Returns whether the history shows the election of a leader epoch, and nothing permits it to lose a record. */
    public static boolean forbidLoss(HistoryIndex history, String partition, int leaderEpoch) {
        PartitionTimeline timeline = history.cluster().partition(partition);
        LossyElections rule = new LossyElections(history, timeline);
        return timeline.elections().stream()
                .filter(election -> election.wasObserved() && election.after().epoch() == leaderEpoch)
                .anyMatch(election ->
                        rule.of(election).map(loss -> loss.ruling.isForbidden()).orElse(true));
    }

    /** Returns what an election may lose, or empty if the new leader has all committed records. */
    Optional<Loss> of(Election election) {
        if (!election.wasObserved()) {
            return Optional.of(new Loss(unobserved(election), allInSyncUntil(election)))
                    .filter(loss -> !loss.ruling.isForbidden());
        }
        if (lostData(election.to(), election).isPresent()) {
            Ruling ruling = allCopiesLost(election.to(), election).or(() -> unclean(election));
            return Optional.of(new Loss(ruling, powerFailures.durableUntil(election)));
        }
        Ruling missedLeader = missedLeader(election);
        if (!missedLeader.isForbidden()) {
            return Optional.of(new Loss(unclean(election).or(() -> missedLeader), EventIndex.NONE));
        }
        return election.changesLeader() && mayBeUnclean(election)
                ? Optional.of(new Loss(unclean(election), inSyncUntil(election)))
                : Optional.empty();
    }

    /** The winner of an election after the last report was in sync until then, if every candidate was in that ISR. */
    private long allInSyncUntil(Election unobserved) {
        List<Integer> isr = phasesBefore(unobserved)
                .reduce((earlier, later) -> later)
                .filter(phase -> phase.state().hasLeader())
                .map(phase -> phase.state().isr())
                .orElse(List.of());
        boolean allCandidates = isr.size() >= contracts.weakest().replicationFactor()
                && !timeline.mayHaveBeenReassigned(unobserved.earliestEvent(), unobserved.observedEvent());
        boolean inSync =
                !affectedNodes(unobserved, Effect.DATA_LOSS, Effect.CORRUPTION).containsAll(isr)
                        && (!mayElectUncleanly(unobserved) || allCandidates);
        return inSync ? unobserved.earliestEvent() : EventIndex.NONE;
    }

    private boolean mayElectUncleanly(Election election) {
        return contracts.weakest().replicationFactor() > 1
                && (allowsUnclean(election) || requests().findAny().isPresent());
    }

    /** The controller decides after the previous phase has ended, which can be long before the new leader acts. */
    private boolean allowsUnclean(Election election) {
        long decidedEvent = Math.min(election.earliestEvent(), lastEventOf(phasesBefore(election)));
        return contracts.weakestBetween(decidedEvent, election.observedEvent()).uncleanLeaderElection();
    }

    /** A lower minimum matters after it has been raised again, until the ISR has held enough copies of every record. */
    private int minIsr(Election election) {
        int highest = contracts.highestMinIsr(election.observedEvent());
        long replicatedEvent = lastEventOf(phasesBefore(election)
                .filter(phase -> phase.isCurrent() && phase.state().isr().size() >= highest));
        return contracts
                .weakestBetween(Math.min(replicatedEvent, election.earliestEvent()), election.observedEvent())
                .effectiveMinIsr();
    }

    private Stream<Phase> phasesBefore(Election election) {
        return timeline.phases().stream().filter(phase -> phase.observedEvent() < election.observedEvent());
    }

    /** Returns the last event that certainly preceded the end of one of the phases, or {@link EventIndex#NONE}. */
    private static long lastEventOf(Stream<Phase> phases) {
        return phases.mapToLong(phase -> Math.max(phase.earliestEvent(), phase.confirmedEvent()))
                .reduce(EventIndex.NONE, Math::max);
    }

    private long inSyncUntil(Election election) {
        return (election.afterMissedEpochs() ? timeline.replicas().stream() : Stream.of(election.to()))
                .mapToLong(node -> timeline.mayBeRecovering(node, election.observedEvent(), election.observedEvent())
                        ? EventIndex.NONE
                        : timeline.inSyncUntil(node, election))
                .min()
                .orElse(EventIndex.NONE);
    }

    /** A leader that lost data has left the ISR if the partition went offline, and is not eligible either (KIP-966). */
    private boolean isUnclean(Election election) {
        return election.unclean()
                || (election.afterOffline() && lostData(election.to(), election).isPresent());
    }

    /** The observer may have missed that the new leader had left the ISR. */
    private boolean mayBeUnclean(Election election) {
        return isUnclean(election) || election.mayHaveFallenBehind();
    }

    private Ruling unclean(Election election) {
        Optional<Permission> permission = allowsUnclean(election)
                ? Optional.of(new Setting("unclean-leader-election", "true", election.describe()))
                : requests()
                        .filter(request -> isResultOf(request, election))
                        .findFirst()
                        .map(request ->
                                new InjectedFault(request, "an unclean election was requested", election.describe()));
        if (!mayBeUnclean(election) || permission.isEmpty()) {
            return Ruling.FORBIDDEN;
        }
        return isUnclean(election)
                ? truncated(election, permission.get())
                : Ruling.undecided(
                        permission.get().describe() + ", and the history does not show the ISR at that moment");
    }

    /** Permits the loss of what an election has removed from this partition. */
    Ruling truncated(Election election, Permission permission) {
        return Ruling.permitted(new Truncated(timeline.name(), election, permission));
    }

    /**
     * Returns the faults that requested an unclean election. They justify nothing if it is assumed that there is
     * none.
     */
    private Stream<RecordedFault> requests() {
        boolean ruledOut = history.requirements().forbidsUncleanElections();
        return nodes.faults().stream()
                .filter(fault -> !ruledOut && fault.effects().on(timeline.name(), Effect.UNCLEAN_ELECTION));
    }

    /**
     * A request is not a setting: after its fault has ended, it accounts only for the first election since it began.
     */
    private boolean isResultOf(RecordedFault request, Election election) {
        return request.beginIndex() < election.observedEvent()
                && (election.observedEvent() < request.endEventOrNever()
                        || timeline.elections().stream()
                                .filter(earlier ->
                                        earlier.unclean() || election.earliestEvent() > request.endEventOrNever())
                                // That election may be the result of an earlier request instead.
                                .filter(earlier -> earlier.earliestEvent() > request.beginIndex()
                                        || requests().noneMatch(other -> other.beginIndex() < request.beginIndex()))
                                .noneMatch(earlier -> earlier.observedEvent() > request.beginIndex()
                                        && earlier.observedEvent() < election.observedEvent()));
    }

    private Ruling allCopiesLost(int leader, Election election) {
        // An offline partition waits for an eligible replica, which may fail at any time before the election.
        long returnedEvent = election.afterOffline()
                ? EventIndex.NEVER
                : lostData(leader, election).orElseThrow().endEventOrNever();
        Map<Integer, RecordedFault> faults = new TreeMap<>();
        Set<Integer> lost = faults.keySet();
        Set<Integer> failed = new TreeSet<>();
        for (int node : timeline.replicas()) {
            lostData(node, election).ifPresent(fault -> faults.put(node, fault));
            if (lost.contains(node) || crashed(node, election, returnedEvent)) {
                failed.add(node);
            }
        }
        List<Integer> isr = election.isrBefore();
        boolean noOtherCandidate = failed.containsAll(election.elrBefore())
                && (lost.containsAll(isr)
                        || (isr.contains(leader) && (failed.containsAll(isr) || election.isrMayHaveShrunk())));
        if (failed.size() < failuresNeeded(election)) {
            return Ruling.FORBIDDEN;
        }
        if (!noOtherCandidate) {
            return election.afterMissedEpochs() && failed.containsAll(isr)
                    ? Ruling.undecided(
                            "a replica that lost data may have been the last leader, in an epoch that was not observed: "
                                    + election.describe())
                    : Ruling.FORBIDDEN;
        }
        int replicas = Math.max(failed.size(), contracts.weakest().replicationFactor());
        boolean tooFew = failed.size() < replicas
                ? failed.size() >= minIsr(election) && 2 * minIsr(election) <= replicas
                : replicas < USUAL_REPLICAS && sparedBroker(election, failed);
        String prevention = prevention(election, failed.size(), replicas);
        return truncated(election, new LostCopies(faults, failed.size(), replicas, prevention, tooFew));
    }

    /** Returns whether a broker that has not failed could have held a further replica. */
    private boolean sparedBroker(Election election, Set<Integer> failed) {
        NodeIncarnations all = history.cluster().incarnations();
        return all.nodes().stream()
                .filter(node -> !failed.contains(node) && !all.controllers().contains(node))
                .anyMatch(node -> lostData(node, election).isEmpty());
    }

    /** Returns the settings with which committed records survive the failure of that many replicas. */
    private String prevention(Election election, int failed, int replicas) {
        if (powerFailures.lostOnlyUnflushed(election)) {
            return "flush.messages=1";
        }
        StringJoiner settings = new StringJoiner(" and ");
        if (failed >= replicas) {
            settings.add("a replication factor of " + (failed + 1));
        }
        if (failed >= minIsr(election)) {
            settings.add("min.insync.replicas=" + (failed + 1));
        }
        if (!contracts.weakest().eligibleLeaderReplicas()) {
            settings.add("eligible leader replicas (KIP-966)");
        }
        return settings.toString();
    }

    /** Rules on the possibility that a replica with a lost disk led in an epoch that was not observed. */
    private Ruling missedLeader(Election election) {
        boolean possible = election.afterMissedEpochs()
                && timeline.replicas().stream()
                        .anyMatch(node -> lostData(node, election)
                                        .filter(fault -> fault.endEventOrNever() < election.observedEvent())
                                        .isPresent()
                                && !allCopiesLost(node, election).isForbidden());
        return possible
                ? Ruling.undecided("a replica that lost data may have led in an epoch that was not observed: "
                        + election.describe())
                : Ruling.FORBIDDEN;
    }

    private Ruling unobserved(Election election) {
        boolean unclean = mayElectUncleanly(election);
        Set<Integer> lost = affectedNodes(election, Effect.DATA_LOSS, Effect.CORRUPTION);
        Set<Integer> failed = affectedNodes(election, Effect.DATA_LOSS, Effect.CORRUPTION, Effect.CRASH);
        boolean disks = !lost.isEmpty() && failed.size() >= failuresNeeded(election);
        if (!unclean && !disks) {
            return Ruling.FORBIDDEN;
        }
        return Ruling.undecided((unclean ? "an unclean election" : "the election of a replica that lost data")
                + " would explain it, and the history does not record who led " + timeline.name());
    }

    private Set<Integer> affectedNodes(Election unobserved, Effect... effects) {
        return nodes.faults().stream()
                .filter(fault -> fault.beginIndex() < unobserved.observedEvent())
                .flatMap(fault -> Arrays.stream(effects)
                        .flatMap(effect -> fault.effects().nodes(effect).stream())
                        .filter(node -> timeline.replicas().isEmpty()
                                || (timeline.replicas().contains(node) && !recovered(node, fault, unobserved))))
                .collect(Collectors.toSet());
    }

    private int failuresNeeded(Election election) {
        return contracts.weakest().eligibleLeaderReplicas() ? minIsr(election) : 1;
    }

    /** See {@link PowerFailures#durableEndOffset}. */
    long durableEndOffset(Election election) {
        return powerFailures.durableEndOffset(election);
    }

    /** Returns the fault that may have removed records which an elected replica had appended. */
    Optional<RecordedFault> lostAppends(Election election) {
        return lostData(election.to(), election).filter(fault -> !powerFailures.keptAllAppends(election));
    }

    /**
     * Returns the last fault that removed data from a node, unless the node had recovered from it before the election.
     */
    private Optional<RecordedFault> lostData(int node, Election election) {
        return nodes.faultsOn(node, Effect.DATA_LOSS, Effect.CORRUPTION, Effect.CRASH).stream()
                .filter(fault -> fault.beginIndex() < election.observedEvent())
                .filter(fault -> mayDestroyData(history, timeline.name(), node, fault))
                .reduce((earlier, later) -> later)
                .filter(fault -> !recovered(node, fault, election));
    }

    /** Returns whether a fault may remove records from a node's replica of a partition. */
    public static boolean mayDestroyData(HistoryIndex history, String partition, int node, RecordedFault fault) {
        return fault.effects().on(node, Effect.DATA_LOSS, Effect.CORRUPTION)
                || (fault.effects().on(node, Effect.CRASH) && mayStillBeCorrupt(history, partition, node, fault));
    }

    private boolean mayDestroyFlushedData(int node, RecordedFault fault) {
        return fault.effects().on(node, Effect.POWER_LOSS)
                ? mayStillBeCorrupt(history, timeline.name(), node, fault)
                : mayDestroyData(history, timeline.name(), node, fault);
    }

    /**
     * A broker may restart with a corrupt segment unnoticed, and cut it off only in the log recovery after a later
     * crash ({@code LogSegment.recover}). A successful read of the replica rules that out.
     */
    private static boolean mayStillBeCorrupt(HistoryIndex history, String partition, int node, RecordedFault crash) {
        return history.cluster().nodes().faultsOn(node, Effect.CORRUPTION).stream()
                .anyMatch(corruption -> corruption.beginIndex() < crash.beginIndex()
                        && !history.wasReplicaReadFully(
                                partition, node, corruption.endEventOrNever(), crash.beginIndex()));
    }

    private boolean crashed(int node, Election election, long beforeEvent) {
        return nodes.faultsOn(node, Effect.CRASH).stream()
                .anyMatch(fault -> fault.beginIndex() < Math.min(beforeEvent, election.observedEvent())
                        && !recovered(node, fault, election));
    }

    /** A node has recovered from a fault once it has rejoined the ISR, or once its own log has become the leader's. */
    private boolean recovered(int node, RecordedFault fault, Election election) {
        long endEvent = fault.endEventOrNever();
        return timeline.rejoinedAfter(node, fault) < election.observedEvent()
                || timeline.elections().stream()
                        .anyMatch(earlier -> earlier.to() == node
                                && (earlier.earliestEvent() >= fault.beginIndex()
                                        || earlier.afterOffline()
                                        || earlier.afterMissedEpochs())
                                // A leader that only restarted is replaced if another replica is in sync or eligible.
                                && (earlier.changesLeader()
                                        || earlier.afterOffline()
                                        || earlier.isrBefore().size()
                                                        + earlier.elrBefore().size()
                                                <= 1)
                                && earlier.observedEvent() >= endEvent
                                && earlier.observedEvent() < election.observedEvent()
                                && !mayNeverHaveLed(earlier, election));
    }

    /**
     * The controller can elect a dead broker until its session expires. The partition then goes offline until it
     * returns.
     */
    private boolean mayNeverHaveLed(Election earlier, Election election) {
        long offlineEvent = timeline.phases().stream()
                .filter(phase -> phase.observedEvent() > earlier.observedEvent()
                        && !phase.state().hasLeader())
                .mapToLong(phase -> phase.observedEvent())
                .reduce(election.earliestEvent(), Math::min);
        return election.afterOffline() && earlier.after().epoch() >= 0 && ledBy(earlier) > offlineEvent;
    }

    /**
     * A leader that only restarted had reported its epoch before, and its new process may take that role from old
     * metadata without ever serving. Only a response of that process shows that it led.
     */
    private long ledBy(Election election) {
        if (election.changesLeader() || election.afterOffline()) {
            return timeline.reportedBy(election.to(), election);
        }
        return timeline.replicaReports().stream()
                .filter(report -> report.isPolled()
                        && report.broker() == election.to()
                        && report.epoch() == election.after().epoch()
                        && report.asOfEvent() >= election.observedEvent())
                .mapToLong(ReplicaReport::event)
                .reduce(EventIndex.NEVER, Math::min);
    }
}
