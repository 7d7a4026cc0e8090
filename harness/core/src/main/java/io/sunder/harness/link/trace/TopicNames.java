package io.sunder.harness.link.trace;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;

/** Names the partitions in messages, whose newer versions identify a topic only by its id. Thread-safe. */
final class TopicNames {
    private final Map<Uuid, String> names =
            new ConcurrentHashMap<>(Map.of(Uuid.METADATA_TOPIC_ID, "__cluster_metadata"));

    void add(Uuid id, String name) {
        names.putIfAbsent(id, name);
    }

    /** Names a deleted topic by its id from now on, so that a late message is not taken for one of its successor. */
    void remove(String name) {
        names.replaceAll((id, known) -> known.equals(name) ? id.toString() : known);
    }

    /** Returns a name such as {@code orders-0}. The message has either the topic's name or its id. */
    String of(String topic, Uuid id, int partition) {
        return of(topic.isEmpty() ? of(id) : topic, partition);
    }

    /** Returns the name of a topic, or its id if the name is unknown. */
    String of(Uuid id) {
        String known = names.get(id);
        return known == null ? id.toString() : known;
    }

    static String of(String topic, int partition) {
        return topic + "-" + partition;
    }
}
