package io.sunder.workloads.client;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * How the keys and values of a history are records in a cluster. A key of a history, {@code topic-partition}, stands for that
 * partition; keys are numbered from 0. Records may have keys of their own, {@code user-1} and so on: each goes to one partition of
 * a topic, as the producer's partitioner would have it.
 *
 * <p>The eight bytes of a value, big-endian, are repeated until the record is full, so that bytes which were mixed up, torn or
 * flipped on their way don't pass for a value that was sent.
 */
public final class WorkloadRecords {
    private record Key(TopicPartition partition, String name, List<String> recordKeys) {}

    private final List<Key> keys;
    private final Map<TopicPartition, String> names = new HashMap<>();
    private final int recordSize;
    private final Map<String, Long> firstOffsets;

    /**
     * Records of some partitions.
     *
     * @param partitions all partitions of each topic, those of one topic in their order
     * @param recordKeys how many keys there are for records; 0: these have none
     * @param recordSize bytes of a record's value, at least 8
     */
    public WorkloadRecords(List<TopicPartition> partitions, int recordKeys, int recordSize) {
        this(
                partitions.stream()
                        .map(partition ->
                                new Key(partition, partition.toString(), recordKeys(partition, partitions, recordKeys)))
                        .toList(),
                recordSize,
                Map.of());
    }

    private WorkloadRecords(List<Key> keys, int recordSize, Map<String, Long> firstOffsets) {
        this.firstOffsets = firstOffsets;
        this.keys = keys;
        this.recordSize = recordSize;
        keys.forEach(key -> names.put(key.partition(), key.name()));
    }

    /** Those of one partition. There may be fewer keys than partitions, which then share them. */
    private static List<String> recordKeys(TopicPartition partition, List<TopicPartition> all, int different) {
        long partitions = all.stream()
                .filter(other -> other.topic().equals(partition.topic()))
                .count();
        return IntStream.range(0, different)
                .filter(n -> n % partitions == partition.partition() % different)
                .mapToObj(n -> "user-" + (n + 1))
                .toList();
    }

    /** Those of the first topic only. */
    public WorkloadRecords ofFirstTopic() {
        String first = topics().get(0);
        return only(key -> key.partition().topic().equals(first));
    }

    /** Those of the keys that are not gone, which are numbered anew. */
    public WorkloadRecords without(Set<String> gone) {
        return only(key -> !gone.contains(key.name()));
    }

    private WorkloadRecords only(Predicate<Key> kept) {
        return new WorkloadRecords(keys.stream().filter(kept).toList(), recordSize, firstOffsets);
    }

    /** The same in partitions that had records before the run, up to these offsets by key. Those are kept out of the history. */
    public WorkloadRecords from(Map<String, Long> offsets) {
        return new WorkloadRecords(keys, recordSize, offsets);
    }

    /** Where the run's own records begin. */
    public long firstOffset(TopicPartition partition) {
        return firstOffsets.getOrDefault(name(partition), 0L);
    }

    /** Number of keys. */
    public int count() {
        return keys.size();
    }

    /** The names of the keys. */
    public List<String> names() {
        return keys.stream().map(Key::name).toList();
    }

    /** The partitions that the keys stand for. */
    public List<TopicPartition> partitions() {
        return keys.stream().map(Key::partition).toList();
    }

    /** The topics, each once, in the order of their keys. */
    public List<String> topics() {
        return keys.stream().map(key -> key.partition().topic()).distinct().toList();
    }

    /** The name of a key. */
    public String name(int key) {
        return keys.get(key).name();
    }

    /** The partition that a key stands for. */
    public TopicPartition partition(int key) {
        return keys.get(key).partition();
    }

    /** The name of the key that stands for a partition of the workload. */
    public String name(TopicPartition partition) {
        String name = names.get(partition);
        if (name == null) {
            throw new IllegalArgumentException(partition + " is no partition of this workload: " + names());
        }
        return name;
    }

    /** The record's own key for a value that is sent to a key, or null where records have none. */
    @Nullable
    String recordKey(int key, long value) {
        List<String> own = keys.get(key).recordKeys();
        return own.isEmpty() ? null : own.get((int) (value % own.size()));
    }

    /** The record of a value, which must not be negative, on its way to a key's partition. */
    ProducerRecord<byte[], byte[]> message(int key, long value) {
        String recordKey = recordKey(key, value);
        TopicPartition to = partition(key);
        return new ProducerRecord<>(
                to.topic(),
                to.partition(),
                recordKey == null ? null : recordKey.getBytes(StandardCharsets.UTF_8),
                encode(value));
    }

    /** The bytes of a value. */
    public byte[] encode(long value) {
        byte[] bytes = new byte[recordSize];
        ByteBuffer.wrap(bytes).putLong(value);
        for (int filled = Long.BYTES; filled < recordSize; filled *= 2) {
            System.arraycopy(bytes, 0, bytes, filled, Math.min(filled, recordSize - filled));
        }
        return bytes;
    }

    /**
     * The value of a record. Bytes that no value has (among them a missing record value) give a negative number, derived
     * from them: nobody ever sends one, so that a checker reports them as a phantom.
     */
    public long decode(byte @Nullable [] bytes) {
        if (bytes != null && bytes.length == recordSize && repeats(bytes)) {
            long value = ByteBuffer.wrap(bytes).getLong();
            if (value >= 0) {
                return value;
            }
        }
        CRC32 crc = new CRC32();
        crc.update(bytes == null ? new byte[0] : bytes);
        return -1 - crc.getValue();
    }

    private static boolean repeats(byte[] bytes) {
        return Arrays.equals(bytes, 0, bytes.length - Long.BYTES, bytes, Long.BYTES, bytes.length);
    }
}
