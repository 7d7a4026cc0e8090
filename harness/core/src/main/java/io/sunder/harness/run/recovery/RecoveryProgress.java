package io.sunder.harness.run.recovery;

import io.sunder.harness.run.observe.ClusterView.PartitionView;
import io.sunder.histories.history.event.RecoveryReport;
import io.sunder.histories.history.event.RecoveryReport.NodeStatus;
import io.sunder.histories.history.event.RecoveryReport.PartitionStatus;
import io.sunder.histories.history.event.RecoveryReport.ReplicaStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Distinguishes a slow recovery from a stalled one, by the time since each partition and replica last changed. */
final class RecoveryProgress {
    /** The maximum time that one interval between samples counts. In a longer one, Sunder itself may not have run. */
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(2);

    /**
     * The state of the cluster at one time.
     *
     * @param nodes the nodes that are not serving, by id
     */
    record Sample(NodeStatus controller, Map<Integer, NodeStatus> nodes, List<PartitionSample> partitions) {}

    /**
     * The state of a partition at one time.
     *
     * @param state empty if no broker described the partition
     * @param logEndOffsets the offsets of the replicas that responded, by node
     */
    record PartitionSample(
            String name, boolean recovered, Optional<PartitionView> state, Map<Integer, Long> logEndOffsets) {}

    private record Replica(String partition, int node) {}

    /** A value, and the observed time at which it last changed. */
    private record Latest<T>(T value, long changedNanos) {}

    private record PartitionState(boolean recovered, Optional<PartitionView> view) {}

    private final Duration limit;
    private final Duration retryTimeout;
    private final Map<String, Latest<PartitionState>> partitions = new HashMap<>();
    private final Map<Replica, Latest<Long>> logEndOffsets = new HashMap<>();
    private Sample last = new Sample(NodeStatus.SERVING, Map.of(), List.of());
    private long observedNanos;
    private long nodesChangedNanos;

    /** The parameters are those of {@link RecoveryReport}. */
    RecoveryProgress(Duration limit, Duration retryTimeout) {
        this.limit = limit;
        this.retryTimeout = retryTimeout;
    }

    /** Adds a sample that was taken {@code interval} after the previous one. */
    void add(Sample sample, Duration interval) {
        observedNanos += Math.min(interval.toNanos(), MAX_INTERVAL.toNanos());
        boolean starting =
                sample.controller() == NodeStatus.STARTING || sample.nodes().containsValue(NodeStatus.STARTING);
        if (starting
                || sample.controller() != last.controller()
                || !sample.nodes().equals(last.nodes())) {
            nodesChangedNanos = observedNanos;
        }
        for (PartitionSample partition : sample.partitions()) {
            update(partitions, partition.name(), new PartitionState(partition.recovered(), partition.state()));
            partition
                    .logEndOffsets()
                    .forEach((node, offset) -> update(logEndOffsets, new Replica(partition.name(), node), offset));
        }
        last = sample;
    }

    private <K, T> void update(Map<K, Latest<T>> latest, K key, T value) {
        latest.merge(
                key,
                new Latest<>(value, observedNanos),
                (old, next) -> old.value().equals(value) ? old : next);
    }

    /** Returns whether no node has been starting, or has changed its state, for the limit. */
    boolean areNodesSettled() {
        return observedNanos - nodesChangedNanos >= limit.toNanos();
    }

    /** Returns the state as of the last sample. */
    RecoveryReport report() {
        return new RecoveryReport(
                limit.toMillis(),
                retryTimeout.toMillis(),
                last.controller(),
                last.nodes(),
                last.partitions().stream().map(this::status).toList(),
                Optional.empty());
    }

    private PartitionStatus status(PartitionSample partition) {
        long changedNanos = Math.max(nodesChangedNanos, changedNanos(partitions, partition.name()));
        List<ReplicaStatus> replicas = partition.state().stream()
                .flatMap(view -> view.replicas().stream()
                        .map(node -> status(new Replica(partition.name(), node), view, changedNanos)))
                .toList();
        return new PartitionStatus(
                partition.name(),
                partition.recovered(),
                partition.state().map(PartitionView::leader).orElseGet(OptionalInt::empty),
                idleMs(changedNanos),
                replicas);
    }

    private ReplicaStatus status(Replica replica, PartitionView view, long partitionChangedNanos) {
        Latest<Long> offset = logEndOffsets.get(replica);
        return new ReplicaStatus(
                replica.node(),
                view.isr().contains(replica.node()),
                offset == null ? OptionalLong.empty() : OptionalLong.of(offset.value()),
                idleMs(Math.max(partitionChangedNanos, changedNanos(logEndOffsets, replica))));
    }

    private static <K, T> long changedNanos(Map<K, Latest<T>> latest, K key) {
        Latest<T> found = latest.get(key);
        return found == null ? 0 : found.changedNanos();
    }

    private long idleMs(long changedNanos) {
        return TimeUnit.NANOSECONDS.toMillis(observedNanos - changedNanos);
    }
}
