package io.sunder.workloads.client;

import io.sunder.histories.history.event.RunEvent;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A record of an application's input, ready to be written.
 *
 * @param message has a partition, and neither a timestamp nor a stamp
 * @param aborted whether it is written in a transaction that is aborted
 * @param announcement an event to record before the send
 */
public record EncodedInput(
        long number, ProducerRecord<byte[], byte[]> message, boolean aborted, Optional<RunEvent> announcement) {
    public TopicPartition partition() {
        return new TopicPartition(message.topic(), message.partition());
    }
}
