package io.sunder.harness.fault;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Acts on a cluster through its Admin API. Partitions are named by their key, {@code topic-number}. Thread-safe. */
public interface Administrator {
    /**
     * The brokers that a partition is on, or will be on when a move that is under way is over; the preferred leader first.
     *
     * @throws AdminException if nobody tells in time
     */
    List<Integer> replicas(String key);

    /**
     * Gives a partition these replicas; an earlier reassignment that is under way is given up. Returns when the controller has
     * taken the order, not when the data has moved.
     *
     * @throws AdminException if the controller refuses, or does not answer in time: then it may have taken the order
     */
    void reassign(String key, List<Integer> replicas);

    /**
     * Whether a reassignment of the partition is under way.
     *
     * @throws AdminException if nobody tells in time
     */
    boolean isReassigning(String key);

    /**
     * Has the preferred replica elected.
     *
     * @throws AdminException if it was not, also when it leads already
     */
    void electPreferred(String key);

    /**
     * Gives partitions their replicas in another order, and has the first of each elected; all at once, and within a few seconds. One that
     * is being moved is left alone.
     *
     * @return how many the controller says it has elected; what it refuses, or doesn't answer in time, is not counted
     */
    int electFirst(Map<String, List<Integer>> replicas);

    /**
     * Has any living replica of a partition without leader elected, in the ISR or not.
     *
     * @throws AdminException if none was, also when somebody leads
     */
    void electUnclean(String key);

    /**
     * The settings that were given to exactly this owner while the cluster ran, by Kafka's names; what it has from files or
     * inherits is not among them.
     *
     * @throws AdminException if nobody tells in time
     */
    Map<String, String> settings(SettingsOwner owner);

    /**
     * Changes settings: sets those with a value, deletes the others.
     *
     * @throws AdminException if they are refused, or no answer comes in time: then they may have been taken
     */
    void change(SettingsOwner owner, Map<String, Optional<String>> changes);

    /** How large a partition's logs are on these brokers; those that don't answer within a second are left out. */
    ReplicaSizes sizes(String key, List<Integer> brokers);

    /**
     * Raises the cluster's metadata version to the latest that all nodes support, after which none can go back.
     *
     * @return from which level to which, in words
     * @throws AdminException if the cluster refuses
     */
    String finalizeLatest();

    /** Whose settings are asked for or changed. {@code toString} names it in messages. */
    sealed interface SettingsOwner {
        /** A topic. */
        record Topic(String name) implements SettingsOwner {
            @Override
            public String toString() {
                return "topic " + name;
            }
        }

        /** One broker; it has to be up, since only it takes its own settings. */
        record Broker(int id) implements SettingsOwner {
            @Override
            public String toString() {
                return "broker-" + id;
            }
        }

        /** All brokers that have no setting of their own. */
        record AllBrokers() implements SettingsOwner {
            @Override
            public String toString() {
                return "all brokers";
            }
        }
    }

    /**
     * How large the logs of a partition were on those brokers that answered.
     *
     * @param atNanos when they had answered, on a monotonic clock
     * @param bytes by broker
     */
    record ReplicaSizes(long atNanos, Map<Integer, Long> bytes) {
        public ReplicaSizes {
            bytes = Map.copyOf(bytes);
        }
    }
}
