package io.sunder.histories.check.timeline;

import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The leader epochs of one partition, with their leaders, in-sync replicas and eligible leader replicas. */
public final class PartitionTimeline {
    private final String name;
    private final ObservedPartition observed;
    private final List<ReplicaReport> reports;
    private final NodeTimeline nodes;
    private final ReplicaEpochs epochs;
    private final List<Phase> phases;
    private final List<Election> elections;

    /** For each phase, the first event at which its leader had entered a later epoch. */
    private final long[] leftEpochEvents;

    /** The events at which the result of {@link #usedIsrs} can change, in order. */
    private final long[] isrEvents;

    /**
     * Caches {@link #usedIsrs}. A key has the positions of the arguments among the events above, so that most records
     * share an entry.
     */
    private final Map<Long, Optional<List<List<Integer>>>> usedIsrs = new ConcurrentHashMap<>();

    /** No replica left the ISR of the last phase before this event. */
    private final long isrKeptUntilEvent;

    PartitionTimeline(
            ObservedPartition observed,
            long isrKeptUntilEvent,
            ReplicaTimeline replicas,
            NodeTimeline nodes,
            EventTimes times) {
        this.name = observed.name();
        this.observed = observed;
        this.reports = replicas.inEventOrder(name);
        this.nodes = nodes;
        this.epochs = new ReplicaEpochs(observed, reports);
        this.phases = Phases.dated(Phases.of(observed, epochs), name, replicas, times);
        this.leftEpochEvents = phases.stream().mapToLong(this::leftEpochBy).toArray();
        this.isrEvents = Stream.of(
                        LongStream.of(leftEpochEvents),
                        observed.replicas().stream().flatMapToLong(nodes::outageEvents),
                        phases.stream()
                                .flatMapToLong(phase -> LongStream.of(
                                        phase.earliestEvent(),
                                        phase.observedEvent(),
                                        phase.appliedEvent(),
                                        phase.confirmedEvent())))
                .flatMapToLong(events -> events)
                .sorted()
                .toArray();
        this.isrKeptUntilEvent = phases.isEmpty()
                ? EventIndex.NONE
                : Math.max(isrKeptUntilEvent, phases.get(phases.size() - 1).confirmedEvent());
        this.elections = List.copyOf(ElectionFinder.of(name, observed, phases, nodes));
    }

    public String name() {
        return name;
    }

    public List<Phase> phases() {
        return phases;
    }

    /** Returns the leader in the last reported state, or {@link ObservedState#NO_LEADER}. */
    public int lastLeader() {
        return phases.isEmpty()
                ? ObservedState.NO_LEADER
                : phases.get(phases.size() - 1).state().leader();
    }

    /** Returns the elections in order. The first and the last may be unobserved. */
    public List<Election> elections() {
        return elections;
    }

    /** Returns the observed elections after which another replica may have led. */
    public List<Election> leaderChanges() {
        return elections.stream()
                .filter(election -> election.wasObserved() && election.changesLeader())
                .toList();
    }

    /** Returns the nodes that were ever observed as leader or in the ISR. */
    public Set<Integer> replicas() {
        return Collections.unmodifiableSet(observed.replicas());
    }

    /** Returns the observer's reports on the replicas' logs, in event order. */
    public List<ReplicaReport> replicaReports() {
        return reports;
    }

    public List<EpochFork> forks() {
        return observed.forks();
    }

    /** Returns the index of the event that reported the topic as deleted, unless it has had a leader since. */
    public OptionalLong deletedEvent() {
        return observed.deletedEvent();
    }

    /** Returns whether the topic may have been deleted and recreated between two events. */
    public boolean mayHaveBeenRecreated(long fromEvent, long toEvent) {
        return phases.stream()
                .anyMatch(phase -> observed.recreatedEvents().contains(phase.observedEvent())
                        && phase.observedEvent() > fromEvent
                        && phase.earliestEvent() <= toEvent);
    }

    /** Returns whether a replica may have lost or deleted its log between two events, because of a fault. */
    public boolean mayHaveLostLog(int node, long fromEvent, long toEvent) {
        return nodes.diskFault(node, fromEvent, toEvent).isPresent()
                || mayHaveBeenRecreated(fromEvent, toEvent)
                || mayHaveBeenReassigned(fromEvent, toEvent);
    }

    /**
     * Returns whether a fault may have added or removed replicas between two events. A removed replica deletes its log.
     */
    public boolean mayHaveBeenReassigned(long fromEvent, long toEvent) {
        return nodes.faults().stream()
                .anyMatch(fault -> fault.effects().on(name, Effect.REASSIGNMENT) && fault.overlaps(fromEvent, toEvent));
    }

    /** Returns whether a replica may have lost data to a fault, and had not rejoined the ISR, between two events. */
    public boolean mayBeRecovering(int node, long fromEvent, long toEvent) {
        return nodes.faultsOn(node, Effect.DATA_LOSS, Effect.CORRUPTION).stream()
                .anyMatch(fault -> fault.beginIndex() < toEvent && rejoinedAfter(node, fault) > fromEvent);
    }

    /** Returns whether a node was certainly in the ISR from one event through another. */
    public boolean wasInIsr(int node, long fromEvent, long toEvent) {
        if (phases.isEmpty() || phases.get(0).observedEvent() > fromEvent) {
            return false;
        }
        for (int i = 0; i < phases.size(); i++) {
            Phase phase = phases.get(i);
            boolean last = i + 1 == phases.size();
            if (last || phases.get(i + 1).observedEvent() > fromEvent) {
                boolean known = phase.observedEvent() > fromEvent
                        ? !phase.afterMissedEpochs() && !phase.gap().includes(node)
                        : phase.currentEvent() <= fromEvent;
                if (!phase.hasInIsr(node) || !known) {
                    return false;
                }
                if (toEvent < (last ? isrKeptUntilEvent : phase.confirmedEvent())) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Returns every ISR that a leader can have used between two events, or empty if some may be unknown. A leader uses
     * only the states that the controller committed for its epoch, but it may do so until it has entered a later epoch
     * or {@linkplain #isEndedBy has lost a member of that ISR}. An unclean election alone does not stop it.
     */
    public Optional<List<List<Integer>>> usedIsrs(long fromEvent, long toEvent) {
        // A search has a result from -length - 1 to length - 1.
        long places = Arrays.binarySearch(isrEvents, fromEvent) * (2L * isrEvents.length + 1)
                + Arrays.binarySearch(isrEvents, toEvent);
        Optional<List<List<Integer>>> known = usedIsrs.get(places);
        return known != null ? known : usedIsrs.computeIfAbsent(places, _ -> findUsedIsrs(fromEvent, toEvent));
    }

    private Optional<List<List<Integer>>> findUsedIsrs(long fromEvent, long toEvent) {
        if (phases.isEmpty() || phases.get(0).observedEvent() > fromEvent) {
            return Optional.empty();
        }
        List<Integer> usedPhases = new ArrayList<>();
        boolean complete = true;
        boolean confirmed = false;
        for (int i = 0; i < phases.size(); i++) {
            Phase phase = phases.get(i);
            confirmed |= phase.confirmedEvent() > toEvent;
            if (phase.appliedEvent() < fromEvent) {
                usedPhases.removeIf(earlier -> isEndedBy(earlier, phase, fromEvent, toEvent));
                complete = true;
            } else if (phase.earliestEvent() <= toEvent && i > 0) {
                complete &= !phase.afterMissedEpochs() && phase.gap().isEmpty();
            }
            if (phase.earliestEvent() <= toEvent && phase.state().hasLeader() && leftEpochEvents[i] >= fromEvent) {
                usedPhases.add(i);
            }
        }
        List<List<Integer>> used = usedPhases.stream()
                .map(i -> phases.get(i).state().isr())
                .distinct()
                .toList();
        return complete && confirmed && !used.contains(List.<Integer>of()) ? Optional.of(used) : Optional.empty();
    }

    /**
     * Returns whether the leader of a phase cannot commit between two events, given that a later phase was applied
     * before them. A deposed leader cannot shrink its ISR, so it needs every member. A member is lost if it is in the
     * later ISR, if it is not running, or if it has restarted with later metadata.
     */
    private boolean isEndedBy(int position, Phase applied, long fromEvent, long toEvent) {
        Phase phase = phases.get(position);
        List<Integer> isr = phase.state().isr();
        if (isr.isEmpty()
                || isr.contains(applied.state().leader())
                || !Collections.disjoint(isr, applied.state().isr())) {
            return true;
        }
        Phase next = phases.get(position + 1);
        int leader = phase.state().leader();
        // A restarted broker leads only in a new epoch. A follower may have left the ISR before the election.
        long leaderEvent = next.afterMissedEpochs()
                ? applied.observedEvent()
                : Math.max(phase.observedEvent(), phase.confirmedEvent());
        return isr.stream()
                .filter(node -> node == leader
                        || !(next.afterMissedEpochs() || next.gap().includes(node)))
                .anyMatch(node -> nodes.wasStopped(node, fromEvent, toEvent)
                        || nodes.deadUntilAfter(node, node == leader ? leaderEvent : applied.observedEvent())
                                < fromEvent);
    }

    /** Returns whether every ISR that a leader can have used between two events was smaller than a size. */
    public boolean allLeadersHadIsrBelow(int size, long fromEvent, long toEvent) {
        Optional<List<List<Integer>>> used = usedIsrs(fromEvent, toEvent);
        for (List<Integer> isr : used.orElse(List.of())) {
            if (isr.size() >= size) {
                return false;
            }
        }
        return used.isPresent();
    }

    /**
     * Returns the first event at which the leader of a phase reported its state, or {@link EventIndex#NEVER}. If the
     * history has no metadata of brokers, the controller's report stands in for it.
     */
    public long reportedByLeader(Phase phase) {
        ObservedState state = phase.state();
        return observed.fromBrokers().stream()
                .filter(report -> report.event() >= phase.earliestEvent()
                        && report.state().epoch() == state.epoch()
                        && report.state().leader() == state.leader()
                        && report.state().isr().size() == state.isr().size()
                        && report.state().isr().containsAll(state.isr())
                        && report.knownTo().contains(state.leader()))
                .mapToLong(Observation::event)
                .findFirst()
                .orElse(observed.fromBrokers().isEmpty() ? phase.observedEvent() : EventIndex.NEVER);
    }

    private long leftEpochBy(Phase phase) {
        return epochs.enteredBy(
                phase.state().leader(),
                observed.generation(phase.observedEvent()),
                phase.state().epoch() + 1);
    }

    /** Returns whether a leader may have committed records without a node, between an election and an event. */
    public boolean mayHaveLeftIsr(int node, Election election, long untilEvent) {
        return untilEvent >= isrKeptUntilEvent
                || since(election)
                        .filter(phase -> phase.earliestEvent() <= untilEvent)
                        .anyMatch(phase -> (phase.state().hasLeader() && !phase.hasInIsr(node))
                                || (phase.gap().includes(node) && phase.observedEvent() > untilEvent)
                                || (phase.afterMissedEpochs() && phase.observedEvent() > election.observedEvent()));
    }

    /** Returns an event index before which no broker led in a later epoch than the given one. */
    public long laterEpochsNotBefore(int epoch) {
        long earliest = EventIndex.NEVER;
        boolean any = false;
        for (Phase phase : phases) {
            if (phase.state().epoch() > epoch) {
                earliest = Math.min(earliest, phase.earliestEvent());
                any = true;
            }
        }
        return any ? earliest : EventIndex.NONE;
    }

    /** Returns the phases from an election on. */
    public Stream<Phase> since(Election election) {
        return phases.stream().filter(phase -> phase.observedEvent() >= election.observedEvent());
    }

    /**
     * Returns an event index such that a node had all records that were committed before it, when an election took
     * place; or {@link EventIndex#NONE}. The node was then in the ISR or an eligible leader replica, and no
     * reassignment can have removed it since: it would have returned with an empty log.
     */
    public long inSyncUntil(int node, Election election) {
        long untilEvent = EventIndex.NONE;
        for (int i = 0; i + 1 < phases.size() && phases.get(i).observedEvent() < election.observedEvent(); i++) {
            Phase phase = phases.get(i);
            if (phase.hasInIsr(node) || phase.state().elr().contains(node)) {
                // The leader of a later phase may have acted first, if this one never learned of its election.
                long ledEvent = phases.subList(i, phases.size()).stream()
                        .mapToLong(Phase::earliestEvent)
                        .min()
                        .orElseThrow();
                untilEvent = Math.max(ledEvent, phase.confirmedEvent());
            }
        }
        return mayHaveBeenReassigned(untilEvent, election.observedEvent()) ? EventIndex.NONE : untilEvent;
    }

    /**
     * Returns the first event that shows a node rejoining the ISR of another leader after an election, or
     * {@link EventIndex#NEVER}. The node has then fetched all committed records from the elected leader or a later one.
     *
     * <p>A node that is first reported in the ISR together with the election may have caught up with the previous
     * leader, if there was one. In particular, the expansion that completes a reassignment can elect a leader in the
     * same record.
     */
    public long rejoinedAfter(int node, Election election) {
        boolean withoutPreviousLeader = election.afterOffline() && !election.afterMissedEpochs();
        return rejoinedAfter(node, election.observedEvent() - (withoutPreviousLeader ? 1 : 0), EventIndex.NONE, false);
    }

    /** Returns the first event that shows a node rejoining the ISR after a fault, or {@link EventIndex#NEVER}. */
    public long rejoinedAfter(int node, RecordedFault fault) {
        return rejoinedAfter(node, fault.endEventOrNever(), fault.beginIndex(), true);
    }

    private long rejoinedAfter(int node, long observedAfterEvent, long notBeforeEvent, boolean afterRestart) {
        for (int i = 1; i < phases.size(); i++) {
            Phase phase = phases.get(i);
            boolean follows = phase.state().hasLeader() && phase.state().leader() != node;
            // A late report may describe a rejoin that preceded a fault. Only reports without a gap can rule that out.
            if (phase.observedEvent() > observedAfterEvent
                    && (phase.earliestEvent() >= notBeforeEvent || phase.gap().includes(node))
                    && follows
                    && phase.hasInIsr(node)
                    && (!phases.get(i - 1).hasInIsr(node)
                            || (afterRestart && isElectedAfterHeal(i, node, observedAfterEvent)))) {
                return phase.observedEvent();
            }
        }
        return EventIndex.NEVER;
    }

    /**
     * The controller removes a restarted broker from the ISR when it fences it, which is also when it elects a leader.
     */
    private boolean isElectedAfterHeal(int position, int node, long healEvent) {
        Phase phase = phases.get(position);
        return phase.gap().includes(node)
                && phase.confirmedEvent() > healEvent
                && phase.state().leader() != phases.get(position - 1).state().leader();
    }

    /**
     * Returns the first event at which a node had certainly learned of an election, or {@link EventIndex#NEVER}: it
     * reported the new epoch, rejoined the ISR, or was not running.
     */
    public long learnedBy(int node, Election election) {
        return Math.min(
                Math.min(reportedBy(node, election), rejoinedAfter(node, election)),
                nodes.deadUntilAfter(node, election.observedEvent()));
    }

    /**
     * Returns the first event at which a node reported the epoch of an election or a later one, or
     * {@link EventIndex#NEVER}.
     */
    public long reportedBy(int node, Election election) {
        return epochs.enteredBy(
                node,
                observed.generation(election.observedEvent()),
                election.after().epoch());
    }
}
