package io.sunder.workloads.client;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** What workloads need of a consumer. Methods and exceptions mean what those of Kafka's {@link Consumer} mean. */
public interface ConsumerClient {
    void assignFromBeginning(List<TopicPartition> partitions);

    void subscribe(List<String> topics, ConsumerRebalanceListener listener);

    String group();

    /** Empty where the consumer is in another process. */
    Optional<ConsumerGroupMetadata> groupMetadata();

    ConsumerRecords<byte[], byte[]> poll(Duration limit);

    void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration limit);

    void seek(TopicPartition partition, long offset);

    void seekToBeginning(Collection<TopicPartition> partitions);

    /** Empty where the client can't tell in time. */
    OptionalLong position(TopicPartition partition, Duration limit);

    Map<TopicPartition, Long> endOffsets(List<TopicPartition> partitions, Duration limit);

    void wakeup();

    void close(Duration limit);

    /** Kafka's own, in this process. */
    static ConsumerClient of(Consumer<byte[], byte[]> consumer) {
        return new ConsumerClient() {
            @Override
            public void assignFromBeginning(List<TopicPartition> partitions) {
                consumer.assign(partitions);
                consumer.seekToBeginning(partitions);
            }

            @Override
            public void subscribe(List<String> topics, ConsumerRebalanceListener listener) {
                consumer.subscribe(topics, listener);
            }

            @Override
            public String group() {
                return consumer.groupMetadata().groupId();
            }

            @Override
            public Optional<ConsumerGroupMetadata> groupMetadata() {
                return Optional.of(consumer.groupMetadata());
            }

            @Override
            public ConsumerRecords<byte[], byte[]> poll(Duration limit) {
                return consumer.poll(limit);
            }

            @Override
            public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration limit) {
                consumer.commitSync(offsets, limit);
            }

            @Override
            public void seek(TopicPartition partition, long offset) {
                consumer.seek(partition, offset);
            }

            @Override
            public void seekToBeginning(Collection<TopicPartition> partitions) {
                consumer.seekToBeginning(partitions);
            }

            @Override
            public OptionalLong position(TopicPartition partition, Duration limit) {
                try {
                    return OptionalLong.of(consumer.position(partition, limit));
                } catch (TimeoutException e) {
                    return OptionalLong.empty();
                }
            }

            @Override
            public Map<TopicPartition, Long> endOffsets(List<TopicPartition> partitions, Duration limit) {
                return consumer.endOffsets(partitions, limit);
            }

            @Override
            public void wakeup() {
                consumer.wakeup();
            }

            @Override
            public void close(Duration limit) {
                consumer.close(CloseOptions.timeout(limit));
            }
        };
    }
}
