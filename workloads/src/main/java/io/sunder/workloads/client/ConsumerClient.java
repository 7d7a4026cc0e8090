package io.sunder.workloads.client;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** The consumer operations that workloads use. They behave and fail like those of Kafka's {@link Consumer}. */
public interface ConsumerClient {
    /** Kafka's default of {@code max.poll.interval.ms}. */
    Duration DEFAULT_MAX_POLL_INTERVAL = Duration.ofMinutes(5);

    void assignFromBeginning(List<TopicPartition> partitions);

    void subscribe(List<String> topics, ConsumerRebalanceListener listener);

    String group();

    /** Returns the group metadata, or empty if the consumer runs in another process. */
    Optional<ConsumerGroupMetadata> groupMetadata();

    ConsumerRecords<byte[], byte[]> poll(Duration timeout);

    void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout);

    /** Returns whether {@link #committed} is supported. The protocol of client programs has no such operation. */
    default boolean fetchesCommittedOffsets() {
        return false;
    }

    /** Returns the group's committed offsets. A partition without one is omitted, or mapped to null. */
    default Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, Duration timeout) {
        throw new UnsupportedOperationException("the client does not fetch committed offsets");
    }

    void seek(TopicPartition partition, long offset);

    void seekToBeginning(Collection<TopicPartition> partitions);

    /** Returns the position, or empty if it cannot be determined in time. */
    OptionalLong position(TopicPartition partition, Duration timeout);

    /** Returns the time between two polls after which the consumer leaves its group. */
    default Duration maxPollInterval() {
        return DEFAULT_MAX_POLL_INTERVAL;
    }

    Map<TopicPartition, Long> endOffsets(List<TopicPartition> partitions, Duration timeout);

    void wakeup();

    void close(Duration timeout);

    /** Adapts an in-process Kafka consumer that was opened with these properties. */
    static ConsumerClient of(Consumer<byte[], byte[]> consumer, Map<String, Object> properties) {
        Duration maxPollInterval = Optional.ofNullable(properties.get(ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG))
                .map(ms -> Duration.ofMillis(Long.parseLong(ms.toString().trim())))
                .orElse(DEFAULT_MAX_POLL_INTERVAL);
        return new ConsumerClient() {
            @Override
            public Duration maxPollInterval() {
                return maxPollInterval;
            }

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
            public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                return consumer.poll(timeout);
            }

            @Override
            public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
                consumer.commitSync(offsets, timeout);
            }

            @Override
            public boolean fetchesCommittedOffsets() {
                return true;
            }

            @Override
            public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, Duration timeout) {
                return consumer.committed(partitions, timeout);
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
            public OptionalLong position(TopicPartition partition, Duration timeout) {
                try {
                    return OptionalLong.of(consumer.position(partition, timeout));
                } catch (TimeoutException e) {
                    return OptionalLong.empty();
                }
            }

            @Override
            public Map<TopicPartition, Long> endOffsets(List<TopicPartition> partitions, Duration timeout) {
                return consumer.endOffsets(partitions, timeout);
            }

            @Override
            public void wakeup() {
                consumer.wakeup();
            }

            @Override
            public void close(Duration timeout) {
                consumer.close(CloseOptions.timeout(timeout));
            }
        };
    }
}
