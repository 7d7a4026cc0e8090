package io.sunder.harness.run;

import io.sunder.harness.report.LiveStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/** The state of each partition, merged from the metadata responses of several brokers. */
public final class ClusterView {

    /**
     * The state of one partition as a broker reports it.
     *
     * @param leader the leader's id, or empty if there is no leader
     * @param epoch the leader epoch, or -1 if unknown
     * @param isr the ids of the in-sync replicas
     * @param replicas the ids of all replicas, with the preferred leader first
     */
    public record PartitionView(OptionalInt leader, int epoch, List<Integer> isr, List<Integer> replicas) {
        public PartitionView {
            isr = isr.stream().sorted().toList();
            replicas = List.copyOf(replicas);
        }

        /** Returns whether the partition has a leader and every replica is in sync. */
        public boolean isFullyReplicated() {
            return leader.isPresent() && isr.size() == replicas.size();
        }
    }

    /** A partition's state and the ids of the brokers that reported this state. */
    public record ReportedState(PartitionView state, List<Integer> reporters) {}

    private final SortedMap<String, ReportedState> partitions;

    private ClusterView(SortedMap<String, ReportedState> partitions) {
        this.partitions = partitions;
    }

    /**
     * Merges metadata responses. An isolated broker keeps reporting stale metadata, so for each partition the highest
     * leader epoch wins. Ties go to the most frequently reported state, then to the state reported by the leader
     * itself.
     *
     * @param responses the state of each partition, by broker id
     */
    public static ClusterView merge(Map<Integer, Map<String, PartitionView>> responses) {
        SortedMap<String, List<Map.Entry<Integer, PartitionView>>> byPartition = new TreeMap<>();
        responses.forEach((broker, states) -> states.forEach((name, state) ->
                byPartition.computeIfAbsent(name, k -> new ArrayList<>()).add(Map.entry(broker, state))));
        SortedMap<String, ReportedState> merged = new TreeMap<>();
        byPartition.forEach((name, reported) -> merged.put(name, choose(reported)));
        return new ClusterView(merged);
    }

    /** Merges the responses for a single partition. Returns empty if no broker described it. */
    static Optional<PartitionView> merge(Map<Integer, Map<String, PartitionView>> responses, String name) {
        List<Map.Entry<Integer, PartitionView>> reported = new ArrayList<>();
        responses.forEach((broker, states) ->
                Optional.ofNullable(states.get(name)).ifPresent(state -> reported.add(Map.entry(broker, state))));
        return reported.isEmpty()
                ? Optional.empty()
                : Optional.of(choose(reported).state());
    }

    private static ReportedState choose(List<Map.Entry<Integer, PartitionView>> reported) {
        int epoch = reported.stream()
                .mapToInt(response -> response.getValue().epoch())
                .max()
                .orElseThrow();
        Map<PartitionView, List<Integer>> groups = new HashMap<>();
        for (Map.Entry<Integer, PartitionView> response : reported) {
            if (response.getValue().epoch() == epoch) {
                groups.computeIfAbsent(response.getValue(), state -> new ArrayList<>())
                        .add(response.getKey());
            }
        }
        Comparator<Map.Entry<PartitionView, List<Integer>>> bySupport =
                Comparator.comparingInt(group -> group.getValue().size());
        Comparator<Map.Entry<PartitionView, List<Integer>>> byLeader =
                Comparator.comparing(group -> group.getKey().leader().stream().anyMatch(group.getValue()::contains));
        // The last comparison only makes the result independent of the order of the responses.
        Comparator<Map.Entry<PartitionView, List<Integer>>> byText =
                Comparator.comparing(group -> group.getKey().toString());
        return groups.entrySet().stream()
                .max(bySupport.thenComparing(byLeader).thenComparing(byText))
                .map(group -> new ReportedState(
                        group.getKey(), group.getValue().stream().sorted().toList()))
                .orElseThrow();
    }

    /** Returns the state of a partition, or empty if no broker described it. */
    public Optional<PartitionView> partition(String name) {
        return Optional.ofNullable(partitions.get(name)).map(ReportedState::state);
    }

    /** Returns all partitions, sorted by name. */
    public Map<String, ReportedState> partitions() {
        return Collections.unmodifiableMap(partitions);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClusterView view && partitions.equals(view.partitions);
    }

    @Override
    public int hashCode() {
        return partitions.hashCode();
    }

    @Override
    public String toString() {
        return partitions.toString();
    }

    /** As the value of an observer event, {@code {"orders-0":{"leader":2,"epoch":5,"isr":[2,3],"reported-by":[2,3]},..}}; a missing leader is -1. */
    Map<String, Object> toEvent() {
        Map<String, Object> event = new LinkedHashMap<>();
        partitions.forEach((name, reported) -> {
            PartitionView view = reported.state();
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("leader", view.leader().orElse(-1));
            fields.put("epoch", view.epoch());
            fields.put("isr", view.isr());
            fields.put("reported-by", reported.reporters());
            event.put(name, fields);
        });
        return event;
    }

    List<LiveStatus.PartitionStatus> toLiveStatus() {
        List<LiveStatus.PartitionStatus> all = new ArrayList<>();
        partitions.forEach((name, reported) -> all.add(new LiveStatus.PartitionStatus(
                name,
                reported.state.leader,
                reported.state.epoch,
                reported.state.isr,
                reported.state.replicas.size())));
        return all;
    }
}
