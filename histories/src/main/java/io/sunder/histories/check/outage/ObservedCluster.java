package io.sunder.histories.check.outage;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.BinarySearch;
import io.sunder.histories.check.timeline.ContractTimeline;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What the history shows about nodes, links and partitions at a time, in nanoseconds since its start. */
final class ObservedCluster {

    /** The faults that let nothing pass on their links. Other link faults only slow or select the traffic. */
    private static final Set<String> BLOCKING =
            Set.of("cut", "blackhole", "stall", "isolate", "halves", "bridge", "majority-ring");

    private final HistoryIndex history;
    private final Map<Integer, List<Stop>> stops = new HashMap<>();
    private final Map<String, List<RecordedFault>> linkFaults = new HashMap<>();
    private final Map<String, Map<Integer, NavigableMap<Long, ReplicaReport>>> polls = new HashMap<>();

    /** A period in which a node was certainly dead or paused. */
    record Stop(long fromNanos, long toNanos, boolean paused) {}

    ObservedCluster(HistoryIndex history) {
        this.history = history;
    }

    List<Stop> stops(int node) {
        return stops.computeIfAbsent(
                node,
                _ -> history.cluster().nodes().stops(node).stream()
                        .map(stop -> new Stop(time(stop.fromEvent()), time(stop.untilEvent()), stop.paused()))
                        .toList());
    }

    private long time(long event) {
        return event == EventIndex.NEVER ? Long.MAX_VALUE : history.times().time(event);
    }

    /** Returns a stop of a node that overlaps a period. */
    Optional<Stop> stop(int node, long fromNanos, long toNanos) {
        return stops(node).stream()
                .filter(stop -> stop.fromNanos <= toNanos && fromNanos < stop.toNanos)
                .findFirst();
    }

    boolean isStopped(int node, long nanos) {
        return stop(node, nanos, nanos).isPresent();
    }

    /** Returns the names at which the links of the clients start. */
    Set<String> clientEnds() {
        return history.clients().ends();
    }

    /** Returns whether a fault blocks the link from a node or the clients to a node. */
    boolean isBlocked(String from, int to, long nanos) {
        return faults(from + ">" + to).stream()
                .anyMatch(fault -> BLOCKING.contains(fault.kind()) && fault.activeBetween(nanos, nanos));
    }

    /** Returns whether a fault may have closed a connection in a period. The trace does not show that. */
    boolean mayHaveClosed(String from, int to, long fromNanos, long toNanos) {
        return stop(to, fromNanos, toNanos).isPresent()
                || faults(from + ">" + to).stream().anyMatch(fault -> fault.activeBetween(fromNanos, toNanos));
    }

    private List<RecordedFault> faults(String link) {
        return linkFaults.computeIfAbsent(
                link,
                _ -> history.faults().all().stream()
                        .filter(fault ->
                                fault.witness().isPresent() && fault.effects().on(link, Effect.PARTITION))
                        .toList());
    }

    /** Returns the last state of a partition that the observer had reported. */
    Optional<ObservedState> state(String partition, long nanos) {
        List<Phase> phases = history.cluster().partition(partition).phases();
        int count = BinarySearch.countWhile(phases.size(), i -> phases.get(i).beganNanos() <= nanos);
        return count == 0 ? Optional.empty() : Optional.of(phases.get(count - 1).state());
    }

    /** Returns the settings with which a partition began, whatever the run requires of it. */
    Contract contract(String partition) {
        return history.header().map(header -> header.contract(partition)).orElseGet(Contract::strictest);
    }

    /** Returns the lowest minimum size of a partition's ISR that may have been in force. */
    int minIsr(String partition, long nanos) {
        ContractTimeline contracts = history.contracts(partition);
        if (!contracts.changes()) {
            return contract(partition).effectiveMinIsr();
        }
        long events = history.times().eventsUntil(nanos);
        return contracts.weakestBetween(events, events).effectiveMinIsr();
    }

    /** Returns the polls of a replica's log, by time. */
    NavigableMap<Long, ReplicaReport> polls(String partition, int broker) {
        return polls.computeIfAbsent(partition, this::polls).getOrDefault(broker, Collections.emptyNavigableMap());
    }

    private Map<Integer, NavigableMap<Long, ReplicaReport>> polls(String partition) {
        Map<Integer, NavigableMap<Long, ReplicaReport>> byBroker = new HashMap<>();
        for (ReplicaReport report : history.cluster().partition(partition).replicaReports()) {
            if (report.isPolled()) {
                byBroker.computeIfAbsent(report.broker(), _ -> new TreeMap<>()).put(report.time(), report);
            }
        }
        return byBroker;
    }
}
