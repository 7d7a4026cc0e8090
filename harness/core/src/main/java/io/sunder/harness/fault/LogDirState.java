package io.sunder.harness.fault;

import java.util.List;

/**
 * A log directory, as its broker describes it.
 *
 * @param path the absolute path on the broker
 * @param replicas the sorted partitions whose current replica is in the directory; empty if it is offline
 * @param futureReplicas the sorted partitions that are being moved to the directory
 */
public record LogDirState(String path, boolean online, List<String> replicas, List<String> futureReplicas) {
    public LogDirState {
        replicas = List.copyOf(replicas);
        futureReplicas = List.copyOf(futureReplicas);
    }

    /** Returns the name that the directory has in scenarios. */
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
