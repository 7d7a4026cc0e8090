package io.sunder.workloads.client;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.TopicIncarnations;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks which of a run's partitions exist, and their names in the history. A fault may add partitions while the
 * clients are running, and recreate a topic while they are closed. Thread-safe.
 */
public final class CurrentPartitions {
    private final Set<String> absent = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> incarnations = new ConcurrentHashMap<>();

    /** Creates the state before the first fault. {@code notYetAdded} has names such as {@code orders-3}. */
    public CurrentPartitions(Collection<String> notYetAdded) {
        absent.addAll(notYetAdded);
    }

    /** Returns whether one of the run's partitions exists. */
    public boolean exists(String partition) {
        return absent.isEmpty() || !absent.contains(partition);
    }

    /** Returns whether no partition remains to be added. */
    public boolean allExist() {
        return absent.isEmpty();
    }

    /** Records that the controller has created the partitions. */
    public void added(Collection<String> partitions) {
        absent.removeAll(partitions);
    }

    /** Records that a topic was deleted and created again. No client may be open. */
    public void recreated(String topic) {
        incarnations.put(topic, incarnation(topic) + 1);
    }

    /** Returns the number of a topic's current {@linkplain TopicIncarnations incarnation}. */
    public int incarnation(String topic) {
        return incarnations.getOrDefault(topic, 1);
    }

    /** Returns the current name in the history of a partition such as {@code orders-0}. */
    public String historyName(String partition) {
        return incarnations.isEmpty()
                ? partition
                : TopicIncarnations.partition(partition, incarnation(PartitionName.topicOf(partition)));
    }
}
