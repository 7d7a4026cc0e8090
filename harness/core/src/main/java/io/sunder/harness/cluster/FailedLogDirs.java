package io.sunder.harness.cluster;

import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.DirectoryTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The log directories of one broker that a fault has made inaccessible. Such a directory is renamed, and a regular file
 * takes its place. Every access by path then fails, also for root, and the broker cannot create the directory again.
 */
public final class FailedLogDirs {
    private static final String SUFFIX = ".failed";
    private static final String TIMEOUT_PROPERTY = "log.dir.failure.timeout.ms";
    private static final String DEFAULT_TIMEOUT_MS = "30000";

    private final LogDirs all;
    private final String timeoutMs;

    /** The earliest time at which each failure allows the broker to shut down. */
    private final Map<String, Deadline> failures = new ConcurrentHashMap<>();

    FailedLogDirs(Map<String, String> nodeProperties) {
        this.all = LogDirs.of(nodeProperties);
        this.timeoutMs = nodeProperties.getOrDefault(TIMEOUT_PROPERTY, DEFAULT_TIMEOUT_MS);
    }

    /** Records a failure that is about to be injected, or throws {@link ClusterException} if it is not possible. */
    void add(String name) {
        if (failures.containsKey(name)) {
            throw new ClusterException("the log directory " + name + " has already failed");
        }
        if (failures.size() + 1 >= all.names().size()) {
            throw new ClusterException(name + " is the last log directory that works");
        }
        failures.put(name, Deadline.after(Duration.ofMillis(Long.parseLong(timeoutMs.strip()))));
    }

    void remove(String name) {
        failures.remove(name);
    }

    /** Returns whether a directory has been inaccessible for {@code log.dir.failure.timeout.ms}. */
    boolean haveTimedOut() {
        return failures.values().stream().anyMatch(Deadline::passed);
    }

    /** Makes a log directory inaccessible. The broker may be running. */
    public static Path block(Path data, String name) throws IOException {
        Files.move(data.resolve(name), data.resolve(name + SUFFIX));
        return Files.createFile(data.resolve(name));
    }

    /** Returns the command that has the effect of {@link #block}. */
    public static List<String> blockCommand(String data, String name) {
        return List.of("/bin/sh", "-c", "mv \"$0\" \"$0" + SUFFIX + "\" && : >\"$0\"", data + "/" + name);
    }

    /** Undoes {@link #block}, or as much of it as was done. Returns whether the directory was inaccessible. */
    static boolean unblock(Path data, String name, boolean empty) throws IOException {
        Path hidden = data.resolve(name + SUFFIX);
        if (!Files.isDirectory(hidden)) {
            return false;
        }
        DirectoryTree.delete(data.resolve(name));
        if (empty) {
            DirectoryTree.delete(hidden);
        } else {
            Files.move(hidden, data.resolve(name));
        }
        return true;
    }
}
