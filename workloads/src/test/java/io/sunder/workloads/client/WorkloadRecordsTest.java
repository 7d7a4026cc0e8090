package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkloadRecordsTest {
    private static final List<TopicPartition> TOPICS = Stream.of(
                    ScriptedConsumer.partitions("orders", 2), ScriptedConsumer.partitions("invoices", 3))
            .flatMap(List::stream)
            .toList();

    @Test
    void aRecordsOwnKeyGoesToOnePartitionOfATopic() {
        WorkloadRecords keys = new WorkloadRecords(TOPICS, 5, 16);
        assertEquals(Set.of("user-1", "user-3", "user-5"), recordKeys(keys, 0));
        assertEquals(Set.of("user-2", "user-4"), recordKeys(keys, 1));
        assertEquals(Set.of("user-1", "user-4"), recordKeys(keys, 2));
    }

    @Test
    void eachPartitionHasAKeyEvenWithFewerKeysThanPartitions() {
        WorkloadRecords keys = new WorkloadRecords(TOPICS, 2, 16);
        assertEquals(Set.of("user-2"), recordKeys(keys, 3));
        assertEquals(Set.of("user-1"), recordKeys(keys, 4));
    }

    @Test
    void someKeysAreNotWrittenForTwiceAsManyRecordsAsThereAreKeys() {
        WorkloadRecords keys = new WorkloadRecords(TOPICS.subList(0, 1), 400, 16);
        long written = LongStream.range(0, 800)
                .mapToObj(value -> keys.recordKey(0, value).name())
                .distinct()
                .count();
        assertEquals(346.0, (double) written, 20);
    }

    @Test
    void recordsHaveNoKeysByDefault() {
        assertNull(new WorkloadRecords(TOPICS, 0, 16).recordKey(1, 17));
    }

    @Test
    void partitionsAreReindexedWhenSomeAreRemoved() {
        WorkloadRecords all = new WorkloadRecords(TOPICS, 0, 16);

        assertEquals(List.of("orders-0", "orders-1"), all.ofFirstTopic().names());
        WorkloadRecords left = all.without(Set.of("orders-1", "invoices-0"));
        assertEquals(List.of("orders-0", "invoices-1", "invoices-2"), left.names());
        assertEquals("invoices-1", left.name(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9, 15, 16, 17, 100, 1000, 1 << 20})
    void decodesAnEncodedValueOfAnySize(int size) {
        WorkloadRecords records = ofSize(size);
        for (long value : new long[] {0, 1, 255, 256, 704_939, 1L << 40, Long.MAX_VALUE}) {
            byte[] bytes = records.encode(value);
            assertEquals(size, bytes.length);
            assertEquals(value, records.decode(bytes));
        }
    }

    @Test
    void anySingleFlippedBitDecodesToANegativeValue() {
        WorkloadRecords records = ofSize(20);
        byte[] bytes = records.encode(704_939);
        for (int bit = 0; bit < 8 * bytes.length; bit++) {
            byte[] flipped = bytes.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            assertTrue(records.decode(flipped) < 0, "bit " + bit);
        }
    }

    @Test
    void aTornOrForeignOrMissingRecordDecodesToANegativeValue() {
        WorkloadRecords records = ofSize(20);
        assertTrue(records.decode(Arrays.copyOf(records.encode(5), 19)) < 0);
        assertTrue(records.decode(ofSize(24).encode(5)) < 0);
        assertTrue(records.decode(new byte[0]) < 0);
        assertTrue(records.decode(null) < 0);
    }

    @Test
    void differentForeignRecordsGiveDifferentValues() {
        WorkloadRecords records = ofSize(20);
        assertNotEquals(records.decode(new byte[] {1}), records.decode(new byte[] {2}));
    }

    @Test
    void aTombstoneHasNoPayloadAndCarriesItsValueInAHeader() {
        WorkloadRecords records = new WorkloadRecords(TOPICS, 100, 16).withTombstones(30);
        int tombstones = 0;
        for (long value = 0; value < 1_000; value++) {
            var message = records.message(0, value);
            assertEquals(records.recordKey(0, value).tombstone(), message.value() == null);
            if (message.value() == null) {
                tombstones++;
                assertEquals(
                        value,
                        records.decode(
                                WorkloadRecords.headerPayload(message.headers().toArray(), false)));
            }
        }
        assertEquals(300, tombstones, 50);
    }

    private static WorkloadRecords ofSize(int recordSize) {
        return new WorkloadRecords(TOPICS, 0, recordSize);
    }

    private static Set<String> recordKeys(WorkloadRecords keys, int key) {
        Set<String> all = new TreeSet<>();
        LongStream.range(0, 20)
                .forEach(value -> all.add(keys.recordKey(key, value).name()));
        return all;
    }
}
