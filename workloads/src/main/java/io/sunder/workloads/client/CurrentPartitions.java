package io.sunder.workloads.client;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks which of a run's partitions exist, because a fault may add some while the clients are running. Thread-safe. */
public final class CurrentPartitions {
    private final Set<String> absent = ConcurrentHashMap.newKeySet();

    /** Creates the state before the first fault. {@code notYetAdded} has names such as {@code orders-3}. */
    public CurrentPartitions(Collection<String> notYetAdded) {
        absent.addAll(notYetAdded);
    }

    /** Returns whether one of the run's partitions exists. */
    public boolean exists(String partition) {
        return absent.isEmpty() || !absent.contains(partition);
    }

    /** Records that the controller has created the partitions. */
    public void added(Collection<String> partitions) {
        absent.removeAll(partitions);
    }
}
