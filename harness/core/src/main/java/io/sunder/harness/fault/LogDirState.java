package io.sunder.harness.fault;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A log directory, as its broker describes it.
 *
 * @param path the absolute path on the broker
 * @param replicas the sorted partitions whose current replica is in the directory; empty if it is offline
 * @param futureReplicas the sorted partitions that are being moved to the directory, each with the bytes copied so far
 */
public record LogDirState(String path, boolean online, List<String> replicas, Map<String, Long> futureReplicas) {
    public LogDirState {
        replicas = List.copyOf(replicas);
        futureReplicas = Collections.unmodifiableMap(new TreeMap<>(futureReplicas));
    }

    /** Returns the name that the directory has in scenarios. */
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
