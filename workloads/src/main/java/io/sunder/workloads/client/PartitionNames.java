package io.sunder.workloads.client;

import io.sunder.histories.history.PartitionName;
import org.apache.kafka.common.TopicPartition;

/** Converts a {@link PartitionName} to the type of Kafka's clients. */
public final class PartitionNames {
    private PartitionNames() {}

    /** Returns the partition whose {@link TopicPartition#toString()} is the name. */
    public static TopicPartition parse(String name) {
        PartitionName parsed = new PartitionName(name);
        return new TopicPartition(
                parsed.topic(),
                parsed.number()
                        .orElseThrow(() ->
                                new IllegalArgumentException("'" + name + "' is not a partition such as orders-0")));
    }
}
