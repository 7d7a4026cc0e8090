package io.sunder.histories.check.timeline;

import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * When each broker was seen in each leader epoch of one partition.
 *
 * <p>A broker updates its metadata cache before its replicas change their roles ({@code BrokerMetadataPublisher}). Its
 * metadata therefore proves that it had not yet entered an epoch, but runs a moment ahead when it does enter it. The
 * epoch that the replica itself reports is preferred for that, if the history has it.
 */
final class ReplicaEpochs {
    /** Stands for all brokers: the controller assigns an epoch before any broker can enter it. */
    private static final int ALL_BROKERS = -1;

    private record Key(int node, int generation) {}

    /** By epoch, the event before which the broker had not left it. */
    private final Map<Key, NavigableMap<Integer, Long>> stillIn = new HashMap<>();

    /** By epoch, the first event at which the broker's metadata, or its replica, was in it. */
    private final Map<Key, NavigableMap<Integer, Long>> inMetadata = new HashMap<>();

    private final Map<Key, NavigableMap<Integer, Long>> inReplica = new HashMap<>();
    private final Set<Integer> polled = new HashSet<>();

    ReplicaEpochs(ObservedPartition observed, List<ReplicaReport> reports) {
        for (Observation observation : observed.fromController()) {
            Key all = new Key(ALL_BROKERS, observed.generation(observation.event()));
            epochs(stillIn, all).merge(observation.state().epoch(), observation.asOfEvent(), Math::max);
        }
        observed.fromBrokers().forEach(observation -> add(observation, observed.generation(observation.event())));
        for (ReplicaReport report : reports) {
            if (report.epoch() >= 0) {
                Key key = new Key(report.broker(), observed.generation(report.event()));
                epochs(inReplica, key).merge((int) report.epoch(), report.event(), Math::min);
                if (report.role().isEmpty()) {
                    polled.add(report.broker());
                    epochs(stillIn, key).merge((int) report.epoch(), report.asOfEvent(), Math::max);
                }
            }
        }
    }

    /** Adds a metadata report. One without reporters describes the cluster, and is known at least to the leader. */
    private void add(Observation observation, int generation) {
        ObservedState state = observation.state();
        for (int node : observation.reporters().orElse(List.of(ALL_BROKERS))) {
            epochs(stillIn, new Key(node, generation)).merge(state.epoch(), observation.asOfEvent(), Math::max);
        }
        for (int node : observation.knownTo()) {
            epochs(inMetadata, new Key(node, generation)).merge(state.epoch(), observation.event(), Math::min);
        }
    }

    private static NavigableMap<Integer, Long> epochs(Map<Key, NavigableMap<Integer, Long>> map, Key key) {
        return map.computeIfAbsent(key, _ -> new TreeMap<>());
    }

    private static NavigableMap<Integer, Long> find(Map<Key, NavigableMap<Integer, Long>> map, Key key) {
        return map.getOrDefault(key, Collections.emptyNavigableMap());
    }

    /** Returns an event index before which a broker had not entered the epoch, or {@link EventIndex#NONE}. */
    long notEnteredBefore(int node, int generation, int epoch) {
        return Stream.of(node, ALL_BROKERS)
                .flatMap(source ->
                        find(stillIn, new Key(source, generation)).subMap(0, Math.max(0, epoch)).values().stream())
                .reduce(EventIndex.NONE, Math::max);
    }

    /** Returns the first event at which a broker reported the epoch or a later one, or {@link EventIndex#NEVER}. */
    long enteredBy(int node, int generation, int epoch) {
        return (polled.contains(node) ? Stream.of(inReplica) : Stream.of(inReplica, inMetadata))
                .filter(source -> epoch >= 0)
                .flatMap(source -> find(source, new Key(node, generation)).tailMap(epoch).values().stream())
                .reduce(EventIndex.NEVER, Math::min);
    }
}
