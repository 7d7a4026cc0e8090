package io.sunder.harness.fault;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The Admin API operations that faults use. Partitions are named {@code topic-number}. Thread-safe.
 *
 * <p>Unless stated otherwise, methods throw {@link AdminException} if a request fails or times out. A change that timed
 * out may still have been applied.
 */
public interface Administrator {
    /** Returns a partition's replicas, preferred leader first. During a reassignment, returns the target replicas. */
    List<Integer> replicas(String partition);

    /** Starts a reassignment, replacing any that is in progress. Does not wait for the data to move. */
    void reassign(String partition, List<Integer> replicas);

    /**
     * Starts the reassignments of several partitions and cancels those of others, in one batch that takes at most a few
     * seconds.
     *
     * @param targets the target replicas of each partition, or empty to cancel its reassignment
     * @return the partitions for which the controller confirmed the change in time
     */
    Set<String> alterReassignments(Map<String, Optional<List<Integer>>> targets);

    /** Returns those of the partitions that are being reassigned. */
    Set<String> reassigning(Collection<String> partitions);

    /** Returns whether a reassignment of the partition is in progress. */
    default boolean isReassigning(String partition) {
        return !reassigning(List.of(partition)).isEmpty();
    }

    /** Adds partitions to a topic until it has {@code count}. Succeeds if it already has that many. */
    void growTo(String topic, int count);

    /** Returns the leaders' log start offsets, omitting the partitions whose leader does not respond promptly. */
    Map<String, Long> logStartOffsets(Collection<String> partitions);

    /** Returns the leaders' high watermarks, omitting the partitions whose leader does not respond promptly. */
    Map<String, Long> highWatermarks(Collection<String> partitions);

    /**
     * Deletes each partition's records below an offset. A timeout is not an error, because a leader that has deleted
     * its records still waits for its followers. Fails only if every partition rejects the request.
     */
    void deleteRecords(Map<String, Long> beforeOffsets);

    /** Triggers a preferred leader election. Fails if the preferred replica is already the leader. */
    void electPreferred(String partition);

    /**
     * Reorders the replicas of several partitions and elects the first replica of each, in one batch that takes at most
     * a few seconds. Partitions that are being reassigned are skipped.
     *
     * @return the number of elections that the controller confirmed in time; 0 if a request fails
     */
    int electFirst(Map<String, List<Integer>> replicas);

    /** Triggers an unclean election, which may elect any live replica. Fails if the partition has a leader. */
    void electUnclean(String partition);

    /** Returns the dynamic configuration of exactly this resource, without static or inherited values. */
    Map<String, String> settings(SettingsOwner owner);

    /** Sets the configuration entries that have a value, and deletes the others. */
    void change(SettingsOwner owner, Map<String, Optional<String>> changes);

    /** Returns the size of a partition's log on these brokers, omitting brokers that do not respond within a second. */
    ReplicaSizes sizes(String partition, List<Integer> brokers);

    /** Returns the log directories of a broker, sorted by path. Waits at most a second for the broker. */
    List<LogDirState> logDirs(int broker);

    /**
     * Starts to move replicas of a broker between its log directories. The current directory cancels a move.
     *
     * @param paths the path of the destination by partition
     * @return the partitions for which the broker accepted the request in time
     */
    Set<String> moveReplicas(int broker, Map<String, String> paths);

    /**
     * Irreversibly raises the cluster's metadata version to the latest that all nodes support.
     *
     * @return a description of the old and the new level, or empty if the cluster already had the latest
     */
    Optional<String> finalizeLatest();

    /** A configuration resource. {@code toString} returns its name for messages. */
    sealed interface SettingsOwner {
        /** A topic. */
        record Topic(String name) implements SettingsOwner {
            @Override
            public String toString() {
                return "topic " + name;
            }
        }

        /** A single broker. It must be running, because only the broker itself accepts changes to its configuration. */
        record Broker(int id) implements SettingsOwner {
            @Override
            public String toString() {
                return "broker-" + id;
            }
        }

        /** The cluster-wide default for brokers. */
        record AllBrokers() implements SettingsOwner {
            @Override
            public String toString() {
                return "all brokers";
            }
        }
    }

    /**
     * The log sizes of a partition on the brokers that responded.
     *
     * @param atNanos the time of the responses, on a monotonic clock
     * @param bytes the size by broker id
     */
    record ReplicaSizes(long atNanos, Map<Integer, Long> bytes) {
        public ReplicaSizes {
            bytes = Map.copyOf(bytes);
        }
    }
}
