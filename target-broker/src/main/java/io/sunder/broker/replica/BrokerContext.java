package io.sunder.broker.replica;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;

/**
 * State shared by all partitions of a broker.
 *
 * @param clock monotonic time in milliseconds
 * @param brokerEpoch the epoch of this broker incarnation; -1 before registration
 * @param onPartitionChange called for each partition whose log or high watermark was changed by a leader's response
 * @param logger receives messages in Kafka's wording, so that the same patterns match the logs of both brokers
 */
record BrokerContext(
        ReplicaSettings settings,
        Behaviour behaviour,
        LongSupplier clock,
        MetadataImage image,
        Peers peers,
        Throttles throttles,
        LongSupplier brokerEpoch,
        Consumer<TopicPartition> onPartitionChange,
        Logger logger) {
    int brokerId() {
        return settings.brokerId();
    }

    long nowMs() {
        return clock.getAsLong();
    }

    boolean has(Defect defect) {
        return behaviour.has(defect);
    }
}
