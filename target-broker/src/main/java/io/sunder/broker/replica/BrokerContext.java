package io.sunder.broker.replica;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;

/**
 * What all partitions of a broker share.
 *
 * @param clock milliseconds that never go back
 * @param brokerEpoch the epoch of this life of the broker, -1 before it registered
 * @param changed hears of partitions whose log or high watermark changed by a leader's answer
 * @param logger hears what happens, in Kafka's words, so that one search serves the logs of both
 */
record BrokerContext(
        ReplicaSettings settings,
        Behaviour behaviour,
        LongSupplier clock,
        MetadataImage image,
        Peers peers,
        Throttles throttles,
        LongSupplier brokerEpoch,
        Consumer<TopicPartition> changed,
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
