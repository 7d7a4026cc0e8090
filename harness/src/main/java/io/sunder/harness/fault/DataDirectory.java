package io.sunder.harness.fault;

import io.sunder.harness.cluster.DirectoryTree;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The log directory of a stopped broker. Methods throw {@link IOException} if a file cannot be changed. */
public final class DataDirectory {
    private static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
    private static final String START_OFFSETS = "log-start-offset-checkpoint";
    private static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";
    private static final String META_PROPERTIES = "meta.properties";
    private static final String METADATA = "__cluster_metadata-0";
    private static final Pattern PARTITION = Pattern.compile("[a-zA-Z0-9._-]+-\\d+");
    private static final Pattern SEGMENT = Pattern.compile("[^/]+/\\d{20}\\.log(\\.cleaned|\\.swap)?");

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
        for (Path partition : partitions()) {
            losses.add(new Loss(name(partition), 0, 0, logBytes(partition)));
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
        Files.deleteIfExists(path.resolve(CLEAN_SHUTDOWN));
        Map<String, Long> recoveryPoints = offsets(path.resolve(RECOVERY_POINTS));
        Map<String, Long> startOffsets = offsets(path.resolve(START_OFFSETS));
        List<Loss> losses = new ArrayList<>();
        for (Path partition : partitions()) {
            String partitionName = name(partition);
            long kept = Math.max(
                    recoveryPoints.getOrDefault(partitionName, 0L), startOffsets.getOrDefault(partitionName, 0L));
            new UnflushedTail(partition, kept).cut().ifPresent(losses::add);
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
        Files.deleteIfExists(path.resolve(CLEAN_SHUTDOWN));
        Path partition = path.resolve(partitionName);
        if (!Files.isDirectory(partition)) {
            return Optional.empty();
        }
        long recoveryPoint = offsets(path.resolve(RECOVERY_POINTS)).getOrDefault(partitionName, 0L);
        return new CorruptedLog(partition, recoveryPoint, random).corrupt(how, where);
    }

    /** Returns the partition directories sorted by name, without those that are marked for deletion. */
    private List<Path> partitions() throws IOException {
        return list(path).stream()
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

    /** Returns whether a path relative to a log directory is a segment of a topic, also one that is being cleaned. */
    static boolean holdsRecords(String file) {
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
     * missing or empty until the broker's first checkpoint.
     *
     * @return the offsets by {@code topic-number}
     * @throws IOException if the file is malformed
     */
    private static Map<String, Long> offsets(Path file) throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        if (lines.isEmpty()) {
            return Map.of();
        }
        if (lines.size() < 2 || !lines.get(0).equals("0")) {
            throw new IOException(file + " is not a checkpoint of version 0");
        }
        Map<String, Long> offsets = new HashMap<>();
        for (String line : lines.subList(2, lines.size())) {
            String[] fields = line.split(" ", -1);
            if (fields.length != 3) {
                throw new IOException(file + ": '" + line + "' is not of the form 'topic partition offset'");
            }
            try {
                offsets.put(fields[0] + "-" + fields[1], Long.parseLong(fields[2]));
            } catch (NumberFormatException e) {
                throw new IOException(file + ": '" + line + "' does not end with an offset", e);
            }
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
