package io.sunder.workloads.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Reads the topics and the offsets of an application as committed. These requests are not operations of the history. A
 * method throws a {@link KafkaException} if the cluster does not respond. Not thread-safe.
 */
public final class ApplicationTopics implements TopicLogs, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(50);
    private static final long MAX_IDLE_POLLS = TIMEOUT.dividedBy(POLL_TIMEOUT);

    private final Map<String, Object> connection;
    private final Admin admin;
    private final KafkaConsumer<byte[], byte[]> consumer;

    /** Creates the clients, given the bootstrap servers and the security properties. */
    public ApplicationTopics(Map<String, Object> connection) {
        this.connection = Map.copyOf(connection);
        Map<String, Object> properties = new HashMap<>(connection);
        properties.put(ConsumerConfig.CLIENT_ID_CONFIG, "sunder-results");
        properties.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        properties.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        properties.put(ConsumerConfig.METADATA_MAX_AGE_CONFIG, 1000);
        properties.put(ConsumerConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        this.admin = Admin.create(properties);
        properties.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        properties.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        properties.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        properties.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10);
        this.consumer = new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Returns the names of all topics. */
    public Set<String> names() {
        return await(admin.listTopics().names());
    }

    @Override
    public List<TopicPartition> partitions(String topic) {
        return await(Objects.requireNonNull(
                        admin.describeTopics(List.of(topic)).topicNameValues().get(topic)))
                .partitions()
                .stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    @Override
    public Map<TopicPartition, Long> stableOffsets(String group) {
        var options = new ListConsumerGroupOffsetsOptions().requireStable(true);
        return await(admin.listConsumerGroupOffsets(group, options).partitionsToOffsetAndMetadata()).entrySet().stream()
                .filter(entry -> entry.getValue() != null)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    @Override
    public boolean hasOpenTransaction(TopicPartition partition) {
        return stableOffset(partition) < endOffset(partition);
    }

    /** Returns the log start offset of a partition. */
    public long startOffset(TopicPartition partition) {
        return await(admin.listOffsets(Map.of(partition, OffsetSpec.earliest())).partitionResult(partition))
                .offset();
    }

    /** Returns the last stable offset of a partition. */
    public long stableOffset(TopicPartition partition) {
        return end(partition, IsolationLevel.READ_COMMITTED);
    }

    /** Returns the high watermark of a partition. */
    public long endOffset(TopicPartition partition) {
        return end(partition, IsolationLevel.READ_UNCOMMITTED);
    }

    /** Returns the ids of all groups that can commit offsets. */
    public List<String> groups() {
        return await(admin.listGroups().all()).stream()
                .filter(group -> !group.type().equals(Optional.of(GroupType.SHARE)))
                .map(GroupListing::groupId)
                .toList();
    }

    /** Returns the partitions that the members of a group of consumers have; none for another kind of group. */
    public Set<TopicPartition> assigned(String group) {
        ListGroupsOptions consumers = ListGroupsOptions.forConsumerGroups();
        if (await(admin.listGroups(consumers).all()).stream()
                .noneMatch(one -> one.groupId().equals(group))) {
            return Set.of();
        }
        return await(admin.describeConsumerGroups(List.of(group)).all()).values().stream()
                .flatMap(description -> description.members().stream())
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .collect(Collectors.toSet());
    }

    private long end(TopicPartition partition, IsolationLevel isolation) {
        return await(admin.listOffsets(Map.of(partition, OffsetSpec.latest()), new ListOffsetsOptions(isolation))
                        .partitionResult(partition))
                .offset();
    }

    @Override
    public boolean hasRecordFrom(TopicPartition partition, long offset) {
        return !read(partition, offset, 1).isEmpty();
    }

    /**
     * Returns the committed records of topics. Those of one partition are in offset order, and the partitions are
     * merged by timestamp.
     */
    public List<StoredRecord> readAll(List<String> topics) {
        record Timed(long time, StoredRecord record) {}
        List<Timed> all = new ArrayList<>();
        for (String topic : topics) {
            for (TopicPartition partition : partitions(topic)) {
                long latest = Long.MIN_VALUE;
                for (StoredRecord record : read(partition, 0, Integer.MAX_VALUE)) {
                    latest = Math.max(latest, record.message().timestamp());
                    all.add(new Timed(latest, record));
                }
            }
        }
        return all.stream()
                .sorted(Comparator.comparingLong(Timed::time))
                .map(Timed::record)
                .toList();
    }

    /** Reads from an offset up to the last stable offset, or until it has enough records. */
    private List<StoredRecord> read(TopicPartition partition, long from, int enough) {
        long end = stableOffset(partition);
        List<StoredRecord> records = new ArrayList<>();
        consumer.assign(List.of(partition));
        consumer.seek(partition, from);
        long position = from;
        for (int idlePolls = 0; position < end && records.size() < enough; idlePolls++) {
            if (idlePolls == MAX_IDLE_POLLS) {
                throw new TimeoutException(partition + " could be read only up to offset " + position + " of " + end);
            }
            consumer.poll(POLL_TIMEOUT).forEach(record -> records.add(new StoredRecord(record)));
            if (consumer.position(partition) > position) {
                position = consumer.position(partition);
                idlePolls = 0;
            }
        }
        return records;
    }

    /** Writes records in their order, and waits for the acknowledgements. */
    public void write(List<ProducerRecord<byte[], byte[]>> messages) {
        try (var producer = new KafkaProducer<>(connection, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<?>> sends = new ArrayList<>();
            messages.forEach(message -> sends.add(producer.send(message)));
            sends.forEach(ApplicationTopics::await);
        }
    }

    private static <T> T await(Future<T> response) {
        try {
            return response.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw new KafkaException(cause.getMessage(), cause);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        consumer.close();
    }
}
