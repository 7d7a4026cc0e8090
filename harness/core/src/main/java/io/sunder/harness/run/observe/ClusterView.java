package io.sunder.harness.run.observe;

import io.sunder.harness.io.console.LiveStatus;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.PartitionReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntToLongFunction;

/** The state of each partition, merged from the metadata responses of several brokers. */
public record ClusterView(SortedMap<String, ReportedState> partitions) {
    /** The last comparison only makes the result independent of the order of the responses. */
    private static final Comparator<ReportedState> BY_CREDIBILITY = Comparator.comparingInt(ReportedState::epoch)
            .thenComparingInt(reported -> reported.reporters.size())
            .thenComparing(reported -> reported.state.leader.stream().anyMatch(reported.reporters::contains))
            .thenComparing(reported -> reported.state.toString());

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
    public record ReportedState(PartitionView state, List<Integer> reporters) {
        private int epoch() {
            return state.epoch;
        }
    }

    public ClusterView {
        partitions = Collections.unmodifiableSortedMap(partitions);
    }

    /**
     * Merges metadata responses. An isolated broker keeps reporting stale metadata, so for each partition the highest
     * leader epoch wins. Ties go to the most frequently reported state, then to the state that the leader reports.
     *
     * @param responses the state of each partition, by broker id
     */
    public static ClusterView merge(Map<Integer, Map<String, PartitionView>> responses) {
        SortedMap<String, ReportedState> merged = new TreeMap<>();
        for (Map<String, PartitionView> states : responses.values()) {
            for (String partition : states.keySet()) {
                merged.computeIfAbsent(
                        partition, name -> choose(responses, name).orElseThrow());
            }
        }
        return new ClusterView(merged);
    }

    /** Merges the responses for a single partition. Returns empty if no broker described it. */
    static Optional<PartitionView> merge(Map<Integer, Map<String, PartitionView>> responses, String name) {
        return choose(responses, name).map(ReportedState::state);
    }

    private static Optional<ReportedState> choose(Map<Integer, Map<String, PartitionView>> responses, String name) {
        Map<PartitionView, Set<Integer>> reporters = new HashMap<>();
        responses.forEach((broker, states) -> {
            if (states.containsKey(name)) {
                reporters
                        .computeIfAbsent(states.get(name), state -> new TreeSet<>())
                        .add(broker);
            }
        });
        return reporters.entrySet().stream()
                .map(entry -> new ReportedState(entry.getKey(), List.copyOf(entry.getValue())))
                .max(BY_CREDIBILITY);
    }

    /** Returns the state of a partition, or empty if no broker described it. */
    public Optional<PartitionView> partition(String name) {
        return Optional.ofNullable(partitions.get(name)).map(ReportedState::state);
    }

    /** Returns the replicas of a partition with the preferred leader first, or none if no broker described it. */
    public List<Integer> replicas(String name) {
        return partition(name).map(PartitionView::replicas).orElse(List.of());
    }

    @Override
    public String toString() {
        return partitions.toString();
    }

    /**
     * Returns the reports for the history.
     *
     * @param requestEvents returns for a broker the next unused event index when its request was sent
     */
    Map<PartitionName, PartitionReport> toReports(IntToLongFunction requestEvents) {
        Map<PartitionName, PartitionReport> reports = new LinkedHashMap<>();
        partitions.forEach((name, reported) -> {
            PartitionView view = reported.state();
            OptionalLong oldest = reported.reporters().stream()
                    .mapToLong(requestEvents::applyAsLong)
                    .min();
            reports.put(
                    new PartitionName(name),
                    new PartitionReport.Leadership(
                            view.leader().orElse(-1),
                            view.epoch(),
                            view.isr(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(reported.reporters()),
                            oldest,
                            false));
        });
        return reports;
    }

    public List<LiveStatus.PartitionStatus> toLiveStatus() {
        List<LiveStatus.PartitionStatus> all = new ArrayList<>();
        partitions.forEach((name, reported) -> {
            PartitionView view = reported.state();
            all.add(new LiveStatus.PartitionStatus(name, view.leader, view.epoch, view.isr, view.replicas.size()));
        });
        return all;
    }
}
