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

/** The partitions' states put together from the answers of several brokers, with who said so. */
public final class ClusterView {

    /**
     * One partition as a broker describes it.
     *
     * @param leader the leader's id, empty while there is none
     * @param epoch the leader epoch, -1 where unknown
     * @param isr ids of the in-sync replicas
     * @param replicas ids of all replicas, the preferred leader first
     */
    public record PartitionView(OptionalInt leader, int epoch, List<Integer> isr, List<Integer> replicas) {
        public PartitionView {
            isr = isr.stream().sorted().toList();
            replicas = List.copyOf(replicas);
        }

        /** Whether there is a leader and every replica is in sync. */
        public boolean isWhole() {
            return leader.isPresent() && isr.size() == replicas.size();
        }
    }

    /** A partition's state and the ids of the brokers whose answers agree with it. */
    public record Said(PartitionView state, List<Integer> by) {}

    private final SortedMap<String, Said> partitions;

    private ClusterView(SortedMap<String, Said> partitions) {
        this.partitions = partitions;
    }

    /**
     * Puts answers together. A partitioned broker goes on describing an old world, so for each partition the
     * largest leader epoch counts; among answers with that epoch the most frequent; in a tie the leader's own.
     *
     * @param answers by broker id, each a map of key to state
     */
    public static ClusterView merge(Map<Integer, Map<String, PartitionView>> answers) {
        SortedMap<String, List<Map.Entry<Integer, PartitionView>>> byKey = new TreeMap<>();
        answers.forEach((broker, states) -> states.forEach((key, state) ->
                byKey.computeIfAbsent(key, k -> new ArrayList<>()).add(Map.entry(broker, state))));
        SortedMap<String, Said> merged = new TreeMap<>();
        byKey.forEach((key, said) -> merged.put(key, choose(said)));
        return new ClusterView(merged);
    }

    /** The same for one partition, at the cost of one; empty where no broker described it. */
    static Optional<PartitionView> merge(Map<Integer, Map<String, PartitionView>> answers, String key) {
        List<Map.Entry<Integer, PartitionView>> said = new ArrayList<>();
        answers.forEach((broker, states) ->
                Optional.ofNullable(states.get(key)).ifPresent(state -> said.add(Map.entry(broker, state))));
        return said.isEmpty() ? Optional.empty() : Optional.of(choose(said).state());
    }

    private static Said choose(List<Map.Entry<Integer, PartitionView>> said) {
        int epoch = said.stream()
                .mapToInt(answer -> answer.getValue().epoch())
                .max()
                .orElseThrow();
        Map<PartitionView, List<Integer>> groups = new HashMap<>();
        for (Map.Entry<Integer, PartitionView> answer : said) {
            if (answer.getValue().epoch() == epoch) {
                groups.computeIfAbsent(answer.getValue(), state -> new ArrayList<>())
                        .add(answer.getKey());
            }
        }
        Comparator<Map.Entry<PartitionView, List<Integer>>> bySupport =
                Comparator.comparingInt(group -> group.getValue().size());
        Comparator<Map.Entry<PartitionView, List<Integer>>> byLeader =
                Comparator.comparing(group -> group.getKey().leader().stream().anyMatch(group.getValue()::contains));
        // The last comparison only makes the choice the same whatever the order of the answers.
        Comparator<Map.Entry<PartitionView, List<Integer>>> byText =
                Comparator.comparing(group -> group.getKey().toString());
        return groups.entrySet().stream()
                .max(bySupport.thenComparing(byLeader).thenComparing(byText))
                .map(group -> new Said(
                        group.getKey(), group.getValue().stream().sorted().toList()))
                .orElseThrow();
    }

    /** The state of a partition, empty where no broker described it. */
    public Optional<PartitionView> partition(String key) {
        return Optional.ofNullable(partitions.get(key)).map(Said::state);
    }

    /** All partitions in the order of their keys. */
    public Map<String, Said> partitions() {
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

    /** As the value of an observer event, {@code {"orders-0":{"leader":2,"epoch":5,"isr":[2,3],"said-by":[2,3]},..}}; a missing leader is -1. */
    Map<String, Object> toEvent() {
        Map<String, Object> event = new LinkedHashMap<>();
        partitions.forEach((key, said) -> {
            PartitionView view = said.state();
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("leader", view.leader().orElse(-1));
            fields.put("epoch", view.epoch());
            fields.put("isr", view.isr());
            fields.put("said-by", said.by());
            event.put(key, fields);
        });
        return event;
    }

    List<LiveStatus.PartitionNow> forPeople() {
        List<LiveStatus.PartitionNow> all = new ArrayList<>();
        partitions.forEach((key, said) -> all.add(new LiveStatus.PartitionNow(
                key, said.state.leader, said.state.epoch, said.state.isr, said.state.replicas.size())));
        return all;
    }
}
