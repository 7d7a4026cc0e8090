package io.sunder.histories.history.event;

import com.fasterxml.jackson.annotation.JsonGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.histories.history.StrictJson.Minimum;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.util.StdConverter;

/**
 * The state of the cluster when the wait for its recovery ended: the value of the observer's {@code recovery} event.
 *
 * <p>An idle time counts from the last progress, and includes only the time during which Sunder was observing. A node
 * that is starting or changes its state, and a change of the controller's state, are progress for every partition.
 *
 * @param limitMs the idle time after which a partition or a replica counts as stalled
 * @param retryTimeoutMs the longest time for which the cluster's settings let a correct node wait before it retries
 * @param controller the state of the controller quorum as a whole
 * @param nodes the nodes that are not serving, by id
 * @param outage present if faults were still active; the nodes that they kept down, cut off, or without one of
 *     their log directories
 */
public record RecoveryReport(
        long limitMs,
        long retryTimeoutMs,
        NodeStatus controller,

        @JsonDeserialize(converter = RecoveryReport.NodesById.class)
        Map<Integer, NodeStatus> nodes,

        List<PartitionStatus> partitions,
        Optional<List<Integer>> outage)
        implements ObserverEvent {
    /** The {@code f} of the event. */
    static final String F = "recovery";

    /** The state of a node, or of the controller quorum. */
    public enum NodeStatus {
        SERVING,
        /** The node was restarted, and has not responded since. */
        STARTING,
        /** The node is running and has served before, but no longer responds. */
        UNRESPONSIVE,
        EXITED;
    }

    /**
     * The state of one partition.
     *
     * @param recovered whether it meets the target's criterion, by default a leader and a complete ISR that responds
     * @param idleMs the time since its leader, leader epoch or ISR last changed
     * @param replicas empty if no broker described the partition
     */
    public record PartitionStatus(
            @JsonProperty("partition") String name,
            boolean recovered,
            OptionalInt leader,
            @Minimum(0) long idleMs,
            List<ReplicaStatus> replicas) {
        public PartitionStatus {
            leader = leader.stream().filter(id -> id >= 0).findAny();
            replicas = List.copyOf(replicas);
        }

        @JsonGetter("leader")
        int leaderId() {
            return leader.orElse(-1);
        }

        /** Returns a text such as {@code orders-0 (leader 2, ISR [2, 3] of [1, 2, 3])}. */
        public String describe() {
            if (replicas.isEmpty()) {
                return name + " (not in any broker's metadata)";
            }
            return name + " (leader " + (leader.isPresent() ? leader.getAsInt() : "none") + ", ISR "
                    + replicas.stream()
                            .filter(ReplicaStatus::inSync)
                            .map(ReplicaStatus::node)
                            .toList() + " of "
                    + replicas.stream().map(ReplicaStatus::node).toList() + ")";
        }
    }

    /**
     * The state of one replica.
     *
     * @param logEndOffset the last log end offset that the replica reported during the wait, if any
     * @param idleMs the time since that offset or the partition last changed
     */
    public record ReplicaStatus(
            int node,
            boolean inSync,
            @JsonProperty("leo") OptionalLong logEndOffset,
            @Minimum(0) long idleMs) {
        public ReplicaStatus {
            logEndOffset = logEndOffset.stream().filter(offset -> offset >= 0).findAny();
        }
    }

    public RecoveryReport {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
        partitions = List.copyOf(partitions);
    }

    /** The state of one node. A history has a list of these in place of the map. */
    record NodeEntry(@Minimum(0) int node, NodeStatus state) {}

    static final class NodesById extends StdConverter<List<NodeEntry>, Map<Integer, NodeStatus>> {
        @Override
        public Map<Integer, NodeStatus> convert(List<NodeEntry> entries) {
            return entries.stream().collect(Collectors.toMap(NodeEntry::node, NodeEntry::state));
        }
    }

    @JsonGetter("nodes")
    List<NodeEntry> nodeEntries() {
        return nodes.entrySet().stream()
                .map(entry -> new NodeEntry(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** Returns a copy for a wait during an outage of these nodes. */
    public RecoveryReport duringOutageOf(Collection<Integer> down) {
        return new RecoveryReport(
                limitMs,
                retryTimeoutMs,
                controller,
                nodes,
                partitions,
                Optional.of(down.stream().sorted().toList()));
    }

    /** Returns whether a node is part of the outage. */
    public boolean isInOutage(int node) {
        return outage.filter(down -> down.contains(node)).isPresent();
    }

    /** Returns the partitions that have not recovered. */
    public List<PartitionStatus> unrecovered() {
        return partitions.stream().filter(partition -> !partition.recovered()).toList();
    }

    /** Returns whether a node, or the controller quorum, is still starting. */
    public boolean isStarting() {
        return controller == NodeStatus.STARTING || nodes.containsValue(NodeStatus.STARTING);
    }

    /** Returns whether a partition, or one of its replicas outside the ISR, has made progress within the limit. */
    public boolean isAdvancing(PartitionStatus partition) {
        return partition.idleMs() < limitMs
                || partition.replicas().stream().anyMatch(replica -> !replica.inSync() && replica.idleMs() < limitMs);
    }

    @Override
    public String f() {
        return F;
    }
}
