package io.sunder.broker.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/**
 * The checkpoint files of a log directory: recovery points, log start offsets and high watermarks, with one
 * {@code topic partition offset} per line. The {@code .kafka_cleanshutdown} file marks a clean shutdown, after which
 * all data is on disk.
 */
final class LogCheckpoints {
    static final String HIGH_WATERMARKS = "replication-offset-checkpoint";
    static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
    static final String START_OFFSETS = "log-start-offset-checkpoint";
    private static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";
    private static final Pattern BROKER_EPOCH = Pattern.compile("\"brokerEpoch\"\\s*:\\s*(\\d{1,18})");

    private final Path directory;
    private final Map<String, Map<TopicPartition, Long>> written = new HashMap<>();

    LogCheckpoints(Path directory) {
        this.directory = directory;
    }

    /** Reads the offsets in a checkpoint file; empty if the file does not exist. */
    Map<TopicPartition, Long> read(String name) throws IOException {
        Path path = directory.resolve(name);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (String[] fields : LogFiles.readCheckpoint(path, 3)) {
            try {
                offsets.put(new TopicPartition(fields[0], Integer.parseInt(fields[1])), Long.parseLong(fields[2]));
            } catch (NumberFormatException e) {
                throw new IOException("malformed checkpoint " + path + ": " + e.getMessage(), e);
            }
        }
        return offsets;
    }

    /** Replaces the offsets in a checkpoint file if they differ from those last written. */
    synchronized void write(String name, Map<TopicPartition, Long> offsets) throws IOException {
        if (!offsets.equals(written.getOrDefault(name, Map.of()))) {
            LogFiles.writeCheckpoint(
                    directory.resolve(name),
                    offsets.entrySet().stream()
                            .map(e -> e.getKey().topic() + " " + e.getKey().partition() + " " + e.getValue())
                            .sorted()
                            .toList());
            written.put(name, Map.copyOf(offsets));
        }
    }

    /** Writes recovery points and log start offsets. Takes no log locks, so a log can call it while holding its own. */
    synchronized void write(Collection<PartitionLog> logs) throws IOException {
        Map<TopicPartition, Long> recovered = new HashMap<>();
        Map<TopicPartition, Long> starts = new HashMap<>();
        for (PartitionLog log : logs) {
            recovered.put(log.topicPartition(), log.recoveryPoint());
            if (log.startOffset() > 0) {
                starts.put(log.topicPartition(), log.startOffset());
            }
        }
        write(RECOVERY_POINTS, recovered);
        write(START_OFFSETS, starts);
    }

    /** Writes the clean shutdown marker with the broker epoch. */
    void writeCleanShutdownMarker(long brokerEpoch) throws IOException {
        LogFiles.replace(directory.resolve(CLEAN_SHUTDOWN), "{\"version\":0,\"brokerEpoch\":" + brokerEpoch + "}");
    }

    boolean cleanlyShutDown() {
        return Files.exists(directory.resolve(CLEAN_SHUTDOWN));
    }

    /** Returns the broker epoch of the last shutdown, if it was clean. */
    OptionalLong previousBrokerEpoch() throws IOException {
        if (!cleanlyShutDown()) {
            return OptionalLong.empty();
        }
        Matcher epoch = BROKER_EPOCH.matcher(Files.readString(directory.resolve(CLEAN_SHUTDOWN)));
        return epoch.find() ? OptionalLong.of(Long.parseLong(epoch.group(1))) : OptionalLong.empty();
    }

    /** Durably deletes the marker. Call it before any write, so that a later crash triggers recovery. */
    void deleteCleanShutdownMarker() throws IOException {
        if (Files.deleteIfExists(directory.resolve(CLEAN_SHUTDOWN))) {
            Utils.flushDir(directory);
        }
    }
}
