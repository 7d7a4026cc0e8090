package io.sunder.workloads.client;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.write.RecordKey;
import io.sunder.workloads.time.Clock;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Maps the partitions and values of a history to Kafka records. Partitions are named {@code topic-partition}, with the
 * incarnation of a recreated topic, and indexed from 0. Records may have keys such as {@code user-1}; as with the
 * producer's partitioner, each key goes to one partition of a topic.
 *
 * <p>{@link Payloads} encodes the values. A tombstone has no payload, so a header carries its value.
 */
public final class WorkloadRecords {
    /**
     * The maximum size of a record in the log, excluding its value: 61 bytes for a batch of its own, 21 for the
     * record's fields, 12 for its key, and 64 for the framing of a compression codec. A transaction marker is smaller.
     */
    public static final int MAX_OVERHEAD_BYTES = 158;

    /** The header in which the input of an application has its value, as decimal text. */
    public static final String NUMBER_HEADER = "sunder-input";

    /** The header with a tombstone's value. Its name is short, so that it stays within {@link #MAX_OVERHEAD_BYTES}. */
    private static final String VALUE_HEADER = "v";

    private record PartitionEntry(TopicPartition partition, String name, List<String> recordKeys) {}

    private final List<PartitionEntry> entries;
    private final Map<TopicPartition, String> names = new HashMap<>();
    private final Payloads payloads;
    private final Map<String, Long> firstOffsets;
    private final int tombstonePercent;
    private final CurrentPartitions current;
    private final Optional<InputStamp> shared;

    /**
     * Creates the mapping for a list of partitions.
     *
     * @param partitions all partitions of each topic, in order
     * @param recordKeys the number of distinct record keys, or 0 for records without a key
     * @param recordSize the size of a record's value in bytes, at least 8
     */
    public WorkloadRecords(List<TopicPartition> partitions, int recordKeys, int recordSize) {
        this(partitions, topic -> recordKeys, Payloads.ofSize(recordSize));
    }

    /** Creates the mapping for topics that differ in their number of distinct record keys. */
    public WorkloadRecords(List<TopicPartition> partitions, ToIntFunction<String> recordKeys, Payloads payloads) {
        this(
                entries(partitions, recordKeys),
                payloads,
                Map.of(),
                0,
                new CurrentPartitions(List.of()),
                Optional.empty());
    }

    private WorkloadRecords(
            List<PartitionEntry> entries,
            Payloads payloads,
            Map<String, Long> firstOffsets,
            int tombstonePercent,
            CurrentPartitions current,
            Optional<InputStamp> shared) {
        this.shared = shared;
        this.tombstonePercent = tombstonePercent;
        this.current = current;
        this.firstOffsets = firstOffsets;
        this.entries = entries;
        this.payloads = payloads;
        entries.forEach(entry -> names.put(entry.partition(), entry.name()));
    }

    private static List<PartitionEntry> entries(List<TopicPartition> all, ToIntFunction<String> distinctKeys) {
        Map<String, Long> counts =
                all.stream().collect(Collectors.groupingBy(TopicPartition::topic, Collectors.counting()));
        return all.stream()
                .map(partition -> new PartitionEntry(
                        partition,
                        partition.toString(),
                        recordKeys(
                                partition.partition(),
                                counts.getOrDefault(partition.topic(), 1L),
                                distinctKeys.applyAsInt(partition.topic()))))
                .toList();
    }

    /** Returns the record keys of one partition. If there are fewer keys than partitions, partitions share keys. */
    private static List<String> recordKeys(int partition, long partitions, int distinctKeys) {
        return LongStream.iterate(partition % Math.max(1, distinctKeys), n -> n < distinctKeys, n -> n + partitions)
                .mapToObj(n -> "user-" + (n + 1))
                .toList();
    }

    /** Returns the mapping for the first topic only. */
    public WorkloadRecords ofFirstTopic() {
        String first = topics().get(0);
        return only(entry -> entry.partition().topic().equals(first));
    }

    /** Returns the mapping without the given partitions. The remaining ones are reindexed. */
    public WorkloadRecords without(Set<String> excluded) {
        return only(entry -> !excluded.contains(entry.name()));
    }

    private WorkloadRecords only(Predicate<PartitionEntry> kept) {
        return new WorkloadRecords(
                entries.stream().filter(kept).toList(), payloads, firstOffsets, tombstonePercent, current, shared);
    }

    /** Returns a mapping that omits the records below the offsets from the history, because they predate the run. */
    public WorkloadRecords from(Map<String, Long> offsets) {
        return new WorkloadRecords(entries, payloads, offsets, tombstonePercent, current, shared);
    }

    /** Returns a mapping in which a percentage of the records with a key are tombstones. */
    public WorkloadRecords withTombstones(int percent) {
        return new WorkloadRecords(entries, payloads, firstOffsets, percent, current, shared);
    }

    /** Returns a mapping for topics that an application may also write to. Only stamped records are Sunder's. */
    public WorkloadRecords shared(Optional<InputStamp> withApplication) {
        return new WorkloadRecords(entries, payloads, firstOffsets, tombstonePercent, current, withApplication);
    }

    /** Returns whether the history omits a record, because an application has written it. */
    public boolean isForeign(String partition, long offset, boolean stamped, long value) {
        return shared.filter(input -> !stamped || input.isCopy(partition, offset, value))
                .isPresent();
    }

    /** Returns whether the records of the partition with an index have keys. */
    public boolean hasKeys(int index) {
        return !entries.get(index).recordKeys().isEmpty();
    }

    /** Returns a mapping in which only some of the partitions may exist at first. */
    public WorkloadRecords following(CurrentPartitions partitions) {
        return new WorkloadRecords(entries, payloads, firstOffsets, tombstonePercent, partitions, shared);
    }

    /** Returns the mapping for the partitions that exist now. They are reindexed. */
    public WorkloadRecords existing() {
        return only(entry -> current.exists(entry.name()));
    }

    /** Returns whether the partition with an index exists now. */
    public boolean exists(int index) {
        return current.exists(entries.get(index).name());
    }

    /** Returns the number of partitions that exist now. */
    public int existingCount() {
        if (current.allExist()) {
            return count();
        }
        int count = 0;
        for (int index = 0; index < count(); index++) {
            count += exists(index) ? 1 : 0;
        }
        return count;
    }

    /** Draws the index of an existing partition, from {@code firstIndex} on. The first of each topic always exists. */
    public int drawExisting(RandomGenerator random, int firstIndex) {
        while (true) {
            int index = firstIndex + random.nextInt(count() - firstIndex);
            if (exists(index)) {
                return index;
            }
        }
    }

    /** Returns the offset at which the run's own records start. */
    public long firstOffset(TopicPartition partition) {
        return firstOffsets.getOrDefault(name(partition), 0L);
    }

    /** Returns the number of partitions. */
    public int count() {
        return entries.size();
    }

    public PollRate pollRate() {
        return PollRate.ofPartitions(count());
    }

    /** Returns the partition names in index order. */
    public List<String> names() {
        return entries.stream()
                .map(PartitionEntry::name)
                .map(current::historyName)
                .toList();
    }

    /** Returns the partitions in index order. */
    public List<TopicPartition> partitions() {
        return entries.stream().map(PartitionEntry::partition).toList();
    }

    /** Returns the distinct topics in the order of their partitions. */
    public List<String> topics() {
        return entries.stream()
                .map(entry -> entry.partition().topic())
                .distinct()
                .toList();
    }

    /** Returns the names of the {@link #topics} in the history. */
    List<String> topicNames() {
        return names().stream().map(PartitionName::topicOf).distinct().toList();
    }

    /** Returns the name of the partition with an index. */
    public String name(int index) {
        return current.historyName(entries.get(index).name());
    }

    /** Returns the partition with an index. */
    public TopicPartition partition(int index) {
        return entries.get(index).partition();
    }

    /** Returns whether a partition belongs to the workload. */
    public boolean has(TopicPartition partition) {
        return names.containsKey(partition);
    }

    /** Returns the name of a partition of the workload. */
    public String name(TopicPartition partition) {
        String name = names.get(partition);
        if (name == null) {
            throw new IllegalArgumentException(partition + " is not a partition of this workload: " + names());
        }
        return current.historyName(name);
    }

    /** Returns the record key for a value sent to a partition, or null if records have no keys. */
    @Nullable
    RecordKey recordKey(int index, long value) {
        List<String> keys = entries.get(index).recordKeys();
        // Fibonacci hashing keeps the choice of tombstones independent of the choice of keys.
        boolean tombstone = ((value * 0x9E3779B97F4A7C15L) >>> 32) % 100 < tombstonePercent;
        // If keys took turns, every round would overwrite all evidence of a wrong compaction.
        return keys.isEmpty() ? null : new RecordKey(keys.get(Clock.hash(value, keys.size())), tombstone);
    }

    /** Returns the producer record for a non-negative value. */
    public ProducerRecord<byte[], byte[]> message(int index, long value) {
        RecordKey recordKey = recordKey(index, value);
        boolean tombstone = recordKey != null && recordKey.tombstone();
        TopicPartition to = partition(index);
        return new ProducerRecord<>(
                to.topic(),
                to.partition(),
                recordKey == null ? null : recordKey.name().getBytes(StandardCharsets.UTF_8),
                tombstone ? null : encode(value),
                tombstone ? List.of(new RecordHeader(VALUE_HEADER, encode(value))) : List.of());
    }

    /** Returns the payload for a value. */
    public byte[] encode(long value) {
        return payloads.encode(value);
    }

    /**
     * Returns the bytes to {@link #decode} if they are in a header, as for a tombstone and for the input of an
     * application. Returns null for other records.
     */
    public static byte @Nullable [] headerPayload(Header[] headers, boolean hasValue) {
        Header last = headers.length == 0 ? null : headers[headers.length - 1];
        if (last == null || last.value() == null) {
            return null;
        }
        if (last.key().equals(NUMBER_HEADER)) {
            String number = new String(last.value(), StandardCharsets.UTF_8);
            return number.matches("[0-9]{1,18}")
                    ? ByteBuffer.allocate(Long.BYTES)
                            .putLong(Long.parseLong(number))
                            .array()
                    : null;
        }
        return !hasValue && headers.length == 1 && last.key().equals(VALUE_HEADER) ? last.value() : null;
    }

    /** Returns the value of a payload; see {@link Payloads#decode}. */
    public long decode(byte @Nullable [] bytes) {
        return payloads.decode(bytes);
    }
}
