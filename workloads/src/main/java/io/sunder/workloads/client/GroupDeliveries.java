package io.sunder.workloads.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Tracks the records delivered to the members of the workload's group. Thread-safe. */
public final class GroupDeliveries {
    private final AtomicLong count = new AtomicLong();

    /** The highest delivered offset of each subscribed partition. */
    private final Map<String, Long> highest = new ConcurrentHashMap<>();

    void subscribed(List<String> partitions) {
        partitions.forEach(partition -> highest.putIfAbsent(partition, -1L));
    }

    void delivered(String partition, long offset) {
        highest.merge(partition, offset, Math::max);
        count.incrementAndGet();
    }

    /** Returns the number of delivered records, including redeliveries. */
    public long count() {
        return count.get();
    }

    /** Returns whether the group is behind the given offset in any partition, or false if there is no group. */
    public boolean isBehind(Map<String, Long> offsets) {
        return highest.entrySet().stream()
                .anyMatch(partition -> partition.getValue() < offsets.getOrDefault(partition.getKey(), -1L));
    }
}
