package io.sunder.histories.check.follower;

import io.sunder.histories.check.follower.CatchUp.Hindrance;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.TimeBounds;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The leader and the replicas of one partition, as the evidence so far shows them. Times are in nanoseconds. */
final class FollowedPartition {
    final LeaderLog log;

    private final String name;
    private final IntFunction<ReplicaListener> listeners;
    private final Map<Integer, FollowedReplica> replicas = new TreeMap<>();
    private final IsrAbsences belowMinimum = new IsrAbsences();

    /** The replicas that may have been added or removed; empty unless a fault has reassigned the partition. */
    private final Optional<Set<Integer>> reassigned;

    private List<Integer> isr = List.of();
    private boolean hasState;
    private int leader = ObservedState.NO_LEADER;

    /** The last leader, which differs from {@link #leader} while the partition has none. */
    private int logOwner = ObservedState.NO_LEADER;

    private int epoch = -1;
    private int firstEpoch = -1;
    private boolean knowsAssignment;
    private boolean deleted;

    FollowedPartition(
            String name,
            boolean mayLoseStart,
            Set<Integer> brokers,
            Optional<Set<Integer>> reassigned,
            IntFunction<ReplicaListener> listeners) {
        this.name = name;
        this.reassigned = reassigned;
        this.log = new LeaderLog(mayLoseStart);
        this.listeners = listeners;
        brokers.forEach(this::replica);
    }

    FollowedReplica replica(int broker) {
        return replicas.computeIfAbsent(broker, _ -> {
            FollowedReplica added = new FollowedReplica(broker, name, log, listeners.apply(broker));
            added.assigned = !knowsAssignment;
            return added;
        });
    }

    boolean isLedBy(int broker) {
        return broker == leader && !deleted;
    }

    int leader() {
        return leader;
    }

    int firstEpoch() {
        return firstEpoch;
    }

    /** Notes the leader of an epoch. Whichever source shows a new epoch first decides when it began. */
    void elect(int node, int newEpoch, long nanos) {
        if (newEpoch <= epoch && (newEpoch >= 0 || epoch >= 0)) {
            return;
        }
        epoch = newEpoch;
        if (node == leader) {
            return;
        }
        settle(nanos);
        leader = ObservedState.NO_LEADER;
        update(nanos);
        if (node >= 0 && logOwner >= 0 && node != logOwner) {
            ReplicaLag deposed = replica(logOwner).lag;
            deposed.had(log.endOffset(), nanos);
            deposed.mayHave(ReplicaLag.UNBOUNDED);
            ReplicaLag elected = replica(node).lag;
            truncate(Math.max(0, elected.has()), elected.hasDiverged() ? ReplicaLag.UNBOUNDED : elected.mayHave());
        }
        if (node >= 0) {
            replica(node).catchUp.end(nanos, true);
            firstEpoch = logOwner < 0 ? -1 : newEpoch;
            logOwner = node;
        }
        leader = node;
        update(nanos);
    }

    /** Continues with a log whose end offset lies between two bounds. */
    private void truncate(long certain, long possible) {
        log.truncate(certain);
        for (FollowedReplica replica : replicas.values()) {
            replica.lag.leaderChanged(certain, possible);
            replica.catchUp.leaderTruncated(certain);
        }
    }

    /** Tells each replica whether it follows a running leader. */
    private void update(long nanos) {
        boolean served = leader >= 0
                && !deleted
                && !replica(leader).down
                && !replica(leader).lag.isDamaged();
        for (FollowedReplica replica : replicas.values()) {
            boolean follows = served && replica.assigned && replica.broker != leader;
            replica.lag.setFollowing(follows, nanos);
            replica.wasFollower |= follows;
        }
    }

    /** Accounts for the time of all followers until now. */
    void settle(long nanos) {
        replicas.values().forEach(replica -> replica.settle(leader, nanos));
    }

    /** Measures the lag of all followers. */
    void measure(long nanos) {
        replicas.values().forEach(replica -> replica.lag.measure(nanos));
    }

    /** Notes a response of the leader, with the log start offset that it had at some time, or -1 if it is unchanged. */
    void served(long startOffset, long atNanos, long nanos) {
        running(leader, nanos, nanos);
        if (startOffset > log.startOffset()) {
            replicas.values().forEach(replica -> replica.lag.measureBeforeChange(nanos));
        }
        log.startsAt(Math.max(startOffset, log.startOffset()), atNanos);
    }

    /** Notes evidence of what a broker had at one time, which became known at another. */
    void running(int broker, long atNanos, long nanos) {
        FollowedReplica replica = replica(broker);
        if ((replica.down || replica.lag.isDamaged()) && atNanos >= replica.restartNanos) {
            replica.down = false;
            replica.lag.setDamaged(false);
            update(nanos);
        }
    }

    /** Notes that a fault may have shortened a replica's log. */
    void damaged(int broker, long nanos) {
        if (replicas.containsKey(broker)) {
            replica(broker).lag.setDamaged(true);
            replica(broker).restartNanos = Math.max(nanos, replica(broker).restartNanos);
            update(nanos);
        }
    }

    /** Notes the exit of a broker, with the time of its next start. A link can show its last messages later. */
    void exited(int broker, long restartNanos, long nanos) {
        if (replicas.containsKey(broker)) {
            if (broker == leader) {
                settle(nanos);
            } else {
                replica(broker).settle(leader, nanos);
            }
            replica(broker).down = true;
            replica(broker).restartNanos = restartNanos;
            update(nanos);
        }
    }

    /** Notes the end offset that a replica had at some time from {@code fromNanos} until the report. */
    void reported(ReplicaReport report, long fromNanos, long nanos, boolean traced) {
        FollowedReplica replica = replica(report.broker());
        long offset = report.logEnd();
        if (deleted) {
            return;
        } else if (report.broker() == logOwner) {
            // The time of a role change is from the broker's log, and less exact than that of the other evidence.
            if (log.hadSince(offset) < fromNanos && (report.isPolled() || replica.down || replica.lag.isDamaged())) {
                replicas.values().forEach(each -> each.lag.measureBeforeChange(nanos));
                truncate(offset, traced ? offset : ReplicaLag.UNBOUNDED);
            }
            log.had(offset, nanos);
            log.lacked(offset, fromNanos);
        } else {
            replica.lag.lacked(offset, fromNanos);
            if (fromNanos >= replica.activeNanos) {
                // A follower may have the records of an earlier leader, until it has fetched from this one.
                boolean agrees = traced
                        ? !replica.lag.hasDiverged()
                                && replica.lag.mayHave() != ReplicaLag.UNBOUNDED
                                && offset <= log.endOffset()
                        : report.isPolled() && report.epoch() >= firstEpoch;
                long common = Math.min(offset, agrees || firstEpoch < 0 ? replica.lag.mayHave() : replica.lag.has());
                log.had(common, nanos);
                replica.lag.had(common, nanos);
                replica.ran(fromNanos, nanos);
            }
        }
        running(report.broker(), fromNanos, nanos);
    }

    /** Notes the replicas in the metadata log. One that is added starts with an empty log. */
    void assigned(List<Integer> brokers, long nanos) {
        brokers.forEach(this::replica);
        for (FollowedReplica replica : replicas.values()) {
            boolean assigned = brokers.contains(replica.broker);
            if (assigned != replica.assigned) {
                replica.settle(leader, nanos);
                replica.lag.setFollowing(false, nanos);
                replica.catchUp.end(nanos, true);
                replica.lag.had(0, nanos);
                replica.lag.mayHave(0);
                replica.assigned = assigned;
                replica.wasFollower &= knowsAssignment;
                replica.absences.set(assigned && hasState && !isr.contains(replica.broker), nanos);
            }
        }
        knowsAssignment = true;
        update(nanos);
    }

    /**
     * Notes a state that the observer has reported.
     *
     * @param earliestNanos before {@code nanos} if the observer could not read the metadata log for some time
     */
    void observed(Phase phase, int minIsr, long earliestNanos, long nanos) {
        ObservedState state = phase.state();
        elect(state.leader(), state.epoch(), nanos);
        boolean complete = phase.isCurrent() && !phase.afterMissedEpochs();
        if (!complete) {
            belowMinimum.mayBeIncomplete();
        }
        for (FollowedReplica replica : replicas.values()) {
            if (!complete || (hasState && phase.mayHaveSkippedExit(replica.broker))) {
                replica.absences.mayBeIncomplete();
            }
        }
        // Without a leader, the brokers' metadata does not show the ISR.
        if (deleted || (!state.hasLeader() && !phase.isCurrent())) {
            return;
        }
        for (FollowedReplica replica : replicas.values()) {
            if (!knowsAssignment && reassigned.orElse(Set.of()).contains(replica.broker)) {
                continue;
            }
            boolean absent = replica.assigned && !phase.hasInIsr(replica.broker);
            if (absent && isr.contains(replica.broker)) {
                replica.absences.countExit(state.leader());
            }
            if (absent || replica.absences.isAbsent()) {
                replica.catchUp.lacked(-1, absent ? nanos : earliestNanos);
                replica.wasFollower |= state.hasLeader() && state.leader() != replica.broker;
            }
            replica.absences.set(absent, earliestNanos, nanos);
            replica.ran(replica.activeNanos, nanos);
        }
        belowMinimum.set(state.isr().size() < minIsr, earliestNanos, nanos);
        isr = state.isr();
        hasState = true;
    }

    /** Notes the begin or the heal of a fault, with the faults that are active after it. */
    void faultChanged(RecordedFault fault, Collection<RecordedFault> active, Set<Integer> controllers, long nanos) {
        for (FollowedReplica replica : replicas.values()) {
            FaultReach reach = new FaultReach(replica.broker, logOwner, replicas.keySet(), controllers);
            if (reach.isOwn(fault)) {
                replica.ownFaultUntilNanos = active.stream().anyMatch(reach::isOwn) ? Long.MAX_VALUE : nanos;
            }
            if (deleted || !replica.assigned || replica.broker == leader) {
                continue;
            }
            replica.lag.measure(nanos);
            if (replica.absences.isAbsent()) {
                replica.catchUp.lacked(-1, nanos);
            }
            Hindrance now = active.stream()
                    .map(reach::hindrance)
                    .max(Comparator.naturalOrder())
                    .orElse(Hindrance.NONE);
            boolean starts = !active.contains(fault)
                    && (reach.isOwn(fault)
                            || (replica.absences.isAbsent() && now == Hindrance.NONE && !replica.catchUp.isOpen()));
            if (starts || reach.hindrance(fault) != Hindrance.NONE) {
                replica.catchUp.faultChanged(now, nanos);
            }
            if (starts) {
                replica.catchUp.healed(log.endOffset(), nanos);
            }
        }
    }

    /** Notes that the trace no longer shows the replicas of the metadata log. */
    void assignmentUnknown(long nanos) {
        knowsAssignment = false;
        for (int broker : reassigned.orElse(Set.of())) {
            replica(broker).assigned = true;
            replica(broker).absences.set(false, nanos);
        }
        update(nanos);
    }

    /** Notes that the trace no longer shows what the followers receive. */
    void untraced(long nanos) {
        settle(nanos);
        measure(nanos);
        replicas.values().forEach(replica -> replica.lag.mayHave(ReplicaLag.UNBOUNDED));
        assignmentUnknown(nanos);
    }

    /** Ends all measurements, because a fault deletes the topic or because the run ends. */
    void end(long nanos, boolean deletion) {
        settle(nanos);
        measure(nanos);
        deleted |= deletion;
        update(nanos);
        for (FollowedReplica replica : replicas.values()) {
            if (replica.absences.isAbsent()) {
                replica.catchUp.lacked(-1, nanos);
            }
            replica.catchUp.end(nanos, deleted);
            if (reassigned.isPresent() && !knowsAssignment) {
                // A replica may have come and gone without ever being in the ISR.
                replica.absences.mayBeIncomplete();
                replica.lag.mayBeIncomplete();
            }
            replica.absences.set(replica.absences.isAbsent() && !deleted, nanos);
        }
        belowMinimum.set(belowMinimum.isAbsent() && !deleted, nanos);
    }

    Stream<FollowerResult> results(boolean traced, long nanos) {
        return replicas.values().stream()
                .filter(replica -> replica.wasFollower)
                .map(replica -> replica.result(traced, nanos));
    }

    TimeBounds belowMinIsr(long nanos) {
        return belowMinimum.total(nanos);
    }
}
