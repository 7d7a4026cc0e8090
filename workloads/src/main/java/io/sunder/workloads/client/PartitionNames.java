package io.sunder.workloads.client;

import org.apache.kafka.common.TopicPartition;

/** Parses well-formed partition names such as {@code orders-0}. The topic itself may contain dashes. */
public final class PartitionNames {
    private PartitionNames() {}

    /** Returns the partition whose {@link TopicPartition#toString()} is the name. */
    public static TopicPartition parse(String name) {
        return new TopicPartition(topic(name), Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)));
    }

    /** Returns the topic of the named partition. */
    public static String topic(String name) {
        return name.substring(0, name.lastIndexOf('-'));
    }
}
