package io.sunder.harness.runtime.process;

import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.files.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.function.IORunnable;

/**
 * A file that lists a cluster's processes, so that a later run can kill those that outlive their harness. Normally only
 * a paused node does.
 *
 * <p>The file has one line for the harness and one for every node process, in the form {@code harness|NODE PID START}.
 * It is append-only. A torn last line is skipped: its node exits because the same crash closed its pipe.
 */
record ProcessRecord(Path file) {
    private static final String SUFFIX = ".run";
    private static final String HARNESS = "harness";
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private record RecordedProcess(String name, ProcessIdentity process) {
        String line() {
            return name + " " + process.pid() + " " + process.start() + "\n";
        }

        static Optional<RecordedProcess> parse(String line) {
            String[] fields = line.split(" ", -1);
            if (fields.length != 3 || !fields[1].matches("[0-9]{1,18}")) {
                return Optional.empty();
            }
            return Optional.of(
                    new RecordedProcess(fields[0], new ProcessIdentity(Long.parseLong(fields[1]), fields[2])));
        }
    }

    static Path directoryIn(Path cacheDirectory) {
        return cacheDirectory.resolve("runs");
    }

    /** Atomically creates a record that names this JVM as the harness. */
    static ProcessRecord create(Path cacheDirectory, int clusterNumber) {
        ProcessIdentity self = ProcessIdentity.ofThisProcess();
        Path directory = directoryIn(cacheDirectory);
        ProcessRecord record = new ProcessRecord(directory.resolve(self.pid() + "-" + clusterNumber + SUFFIX));
        record.write(() -> {
            Files.createDirectories(directory);
            AtomicFile.write(record.file, new RecordedProcess(HARNESS, self).line());
        });
        return record;
    }

    void add(String node, ProcessIdentity process) {
        write(() -> Files.writeString(file, new RecordedProcess(node, process).line(), StandardOpenOption.APPEND));
    }

    void delete() {
        write(() -> Files.deleteIfExists(file));
    }

    /**
     * Kills the nodes of all dead harnesses. A process is killed only if both its pid and its start time match.
     *
     * @return a message for each killed process
     * @throws ClusterException if a process does not exit
     */
    static List<String> killOrphans(Path cacheDirectory) {
        List<String> messages = new ArrayList<>();
        Path directory = directoryIn(cacheDirectory);
        if (!Files.isDirectory(directory)) {
            return messages;
        }
        try (var files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
            for (Path file : files) {
                ProcessRecord run = new ProcessRecord(file);
                if (!run.isHarnessAlive()) {
                    messages.addAll(run.killNodes());
                    run.delete();
                }
            }
            return messages;
        } catch (IOException e) {
            throw new ClusterException("the records of earlier runs in " + cacheDirectory + " cannot be read: " + e, e);
        }
    }

    /** A record that does not start with a harness line counts as abandoned. */
    private boolean isHarnessAlive() {
        return entries().stream()
                .findFirst()
                .filter(first -> first.name().equals(HARNESS) && first.process().isAlive())
                .isPresent();
    }

    private List<String> killNodes() {
        List<String> messages = new ArrayList<>();
        for (RecordedProcess node : entries()) {
            if (!node.name().equals(HARNESS) && node.process().isAlive()) {
                kill(node.name(), node.process());
                messages.add("killed " + node.name() + " (pid " + node.process().pid()
                        + "), left behind by a harness that has exited");
            }
        }
        return messages;
    }

    private static void kill(String node, ProcessIdentity process) {
        ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroyForcibly);
        if (!Deadline.after(KILL_TIMEOUT).await(() -> !process.isAlive(), Duration.ofMillis(10), "killing " + node)) {
            throw new ClusterException(node + " (pid " + process.pid()
                    + "), left behind by an earlier run, did not exit after SIGKILL; kill it manually");
        }
    }

    private List<RecordedProcess> entries() {
        try {
            return StateFile.text(file)
                    .orElse("")
                    .lines()
                    .flatMap(line -> RecordedProcess.parse(line).stream())
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private void write(IORunnable change) {
        try {
            change.run();
        } catch (IOException e) {
            throw ClusterException.ofIo(
                    "the record of running nodes " + file + " cannot be written",
                    e,
                    "free disk space or make it writable");
        }
    }
}
