package io.sunder.harness.metadata;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The partition states that result from a prefix of the metadata log, and the changes that led to them. */
public final class PartitionImage {
    /** A new state of a partition. */
    public record Change(TopicPartition partition, PartitionState state) {}

    private final Map<Uuid, String> topics = new HashMap<>();
    private final Map<TopicPartition, PartitionState> states = new LinkedHashMap<>();
    private final List<Change> changes = new ArrayList<>();

    PartitionImage() {}

    void addTopic(Uuid id, String name) {
        topics.put(id, name);
    }

    /** Returns the name of a topic, or throws {@link IllegalStateException} if the log has not created it. */
    String topic(Uuid id) {
        String name = topics.get(id);
        if (name == null) {
            throw new IllegalStateException("the metadata log refers to the unknown topic " + id);
        }
        return name;
    }

    void removeTopic(String name) {
        topics.values().remove(name);
        states.keySet().removeIf(partition -> partition.topic().equals(name));
    }

    /** Returns the state of a partition, or throws {@link IllegalStateException} if the log has not created it. */
    PartitionState state(TopicPartition partition) {
        PartitionState state = states.get(partition);
        if (state == null) {
            throw new IllegalStateException("the metadata log changes the unknown partition " + partition);
        }
        return state;
    }

    void put(TopicPartition partition, PartitionState state) {
        if (!state.equals(states.put(partition, state))) {
            changes.add(new Change(partition, state));
        }
    }

    /** Returns a copy of the current states, in order of creation. */
    Map<TopicPartition, PartitionState> states() {
        return Collections.unmodifiableMap(new LinkedHashMap<>(states));
    }

    /** Returns the changes since the previous call, in log order. */
    List<Change> drainChanges() {
        List<Change> drained = List.copyOf(changes);
        changes.clear();
        return drained;
    }
}
