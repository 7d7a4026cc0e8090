package io.sunder.broker.log;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InconsistentTopicIdException;
import org.apache.kafka.common.errors.KafkaStorageException;

/**
 * A broker's log directory ({@code log.dirs}) with its logs and checkpoints. It starts no threads: call
 * {@link #housekeep} about once per second. Thread-safe.
 *
 * <p>A single I/O error fails the directory and all its logs; see {@link #failure}.
 */
public final class LogDirectory {
    /** A deleted log whose files are scheduled for removal. */
    private record Deleted(Path directory, long dueMs) {}

    private final Path path;
    private final MetaProperties meta;
    private final FileChannel lock;
    private final LongSupplier clock;
    private final DirectoryFailure failure;
    private final boolean cleanShutdown;
    private final OptionalLong previousBrokerEpoch;
    private final LogCheckpoints checkpoints;
    private final Map<TopicPartition, Long> initialHighWatermarks;
    private final Map<TopicPartition, PartitionLog> logs = new ConcurrentHashMap<>();
    private final Queue<Deleted> deleted = new ConcurrentLinkedQueue<>();

    private LogDirectory(Path path, MetaProperties meta, FileChannel lock, LongSupplier clock) throws IOException {
        this.path = path;
        this.meta = meta;
        this.lock = lock;
        this.clock = clock;
        this.failure = new DirectoryFailure(path);
        this.checkpoints = new LogCheckpoints(path);
        this.cleanShutdown = checkpoints.cleanlyShutDown();
        this.previousBrokerEpoch = checkpoints.previousBrokerEpoch();
        this.initialHighWatermarks = Map.copyOf(checkpoints.read(LogCheckpoints.HIGH_WATERMARKS));
        checkpoints.deleteCleanShutdownMarker();
    }

    /**
     * Opens or creates a directory and loads its logs, recovering them after an unclean shutdown.
     *
     * @param expected the owner; written to a new directory, or else compared (except for the directory id)
     * @param configOf returns the log settings for a topic name
     * @param clock the time in milliseconds since the epoch
     * @throws KafkaStorageException if the directory belongs to another node, is in use or cannot be read
     */
    public static LogDirectory open(
            Path path, MetaProperties expected, Function<String, LogConfig> configOf, LongSupplier clock) {
        try {
            Files.createDirectories(path);
            FileChannel lock = acquireLock(path);
            try {
                LogDirectory directory = new LogDirectory(path, identify(path, expected), lock, clock);
                directory.loadLogs(configOf);
                return directory;
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw new KafkaStorageException("cannot open log directory " + path + ": " + e, e);
        }
    }

    /** Locks the {@code .lock} file to exclude other processes. Closing the channel releases the lock. */
    private static FileChannel acquireLock(Path path) throws IOException {
        FileChannel channel =
                FileChannel.open(path.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (OverlappingFileLockException e) {
            channel.close();
            throw new IOException("the directory is already in use by this process", e);
        }
        channel.close();
        throw new IOException("the directory is in use by another process");
    }

    private static MetaProperties identify(Path path, MetaProperties expected) throws IOException {
        Optional<MetaProperties> found = MetaProperties.read(path);
        if (found.isEmpty()) {
            expected.write(path);
            return expected;
        }
        MetaProperties meta = found.get();
        if (meta.nodeId() != expected.nodeId() || !meta.clusterId().equals(expected.clusterId())) {
            throw new IOException("the directory belongs to node " + meta.nodeId() + " of cluster " + meta.clusterId()
                    + ", not to node " + expected.nodeId() + " of " + expected.clusterId());
        }
        return meta;
    }

    private void loadLogs(Function<String, LogConfig> configOf) throws IOException {
        List<Path> directories;
        try (Stream<Path> files = Files.list(path)) {
            directories = files.filter(Files::isDirectory).sorted().toList();
        }
        long nowMs = clock.getAsLong();
        Map<TopicPartition, Long> starts = checkpoints.read(LogCheckpoints.START_OFFSETS);
        Map<TopicPartition, Long> recovered = checkpoints.read(LogCheckpoints.RECOVERY_POINTS);
        for (Path directory : directories) {
            if (PartitionDirectory.isDeleted(directory)) {
                deleted.add(new Deleted(directory, nowMs));
                continue;
            }
            Optional<TopicPartition> partition = PartitionDirectory.partitionOf(directory);
            Optional<Uuid> topicId = PartitionDirectory.topicIdOf(directory);
            if (partition.isPresent() && topicId.isPresent()) {
                TopicPartition id = partition.get();
                LogLoader loader = new LogLoader(
                        directory,
                        configOf.apply(id.topic()),
                        starts.getOrDefault(id, 0L),
                        recovered.getOrDefault(id, 0L),
                        cleanShutdown,
                        nowMs);
                logs.put(id, log(id, topicId.get(), loader));
            }
        }
        writeCheckpoints();
    }

    private PartitionLog log(TopicPartition id, Uuid topicId, LogLoader loader) {
        return new PartitionLog(id, topicId, loader, clock, failure, this::writeCheckpoints);
    }

    /** The directory's absolute path, and the total and usable space of its disk in bytes. */
    public record Disk(String path, long totalBytes, long usableBytes) {}

    /** Returns the directory's path and disk space. */
    public Disk disk() {
        return new Disk(
                path.toAbsolutePath().toString(),
                path.toFile().getTotalSpace(),
                path.toFile().getUsableSpace());
    }

    /** Returns the cluster id and node id of the directory. */
    public MetaProperties meta() {
        return meta;
    }

    /** Returns whether the previous shutdown was clean. If not, the logs were recovered. */
    public boolean wasCleanShutdown() {
        return cleanShutdown;
    }

    /** Returns the broker epoch saved by the last clean shutdown, for registration (KIP-966); empty after a crash. */
    public OptionalLong previousBrokerEpoch() {
        return previousBrokerEpoch;
    }

    /** Returns the cause of the failure, if the directory has failed. */
    public Optional<String> failure() {
        return failure.reason();
    }

    /** Returns all logs in the directory. */
    public Collection<PartitionLog> logs() {
        return List.copyOf(logs.values());
    }

    /** Returns the log of a partition, if there is one. */
    public Optional<PartitionLog> log(TopicPartition partition) {
        return Optional.ofNullable(logs.get(partition));
    }

    /**
     * Returns the log of a partition, creating it if necessary.
     *
     * @throws InconsistentTopicIdException if the existing log has a different topic id; delete it first
     */
    public synchronized PartitionLog getOrCreate(TopicPartition partition, Uuid topicId, LogConfig config) {
        PartitionLog existing = logs.get(partition);
        if (existing != null) {
            if (!existing.topicId().equals(topicId)) {
                throw new InconsistentTopicIdException(
                        "the log of " + partition + " has topic id " + existing.topicId() + ", not " + topicId);
            }
            return existing;
        }
        Path directory = failure.guard(
                "create the log of " + partition, () -> PartitionDirectory.create(path, partition, topicId));
        PartitionLog created =
                log(partition, topicId, new LogLoader(directory, config, 0, 0, false, clock.getAsLong()));
        logs.put(partition, created);
        return created;
    }

    /**
     * Deletes a log. Its directory is renamed immediately and its files are removed after {@code file.delete.delay.ms},
     * so a new log for the partition can be created right away.
     *
     * @return whether the log existed
     */
    public synchronized boolean delete(TopicPartition partition) {
        PartitionLog log = logs.remove(partition);
        if (log == null) {
            return false;
        }
        return failure.guard("delete the log of " + partition, () -> {
            long nowMs = clock.getAsLong();
            log.abandon();
            Path renamed = PartitionDirectory.renameDeleted(log.directory(), log.topicId(), nowMs);
            deleted.add(new Deleted(renamed, nowMs + log.config().fileDeleteDelayMs()));
            writeCheckpoints();
            return true;
        });
    }

    /** Returns the high watermarks that were checkpointed before this startup. */
    public Map<TopicPartition, Long> checkpointedHighWatermarks() {
        return initialHighWatermarks;
    }

    /** Replaces the high watermark checkpoint with the given offsets. */
    public void checkpointHighWatermarks(Map<TopicPartition, Long> offsets) {
        failure.guard("write high watermarks", () -> {
            checkpoints.write(LogCheckpoints.HIGH_WATERMARKS, offsets);
            return offsets;
        });
    }

    /**
     * Runs periodic maintenance: flushes logs after {@code flush.ms} or a roll, removes deleted files, expires
     * producers, and checkpoints recovery points and log start offsets.
     */
    public void housekeep() {
        logs().forEach(this::housekeep);
        failure.guard("clean up", () -> {
            long nowMs = clock.getAsLong();
            List<Deleted> due =
                    deleted.stream().filter(log -> log.dueMs() <= nowMs).toList();
            for (Deleted log : due) {
                PartitionDirectory.remove(log.directory());
                deleted.remove(log);
            }
            writeCheckpoints();
            return nowMs;
        });
    }

    private void housekeep(PartitionLog log) {
        try {
            log.housekeep();
        } catch (KafkaStorageException e) {
            if (log(log.topicPartition()).filter(l -> l == log).isPresent()) {
                throw e;
            }
            // The log was deleted concurrently and needs no maintenance.
        }
    }

    private void writeCheckpoints() throws IOException {
        checkpoints.write(logs.values());
    }

    /** Flushes all logs, so that the next startup needs no recovery, and saves the broker epoch for that startup. */
    public synchronized void close(long brokerEpoch) {
        try {
            logs.values().forEach(PartitionLog::close);
            failure.guard("shut down", () -> {
                writeCheckpoints();
                checkpoints.writeCleanShutdownMarker(brokerEpoch);
                lock.close();
                return path;
            });
        } finally {
            abandon();
        }
    }

    /** Releases all files without writing anything, as in a crash. The next startup runs recovery. */
    public synchronized void abandon() {
        try {
            for (PartitionLog log : logs.values()) {
                log.abandon();
            }
            lock.close();
        } catch (IOException e) {
            throw new KafkaStorageException("cannot close the files of " + path + ": " + e, e);
        }
    }
}
