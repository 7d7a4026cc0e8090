package io.sunder.extension.kafka.disk;

import io.sunder.harness.io.files.DirectoryTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The data directory of a stopped broker, which is its only log directory or contains several. Methods throw
 * {@link IOException} if a file cannot be changed.
 */
public final class DataDirectory {
    static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
    static final String START_OFFSETS = "log-start-offset-checkpoint";
    private static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";
    private static final String META_PROPERTIES = "meta.properties";
    private static final String METADATA = "__cluster_metadata-0";
    private static final Pattern PARTITION = Pattern.compile("[a-zA-Z0-9._-]+-\\d+(\\.\\p{XDigit}+-future)?");
    private static final Pattern CHECKPOINT_ENTRY = Pattern.compile("(\\S+) (\\d+) (-?\\d{1,18})");
    private static final Pattern SEGMENT = Pattern.compile("([^/]+/){1,2}\\d{20}\\.log(\\.cleaned|\\.swap)?");

    private final Path path;

    public DataDirectory(Path path) {
        this.path = path;
    }

    /**
     * Deletes all files. {@code meta.properties} is deleted last, so that a partly wiped directory still belongs to its
     * node.
     *
     * @return the loss of each partition, without record counts; for a directory that is not in Kafka's format, a
     *     single loss with an empty partition name
     */
    public List<Loss> wipe() throws IOException {
        List<Loss> losses = new ArrayList<>();
        for (Path logDir : logDirs()) {
            for (Path partition : partitions(logDir)) {
                long firstOffset = new LogSegments(partition)
                        .baseOffsets().stream().findFirst().orElse(0L);
                losses.add(new Loss(name(partition), firstOffset, 0, logBytes(partition)));
            }
        }
        if (losses.stream().allMatch(loss -> loss.bytes() == 0) && !Files.exists(path.resolve(META_PROPERTIES))) {
            try (Stream<Path> files = Files.walk(path)) {
                losses = files.filter(Files::isRegularFile)
                        .map(file -> file.toFile().length())
                        .reduce(Long::sum)
                        .map(bytes -> List.of(new Loss("", 0, 0, bytes)))
                        .orElse(List.of());
            }
        }
        List<Path> inside = new ArrayList<>(list(path));
        inside.sort(Comparator.comparing(entry -> name(entry).equals(META_PROPERTIES)));
        for (Path entry : inside) {
            DirectoryTree.delete(entry);
        }
        return losses;
    }

    /**
     * Truncates every partition to the data known to be fsynced: its recovery point, or else its log start offset. This
     * is the worst case of a power failure. The metadata log is kept, because it is fsynced on every write.
     *
     * @return the loss of each partition that lost data
     */
    public List<Loss> loseUnflushed() throws IOException {
        List<Loss> losses = new ArrayList<>();
        for (Path logDir : logDirs()) {
            revokeCleanShutdown(logDir);
            Map<String, Long> recoveryPoints = offsets(logDir.resolve(RECOVERY_POINTS));
            Map<String, Long> startOffsets = offsets(logDir.resolve(START_OFFSETS));
            for (Path partition : partitions(logDir)) {
                String partitionName = new LogSegments(partition).name();
                long kept = Math.max(
                        recoveryPoints.getOrDefault(partitionName, 0L), startOffsets.getOrDefault(partitionName, 0L));
                new UnflushedTail(partition, kept).cut().ifPresent(losses::add);
            }
        }
        return losses;
    }

    /**
     * Corrupts one partition's log.
     *
     * @param partitionName the partition, {@code topic-number}
     * @param random chooses among the matching bytes
     * @return the change, or empty if no bytes match
     */
    public Optional<Corruption> corrupt(
            String partitionName, CorruptFault.How how, CorruptFault.Where where, RandomGenerator random)
            throws IOException {
        for (Path logDir : logDirs()) {
            revokeCleanShutdown(logDir);
            Path partition = logDir.resolve(partitionName);
            if (Files.isDirectory(partition)) {
                long recoveryPoint = offsets(logDir.resolve(RECOVERY_POINTS)).getOrDefault(partitionName, 0L);
                return new CorruptedLog(partition, recoveryPoint, random).corrupt(how, where);
            }
        }
        return Optional.empty();
    }

    /**
     * Deletes the marker of a clean shutdown, which damage to the files would falsify. A broker rightly has one if it
     * was killed before it loaded its logs. But a clean shutdown leaves no record beyond a recovery point. With such a
     * record, the broker has wrongly kept the marker while it ran, and a fault must not repair that.
     */
    static void revokeCleanShutdown(Path logDir) throws IOException {
        Path marker = logDir.resolve(CLEAN_SHUTDOWN);
        if (!Files.exists(marker)) {
            return;
        }
        Map<String, Long> recoveryPoints = offsets(logDir.resolve(RECOVERY_POINTS));
        for (Path partition : partitions(logDir)) {
            Long recoveryPoint = recoveryPoints.get(name(partition));
            if (recoveryPoint != null && new UnflushedTail(partition, recoveryPoint).exists()) {
                return;
            }
        }
        Files.delete(marker);
    }

    /** Returns the subdirectories that are formatted as log directories, or else the data directory itself. */
    List<Path> logDirs() throws IOException {
        List<Path> nested = list(path).stream()
                .filter(entry -> Files.exists(entry.resolve(META_PROPERTIES)))
                .toList();
        return nested.isEmpty() ? List.of(path) : nested;
    }

    /** Returns the directories of current and future replicas sorted by name, without those marked for deletion. */
    static List<Path> partitions(Path logDir) throws IOException {
        return list(logDir).stream()
                .filter(Files::isDirectory)
                .filter(entry -> PARTITION.matcher(name(entry)).matches())
                .filter(entry -> !name(entry).equals(METADATA))
                .toList();
    }

    private static long logBytes(Path partition) throws IOException {
        long bytes = 0;
        for (Path file : list(partition)) {
            bytes += name(file).endsWith(LogSegments.LOG) ? Files.size(file) : 0;
        }
        return bytes;
    }

    /**
     * Returns whether a path relative to the data directory is a segment of a topic, also one that is being cleaned.
     */
    public static boolean holdsRecords(String file) {
        return !file.startsWith(METADATA + "/") && SEGMENT.matcher(file).matches();
    }

    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    static String name(Path file) {
        return file.getFileName().toString();
    }

    /**
     * Reads an offset checkpoint file: a version, a count, then {@code topic partition offset} lines. The file is
     * missing or empty until the broker's first checkpoint. Like the broker, this method ignores a torn file.
     *
     * @return the offsets by {@code topic-number}
     * @throws IOException if the file has an unknown version
     */
    static Map<String, Long> offsets(Path file) throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        if (!lines.isEmpty() && lines.get(0).matches("[1-9]\\d*")) {
            throw new IOException(file + " is not a checkpoint of version 0");
        }
        if (lines.size() < 2 || !lines.get(1).equals(Integer.toString(lines.size() - 2))) {
            return Map.of();
        }
        Map<String, Long> offsets = new HashMap<>();
        for (String line : lines.subList(2, lines.size())) {
            Matcher entry = CHECKPOINT_ENTRY.matcher(line);
            if (!entry.matches()) {
                return Map.of();
            }
            offsets.put(entry.group(1) + "-" + entry.group(2), Long.parseLong(entry.group(3)));
        }
        return offsets;
    }

    /**
     * The data that one replica lost.
     *
     * @param partitionName the partition, {@code topic-number}
     * @param from the first lost offset, or the log start offset if nothing is left
     * @param records the number of lost records, or 0 if they were not counted
     * @param bytes the size of the lost record batches
     */
    public record Loss(String partitionName, long from, long records, long bytes) {}

    /**
     * A change that was made to a file.
     *
     * @param partitionName the partition, {@code topic-number}
     * @param position the first changed byte
     */
    public record Corruption(String partitionName, long position, String description) {}
}
