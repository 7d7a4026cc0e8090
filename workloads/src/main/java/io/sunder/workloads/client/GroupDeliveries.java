package io.sunder.workloads.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** What the members of a workload's group have been handed so far. Thread-safe. */
public final class GroupDeliveries {
    private final AtomicLong count = new AtomicLong();

    /** By key that the group reads, the highest offset. */
    private final Map<String, Long> highest = new ConcurrentHashMap<>();

    void subscribed(List<String> keys) {
        keys.forEach(key -> highest.putIfAbsent(key, -1L));
    }

    void delivered(String key, long offset) {
        highest.merge(key, offset, Math::max);
        count.incrementAndGet();
    }

    /** How many records, those that came again included. */
    public long count() {
        return count.get();
    }

    /** Whether the group has not come to one of these offsets, by key. False if there is no group. */
    public boolean isBehind(Map<String, Long> offsets) {
        return highest.entrySet().stream().anyMatch(key -> key.getValue() < offsets.getOrDefault(key.getKey(), -1L));
    }
}
