package io.sunder.workloads.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** A mock consumer with predefined logs, end offsets and errors. Each poll returns entire logs. */
public final class ScriptedConsumer extends MockConsumer<byte[], byte[]> {

    private final Map<TopicPartition, Map<Long, Long>> logs = new HashMap<>();
    private final Deque<Map<TopicPartition, Long>> endOffsets = new ArrayDeque<>();
    private final Deque<KafkaException> endOffsetErrors = new ArrayDeque<>();
    private final WorkloadRecords records;

    public ScriptedConsumer(WorkloadRecords records) {
        super("none");
        this.records = records;
    }

    /** The partition holds {@code values} at offsets 0, 1, 2... */
    public ScriptedConsumer holding(TopicPartition partition, long... values) {
        Map<Long, Long> log = logs.computeIfAbsent(partition, p -> new TreeMap<>());
        for (long value : values) {
            log.put((long) log.size(), value);
        }
        return this;
    }

    /** Queues the result of an end-offset request. The last result is repeated. */
    public ScriptedConsumer ending(Map<TopicPartition, Long> answer) {
        endOffsets.add(answer);
        return this;
    }

    /** Makes the next end-offset request throw. */
    public ScriptedConsumer endOffsetsThrow(KafkaException error) {
        endOffsetErrors.add(error);
        return this;
    }

    @Override
    public synchronized void assign(Collection<TopicPartition> partitions) {
        super.assign(partitions);
        Map<TopicPartition, Long> beginnings = new HashMap<>();
        partitions.forEach(partition -> beginnings.put(partition, 0L));
        updateBeginningOffsets(beginnings);
        logs.forEach((partition, log) -> log.forEach((offset, value) -> addRecord(new ConsumerRecord<>(
                partition.topic(), partition.partition(), offset, new byte[0], records.encode(value)))));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        if (!endOffsetErrors.isEmpty()) {
            throw endOffsetErrors.remove();
        }
        return endOffsets.size() > 1 ? endOffsets.remove() : endOffsets.element();
    }

    public static TopicPartition orders(int partition) {
        return new TopicPartition("orders", partition);
    }

    public static Map<TopicPartition, Long> ends(long... offsets) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (int p = 0; p < offsets.length; p++) {
            ends.put(orders(p), offsets[p]);
        }
        return ends;
    }

    /** Returns a mapping for partitions of {@code orders}, with 16-byte records without keys. */
    public static WorkloadRecords records(int partitions) {
        return new WorkloadRecords(partitions("orders", partitions), 0, 16);
    }

    public static List<TopicPartition> partitions(String topic, int count) {
        return IntStream.range(0, count)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
    }
}
