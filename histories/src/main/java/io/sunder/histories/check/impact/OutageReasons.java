package io.sunder.histories.check.impact;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.CoordinatorTopics;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.trace.TraceMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Finds the reason for one outage. At each moment a partition has at most one obstacle: it has no leader, too few
 * replicas are in sync, or a fault affects its leader or another member of its ISR. The reason is the obstacle that
 * lasted longest.
 */
public final class OutageReasons {
    private final HistoryIndex history;
    private final long fromNanos;
    private final long toNanos;
    private final List<RecordedFault> faults;

    /** Prepares the search for an outage between two times, in milliseconds since the start of the history. */
    public OutageReasons(HistoryIndex history, long fromMs, long toMs) {
        this.history = history;
        this.fromNanos = TimeUnit.MILLISECONDS.toNanos(fromMs);
        this.toNanos = TimeUnit.MILLISECONDS.toNanos(toMs);
        this.faults = history.faults().all().stream()
                .filter(fault -> fault.tookEffect() && fault.activeBetween(fromNanos, toNanos))
                .toList();
    }

    /** Returns a clause such as {@code orders-0 had no leader}; empty if the history shows no obstacle. */
    public Optional<String> ofWrites(String partition) {
        return longest(obstacles(partition, true));
    }

    /** Like {@link #ofWrites}. A group also waits while its coordinator cannot write. */
    public Optional<String> ofReads(String partition, Optional<String> group) {
        Map<String, Long> obstacles = obstacles(partition, false);
        int count =
                history.cluster().partitionsOf(ClusterTimeline.OFFSETS_TOPIC).size();
        group.filter(name -> count == 1 || (count > 1 && !name.isEmpty()))
                .map(name -> CoordinatorTopics.partitionOf(name, ClusterTimeline.OFFSETS_TOPIC, count))
                .ifPresent(offsets -> obstacles.putAll(obstacles(offsets, true)));
        return longest(obstacles);
    }

    private static Optional<String> longest(Map<String, Long> obstacles) {
        return obstacles.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** Returns the nanoseconds for which each obstacle lasted. */
    private Map<String, Long> obstacles(String partition, boolean ofWrites) {
        NavigableMap<Long, ObservedState> states = new TreeMap<>();
        history.cluster()
                .partition(partition)
                .phases()
                .forEach(phase -> states.put(phase.observedNanos(), phase.state()));
        NavigableSet<Long> changes =
                new TreeSet<>(states.subMap(fromNanos, toNanos).keySet());
        changes.addAll(List.of(fromNanos, toNanos));
        faults.forEach(fault ->
                changes.addAll(List.of(fault.beginTime(), fault.endTime().orElse(toNanos))));
        Map<String, Long> obstacles = new LinkedHashMap<>();
        for (long nanos : changes.subSet(fromNanos, toNanos)) {
            Optional.ofNullable(states.floorEntry(nanos))
                    .flatMap(state -> obstacle(partition, state.getValue(), nanos, ofWrites))
                    .ifPresent(text ->
                            obstacles.merge(text, Objects.requireNonNull(changes.higher(nanos)) - nanos, Long::sum));
        }
        return obstacles;
    }

    private Optional<String> obstacle(String partition, ObservedState state, long nanos, boolean ofWrites) {
        int leader = state.leader();
        if (!state.hasLeader()) {
            return Optional.of(partition + " had no leader");
        }
        int minIsr = history.contract(partition).effectiveMinIsr();
        List<FaultEffects> active = faults.stream()
                .filter(fault ->
                        fault.beginTime() <= nanos && nanos < fault.endTime().orElse(Long.MAX_VALUE))
                .map(RecordedFault::effects)
                .toList();
        // Only a consumer whose records were acknowledged without replication waits for the followers too.
        boolean needsFollowers = ofWrites || history.contract(partition).acks() != Contract.Acks.ALL;
        return condition(leader, TraceMessage.CLIENT, active)
                .map(text -> "broker " + leader + ", the leader of " + partition + ", " + text)
                .or(() -> Optional.of("the ISR of " + partition + " was below min.insync.replicas=" + minIsr)
                        .filter(any -> needsFollowers
                                && !state.isr().isEmpty()
                                && state.isr().size() < minIsr))
                .or(() -> state.isr().stream()
                        .filter(member -> needsFollowers && member != leader)
                        .flatMap(member -> condition(member, Integer.toString(leader), active).stream()
                                .map(text -> "broker " + member + ", in the ISR of " + partition + ", " + text))
                        .findFirst());
    }

    /** Describes what faults do to a node, or to its links with a peer. */
    private static Optional<String> condition(int node, String peer, List<FaultEffects> active) {
        if (active.stream().anyMatch(effects -> effects.on(node, Effect.CRASH, Effect.SHUTDOWN))) {
            return Optional.of("was down");
        } else if (active.stream().anyMatch(effects -> effects.on(node, Effect.PAUSE, Effect.SLOWDOWN))) {
            return Optional.of("was paused or slowed");
        }
        boolean impaired = active.stream()
                .anyMatch(effects -> effects.on(node + ">" + peer, Effect.PARTITION)
                        || effects.on(peer + ">" + node, Effect.PARTITION));
        String link = peer.equals(TraceMessage.CLIENT) ? "the clients" : "the leader";
        return impaired ? Optional.of("had a faulty link to " + link) : Optional.empty();
    }
}
