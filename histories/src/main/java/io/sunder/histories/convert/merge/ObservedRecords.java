package io.sunder.histories.convert.merge;

import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import it.unimi.dsi.fastutil.objects.Object2LongOpenHashMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The records that consumers read and that dumps contain, indexed by partition and value. */
final class ObservedRecords {
    private static final long ABSENT = Long.MIN_VALUE;

    private final Map<String, FirstOffsets> byPartition = new HashMap<>();
    private final ValueSets repeated = new ValueSets();
    private final Map<String, Map<Long, String>> recordKeys = new HashMap<>();

    /** The offset at which each value was first observed. Numbers are primitives, so that millions fit in memory. */
    private static final class FirstOffsets {
        private final Long2LongOpenHashMap numbers = new Long2LongOpenHashMap();
        private final Object2LongOpenHashMap<String> strings = new Object2LongOpenHashMap<>();

        FirstOffsets() {
            numbers.defaultReturnValue(ABSENT);
            strings.defaultReturnValue(ABSENT);
        }

        long get(String value) {
            long number = ValueSets.number(value);
            return number == ValueSets.NOT_A_NUMBER ? strings.getLong(value) : numbers.get(number);
        }

        void put(String value, long offset) {
            long number = ValueSets.number(value);
            if (number == ValueSets.NOT_A_NUMBER) {
                strings.put(value, offset);
            } else {
                numbers.put(number, offset);
            }
        }
    }

    /** Adds a record, whose offset may be unknown. Returns whether its value is new in the partition. */
    boolean add(String partition, long offset, String value) {
        FirstOffsets offsets = byPartition.computeIfAbsent(partition, name -> new FirstOffsets());
        long firstOffset = offsets.get(value);
        if (firstOffset < 0) {
            offsets.put(value, offset);
        } else if (offset != ImportListener.NO_OFFSET && offset != firstOffset) {
            repeated.add(partition, value);
        }
        return firstOffset == ABSENT;
    }

    void addRecordKey(String partition, long offset, String recordKey) {
        recordKeys.computeIfAbsent(partition, name -> new HashMap<>()).putIfAbsent(offset, recordKey);
    }

    boolean isEmpty() {
        return byPartition.isEmpty();
    }

    /** Returns the partitions in which a value was observed, in order of their names. */
    List<String> partitionsWith(String value) {
        List<String> partitions = new ArrayList<>(1);
        byPartition.forEach((partition, offsets) -> {
            if (offsets.get(value) != ABSENT) {
                partitions.add(partition);
            }
        });
        Collections.sort(partitions);
        return partitions;
    }

    /** Returns whether a value was observed at several offsets of a partition. */
    boolean isRepeated(String partition, String value) {
        return repeated.contains(partition, value);
    }

    /** Returns the key of the record at an offset, or an empty string if it is unknown. */
    String recordKey(String partition, long offset) {
        return recordKeys.getOrDefault(partition, Map.of()).getOrDefault(offset, "");
    }

    /** Returns the key of the first record with a value, or an empty string if it is unknown. */
    String recordKey(String partition, String value) {
        return recordKeys.containsKey(partition) && byPartition.containsKey(partition)
                ? recordKey(partition, byPartition.get(partition).get(value))
                : "";
    }
}
