package io.sunder.histories.check;

import io.sunder.histories.check.Faults.RecordedFault;
import io.sunder.histories.check.ObservedLeaders.EpochFork;
import io.sunder.histories.check.ObservedLeaders.LeaderChange;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the faults and elections near the events of a finding. They may allow the anomaly, and are reported as its
 * context.
 */
final class ClusterContext {
    /** Maximum time for the observer to see an election, and for a deposed leader to learn of it. */
    private static final long GRACE_NANOS = 5_000_000_000L;
    /** Maximum delay of an observation. */
    private static final long OBSERVER_LAG_NANOS = 1_000_000_000L;
    /** Maximum time for a deposed leader to receive the new metadata. */
    private static final long METADATA_PROPAGATION_NANOS = 1_000_000_000L;
    /** Maximum time for a restarted controller to serve requests. Its fault already ends when the process starts. */
    private static final long RESTART_NANOS = 30_000_000_000L;
    /** Maximum time from a kill fault's begin event until the process is dead. */
    private static final long KILL_DELAY_NANOS = 1_000_000_000L;
    /** Margin around a finding's events within which faults and elections are reported as context. */
    private static final long CONTEXT_MARGIN_NANOS = 1_000_000_000L;

    private static final long MAX_CONTEXT_NANOS = 10_000_000_000L;

    private static final int MAX_CONTEXT_ENTRIES = 6;
    private static final Pattern NOT_DIGITS = Pattern.compile("\\D+");

    private final EventTimes timeline;
    private final List<RecordedFault> faults;
    /** The faults that took effect. Only these can allow an anomaly. */
    private final List<RecordedFault> effectiveFaults;

    private final ObservedLeaders elections;
    private final ReplicaTimeline replicas;
    private final ReplicaDataLoss copies;
    private final List<String> recoveryProblems;

    ClusterContext(HistoryIndex history) {
        this.timeline = history.times();
        this.faults = history.faults().all();
        this.effectiveFaults = faults.stream().filter(RecordedFault::tookEffect).toList();
        this.elections = history.leaders();
        this.replicas = history.replicas();
        this.copies = new ReplicaDataLoss(effectiveFaults, elections);
        this.recoveryProblems = history.faults().recoveryProblems();
    }

    /** Formats nanoseconds as seconds with three decimals, for example {@code 12.400 s}. */
    static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9).setScale(3, RoundingMode.HALF_UP).toPlainString() + " s";
    }

    String formatTime(long index) {
        return seconds(timeline.time(index));
    }

    /** An election and, if relevant, the reason why the old leader may have had stale metadata. */
    record Succession(LeaderChange change, String staleLeaderReason) {
        String describe() {
            return ClusterContext.describe(change) + staleLeaderReason;
        }
    }

    /**
     * Returns the election that explains why a new leader lacks the old leader's data. It is observed either between
     * {@code from} and shortly after {@code detectedEvent}, or before {@code from} if the old leader may have continued
     * to serve.
     */
    Optional<Succession> succession(String partition, long from, long detectedEvent) {
        long latest = timeline.time(detectedEvent) + GRACE_NANOS;
        for (LeaderChange change : elections.of(partition)) {
            if (change.index() > from && change.time() <= latest) {
                return Optional.of(new Succession(change, ""));
            }
            Optional<String> staleLeaderReason =
                    change.index() <= from ? staleLeaderReason(partition, change, from) : Optional.empty();
            if (staleLeaderReason.isPresent()) {
                return staleLeaderReason.map(reason -> new Succession(change, reason));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns an unclean election that may have lost a record. The new leader may lack the record if it was not
     * observed in the ISR after the record was committed, or if it lost its disk.
     *
     * @param replicatedEvent index of the first event at which the record was on all in-sync replicas
     */
    Optional<LeaderChange> uncleanElection(String partition, long from, long replicatedEvent, long detectedEvent) {
        long latest = timeline.time(detectedEvent) + GRACE_NANOS;
        long certain = timeline.time(replicatedEvent) + OBSERVER_LAG_NANOS;
        return elections.of(partition).stream()
                .filter(LeaderChange::unclean)
                .filter(change -> change.index() > from && change.time() <= latest)
                .filter(change -> !elections.wasInSync(partition, change.to(), certain, change.time())
                        || copies.lacked(partition, change.to(), from, change.index(), change.time()))
                .findFirst();
    }

    /**
     * Returns an unclean election that a fault requested for the partition. After the request, the partition has only
     * the guarantees of a topic that enables unclean elections.
     */
    Optional<LeaderChange> requestedElection(String partition, long from, long replicatedEvent, long detectedEvent) {
        return effectiveFaults.stream()
                .filter(fault -> fault.effects().on(partition, Effect.UNCLEAN_ELECTION))
                .flatMap(request ->
                        uncleanElection(partition, Math.max(from, request.beginIndex()), replicatedEvent, detectedEvent)
                                .stream())
                .findFirst();
    }

    /**
     * Returns an election whose deposed leader may still have served a request. The election must precede the record
     * that the response omits, because a leader has all records that it acknowledged itself.
     */
    Optional<Succession> deposedLeader(String partition, long acked, long requestEvent, long responseEvent) {
        long latest = timeline.time(responseEvent) + GRACE_NANOS;
        for (LeaderChange change : elections.of(partition)) {
            boolean before = timeline.time(acked) >= change.time() - OBSERVER_LAG_NANOS;
            Optional<String> staleLeaderReason = before && change.time() <= latest
                    ? staleLeaderReason(partition, change, requestEvent)
                    : Optional.empty();
            if (staleLeaderReason.isPresent()) {
                return staleLeaderReason.map(reason -> new Succession(change, reason));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns why the old leader may have had stale metadata at an event: normal propagation delay, a fault that
     * delayed the metadata, or a controlled shutdown, in which a broker keeps serving briefly after it loses
     * leadership. Returns empty if the old leader was dead between the election and the event.
     */
    private Optional<String> staleLeaderReason(String partition, LeaderChange change, long index) {
        long time = timeline.time(index);
        int oldLeader = change.from();
        if (effectiveFaults.stream().anyMatch(fault -> wasKilled(fault, change, time))) {
            return Optional.empty();
        }
        // The observer may report the election only after the event.
        if (change.time() - time <= OBSERVER_LAG_NANOS && time - change.time() <= METADATA_PROPAGATION_NANOS) {
            return Optional.of(", just before");
        }
        return faultThatDelayedMetadata(partition, change, time)
                .map(fault -> ", and fault " + fault.id() + " delayed the old leader's metadata update")
                .or(() -> effectiveFaults.stream()
                        .filter(fault -> active(fault, change.time()) && active(fault, time))
                        .filter(fault ->
                                fault.effects().on(oldLeader, Effect.SHUTDOWN) && time <= change.time() + GRACE_NANOS)
                        .findFirst()
                        .map(fault -> ", and the old leader was shutting down (fault " + fault.id() + ")"));
    }

    /**
     * Returns the last of a chain of faults that, from the election until the given time, isolated the old leader from
     * the controllers, paused it, or stopped a controller before it could send the update. Once the old leader has
     * shown that it has the new metadata, only the first fault of the chain can apply.
     */
    private Optional<RecordedFault> faultThatDelayedMetadata(String partition, LeaderChange change, long time) {
        long until = change.time() + METADATA_PROPAGATION_NANOS;
        for (RecordedFault fault : effectiveFaults) {
            if (fault.beginTime() > Math.min(until, time + OBSERVER_LAG_NANOS)) {
                break;
            }
            boolean isolated = fault.effects().on(change.from(), Effect.CONTROLLER_PARTITION, Effect.PAUSE);
            if (isolated && active(fault, change.time()) && active(fault, time)) {
                return Optional.of(fault);
            }
            boolean controllerDown = fault.beginTime() >= change.time() - OBSERVER_LAG_NANOS && stopsController(fault);
            if (isolated || controllerDown) {
                long after = controllerDown && fault.effects().any(Effect.CRASH, Effect.SHUTDOWN)
                        ? RESTART_NANOS
                        : GRACE_NANOS;
                until = Math.max(
                        until, fault.endTime().isPresent() ? fault.endTime().getAsLong() + after : Long.MAX_VALUE);
                if (time <= until
                        && time > change.time() + METADATA_PROPAGATION_NANOS
                        && !hadNewMetadata(partition, change, time)) {
                    return Optional.of(fault);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether, by the given time, the old leader had reported that it is a follower or had rejoined the ISR.
     */
    private boolean hadNewMetadata(String partition, LeaderChange change, long time) {
        boolean follows = replicas.roles(partition).stream()
                .filter(role -> role.broker() == change.from() && role.time() <= time)
                .reduce((before, next) -> next)
                .filter(last -> !last.leads())
                .isPresent();
        return follows
                || elections
                                .rejoinedIsrAt(partition, change.from(), change.time())
                                .orElse(Long.MAX_VALUE)
                        <= time;
    }

    private static boolean stopsController(RecordedFault fault) {
        return fault.effects().any(Effect.CRASH, Effect.SHUTDOWN, Effect.PAUSE)
                && fault.targets().stream().anyMatch(target -> target.startsWith("controller-"));
    }

    private static boolean active(RecordedFault fault, long time) {
        boolean expired = fault.endTime().isPresent() && fault.endTime().getAsLong() + GRACE_NANOS < time;
        return fault.beginTime() <= time + OBSERVER_LAG_NANOS && !expired;
    }

    /**
     * Returns whether the old leader was certainly dead at some point between the election and the given time. A broker
     * that was killed later, or restarted before the election, may have responded. The begin event precedes the
     * injection, so the broker may run briefly after it, but not beyond the heal.
     */
    private static boolean wasKilled(RecordedFault fault, LeaderChange change, long time) {
        return fault.effects().on(change.from(), Effect.CRASH)
                && Math.min(
                                fault.beginTime() + KILL_DELAY_NANOS,
                                fault.endTime().orElse(Long.MAX_VALUE))
                        <= time
                && fault.endTime().orElse(Long.MAX_VALUE) >= change.time();
    }

    private static boolean mentionsNode(String text, int node) {
        return NOT_DIGITS.splitAsStream(text).anyMatch(Integer.toString(node)::equals);
    }

    /** Returns whether a node may have restarted, or recreated the partition's log, between two events. */
    boolean restarted(String partition, int node, long from, long to) {
        return findFault(fault -> restarts(fault.effects(), node, partition), from, to)
                        .isPresent()
                || recoveryProblems.stream().anyMatch(problem -> mentionsNode(problem, node));
    }

    /** Returns whether the effects may have reset a node's high watermark, paused the node, or recreated its log. */
    private static boolean restarts(FaultEffects effects, int node, String partition) {
        return effects.on(node, Effect.CRASH, Effect.SHUTDOWN, Effect.PAUSE, Effect.DATA_LOSS, Effect.CORRUPTION)
                || effects.on(partition, Effect.REASSIGNMENT);
    }

    /** Returns a fault that deleted or corrupted a node's data between two events. */
    Optional<RecordedFault> dataLossFault(int node, long from, long to) {
        return findFault(fault -> fault.effects().on(node, Effect.DATA_LOSS, Effect.CORRUPTION), from, to);
    }

    private Optional<RecordedFault> findFault(Predicate<RecordedFault> matches, long from, long to) {
        return effectiveFaults.stream()
                .filter(fault -> fault.beginIndex() < to && matches.test(fault))
                .filter(fault ->
                        fault.endTime().isEmpty() || fault.endTime().getAsLong() + GRACE_NANOS >= timeline.time(from))
                .findFirst();
    }

    /** Describes the first leader change that may have affected the partition between two events. */
    Optional<String> leaderChange(String partition, long from, long to) {
        long earliest = timeline.time(from) - GRACE_NANOS;
        long latest = timeline.time(to) + OBSERVER_LAG_NANOS;
        return elections.of(partition).stream()
                .filter(change -> change.time() >= earliest && change.time() <= latest)
                .map(ClusterContext::describe)
                .findFirst();
    }

    /** Returns the index of the event that reported the partition's topic as deleted, if any. */
    OptionalLong deletedSince(String partition) {
        return elections.deletedSince(partition);
    }

    /** Returns the leader epochs of a partition that had two leaders. */
    List<EpochFork> forks(String partition) {
        return elections.forksOf(partition);
    }

    /**
     * Returns the index of the last heal: {@link Records#NONE} if there were no faults, and empty if a fault was never
     * healed.
     */
    OptionalLong settledSince() {
        if (faults.stream().anyMatch(fault -> fault.endIndex().isEmpty())) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(faults.stream()
                .mapToLong(fault -> fault.endIndex().orElse(Records.NONE))
                .max()
                .orElse(Records.NONE));
    }

    /** Returns the moment at which all required copies of the committed data were lost, if any. */
    Optional<ReplicaDataLoss.Loss> allCopiesLost(String partition, long from, long detectedEvent, Contract contract) {
        return copies.allLost(partition, from, timeline.time(from), detectedEvent, contract);
    }

    /**
     * Returns a fault that destroyed the data of the leader that acknowledged a record, before the loss was detected.
     */
    Optional<RecordedFault> leaderLostDisk(String partition, long acked, long detectedEvent) {
        int leader = elections.leaderAt(partition, timeline.time(acked));
        return leader < 0 ? Optional.empty() : dataLossFault(leader, acked, detectedEvent);
    }

    /** Returns whether an event certainly preceded an observation time, allowing for the observer's lag. */
    boolean wellBefore(long event, long time) {
        return event != Long.MAX_VALUE && timeline.time(event) + OBSERVER_LAG_NANOS <= time;
    }

    /** Returns the observed partitions of the consumer offsets topic. */
    List<String> offsetsPartitions() {
        return elections.partitionsOf("__consumer_offsets");
    }

    /** Returns whether the partition's topic was deleted and recreated between two events. */
    boolean wasRecreated(String partition, long from, long detectedEvent) {
        return elections
                .recreated(partition)
                .longStream()
                .anyMatch(observed -> observed > from && !wellBefore(detectedEvent, timeline.time(observed)));
    }

    static String describe(LeaderChange change) {
        String leaders = change.from() == change.to()
                ? "another broker was leader between two epochs of leader " + change.to() + ", observed"
                : "leader " + change.from() + " changed to " + change.to();
        String outside = change.unclean() ? " (outside the ISR " + change.isrBefore() + ")" : "";
        return leaders + outside + " at " + seconds(change.time());
    }

    /**
     * Describes the faults and elections between two events and shortly around them, for at most ten seconds from the
     * first.
     */
    List<String> context(String partition, long fromIndex, long toIndex) {
        long first = timeline.time(fromIndex);
        long from = first - CONTEXT_MARGIN_NANOS;
        long to = Math.min(timeline.time(toIndex), first + MAX_CONTEXT_NANOS) + CONTEXT_MARGIN_NANOS;
        List<String> descriptions = new ArrayList<>();
        for (RecordedFault fault : faults) {
            if (fault.activeBetween(from, to)) {
                String end =
                        fault.endTime().isPresent() ? seconds(fault.endTime().getAsLong()) : "the end";
                descriptions.add("fault " + fault.describe() + " from " + seconds(fault.beginTime()) + " to " + end);
            }
        }
        for (LeaderChange change : elections.of(partition)) {
            if (change.time() >= from && change.time() <= to) {
                descriptions.add(describe(change));
            }
        }
        return descriptions.size() <= MAX_CONTEXT_ENTRIES ? descriptions : descriptions.subList(0, MAX_CONTEXT_ENTRIES);
    }
}
