package io.sunder.harness.fault;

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

/** The log directory of a broker that doesn't run. Every method throws {@link IOException} if a file can't be changed. */
public final class DataDirectory {
    private static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
    private static final String START_OFFSETS = "log-start-offset-checkpoint";
    private static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";
    private static final String FORMATTED = "meta.properties";
    private static final String METADATA = "__cluster_metadata-0";
    private static final Pattern PARTITION = Pattern.compile("[a-zA-Z0-9._-]+-\\d+");

    private final Path path;

    public DataDirectory(Path path) {
        this.path = path;
    }

    /**
     * Deletes everything, the mark of formatting last: a directory that was only half emptied still belongs to its node.
     *
     * @return what each partition lost; records are not counted. Of a directory that is not Kafka's, one loss without a key
     */
    public List<Loss> wipe() throws IOException {
        List<Loss> losses = new ArrayList<>();
        for (Path partition : partitions()) {
            losses.add(new Loss(name(partition), 0, 0, logBytes(partition)));
        }
        if (losses.stream().allMatch(loss -> loss.bytes() == 0) && !Files.exists(path.resolve(FORMATTED))) {
            try (Stream<Path> files = Files.walk(path)) {
                losses = files.filter(Files::isRegularFile)
                        .map(file -> file.toFile().length())
                        .reduce(Long::sum)
                        .map(bytes -> List.of(new Loss("", 0, 0, bytes)))
                        .orElse(List.of());
            }
        }
        List<Path> inside = new ArrayList<>(list(path));
        inside.sort(Comparator.comparing(entry -> name(entry).equals(FORMATTED)));
        for (Path entry : inside) {
            deleteTree(entry);
        }
        return losses;
    }

    /**
     * Cuts every partition's log back to what Kafka knows to have been fsynced: its recovery point, or its start offset
     * where there is none. That is the most a power failure can take. The metadata log, which is fsynced record by record,
     * stays.
     *
     * @return what each partition that lost anything lost
     */
    public List<Loss> loseUnflushed() throws IOException {
        Files.deleteIfExists(path.resolve(CLEAN_SHUTDOWN));
        Map<String, Long> recoveryPoints = offsets(path.resolve(RECOVERY_POINTS));
        Map<String, Long> startOffsets = offsets(path.resolve(START_OFFSETS));
        List<Loss> losses = new ArrayList<>();
        for (Path partition : partitions()) {
            String key = name(partition);
            long kept = Math.max(recoveryPoints.getOrDefault(key, 0L), startOffsets.getOrDefault(key, 0L));
            new UnflushedTail(partition, kept).cut().ifPresent(losses::add);
        }
        return losses;
    }

    /**
     * Damages bytes of one partition.
     *
     * @param key {@code topic-number}
     * @param random where the choice among several such bytes comes from
     * @return what differs now; empty if there are no such bytes
     */
    public Optional<Corruption> corrupt(
            String key, CorruptFault.How how, CorruptFault.Where where, RandomGenerator random) throws IOException {
        Files.deleteIfExists(path.resolve(CLEAN_SHUTDOWN));
        Path partition = path.resolve(key);
        if (!Files.isDirectory(partition)) {
            return Optional.empty();
        }
        long recoveryPoint = offsets(path.resolve(RECOVERY_POINTS)).getOrDefault(key, 0L);
        return new CorruptedLog(partition, recoveryPoint, random).corrupt(how, where);
    }

    /** The directories of partitions, in the order of their names; those that Kafka is about to delete aren't among them. */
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

    private static void deleteTree(Path root) throws IOException {
        List<Path> deepestFirst;
        try (Stream<Path> walk = Files.walk(root)) {
            deepestFirst = walk.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path entry : deepestFirst) {
            Files.delete(entry);
        }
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
     * What one of Kafka's files of one offset for each partition tells (a version, a count, then {@code topic partition offset}
     * lines), by {@code topic-number}; none if the file isn't there or is empty, as it is until the broker's first
     * checkpoint.
     *
     * @throws IOException if the file isn't of this form
     */
    private static Map<String, Long> offsets(Path file) throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        if (lines.isEmpty()) {
            return Map.of();
        }
        if (lines.size() < 2 || !lines.get(0).equals("0")) {
            throw new IOException(file + " is no checkpoint of version 0");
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
                throw new IOException(file + ": '" + line + "' has no offset at its end", e);
            }
        }
        return offsets;
    }

    /**
     * What one partition's log on a node lost.
     *
     * @param key the partition, {@code topic-number}
     * @param from the end of what is left: the first offset that is gone, or the log's start if nothing is left
     * @param records how many records went, 0 where they were not counted
     * @param bytes how many bytes of record batches went
     */
    public record Loss(String key, long from, long records, long bytes) {}

    /**
     * A damage as it was done.
     *
     * @param key the partition, {@code topic-number}
     * @param file the file's name
     * @param position the first byte that isn't what it was
     * @param what which bytes differ, in words
     */
    public record Corruption(String key, String file, long position, String what) {}
}
