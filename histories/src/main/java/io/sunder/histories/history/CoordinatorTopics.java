package io.sunder.histories.history;

/** Kafka's assignment of groups and transactional ids to the partitions of their coordinators' topics. */
public final class CoordinatorTopics {
    private CoordinatorTopics() {}

    /**
     * Returns the partition that has the state of a group or a transactional id, such as {@code __consumer_offsets-7}.
     */
    public static String partitionOf(String id, String topic, int partitions) {
        int hash = id.hashCode() == Integer.MIN_VALUE ? 0 : Math.absExact(id.hashCode());
        return topic + "-" + hash % Math.max(1, partitions);
    }
}
