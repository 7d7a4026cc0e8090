package io.sunder.broker.replica;

import java.util.Map;
import org.apache.kafka.common.Uuid;

/** An entry of the metadata log. Applying all entries in order produces the {@link MetadataImage}. */
public sealed interface MetadataRecord {
    /** The new state of a broker that registered, was fenced or unfenced, or requested a controlled shutdown. */
    record Broker(BrokerState state) implements MetadataRecord {}

    /** The creation of a topic. The id distinguishes it from earlier topics with the same name. */
    record Topic(String name, Uuid id) implements MetadataRecord {}

    /** The deletion of a topic and its partitions. */
    record TopicRemoved(String name) implements MetadataRecord {}

    /** The new state of a partition that was created or changed. */
    record Partition(PartitionRegistration state) implements MetadataRecord {}

    /** All dynamic settings of a scope: {@code topic:NAME}, {@code broker:ID}, or {@code broker:} for all brokers. */
    record Settings(String scope, Map<String, String> values) implements MetadataRecord {
        /** Copies the map. */
        public Settings {
            values = Map.copyOf(values);
        }
    }

    /** An allocation of producer ids: all ids below {@code next} are allocated. */
    record ProducerIds(long next) implements MetadataRecord {}
}
