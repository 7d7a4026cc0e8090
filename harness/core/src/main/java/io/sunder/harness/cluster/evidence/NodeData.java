package io.sunder.harness.cluster.evidence;

import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Condenses the data directories of stopped nodes. Kafka's own directories take 200 MB in an archive, nearly all of it
 * zeros in preallocated index files.
 */
public final class NodeData {
    /** Logs up to this total size for each node are kept and dumped in full. */
    private static final long MAX_KEPT_BYTES = 300_000;

    /** A log with violations is dumped in full up to this size, because their causes may lie anywhere in it. */
    private static final long MAX_VIOLATED_BYTES = 16_000_000;

    /** The number of offsets dumped at each end of a long range with findings. */
    private static final int RANGE_EDGE_OFFSETS = 200;

    private static final int MAX_RANGES = 50;

    private NodeData() {}

    /**
     * Writes a {@link ReplicaDump} of each replica, then deletes index files, the remote store, and logs that exceed
     * the size limit.
     *
     * @param run the run directory
     * @param findings the findings whose offsets the dumps must include
     * @param keep whether to keep all logs and dump them in full
     */
    public static void condense(Path run, List<Findings> findings, boolean keep) throws IOException {
        for (Path node : list(run.resolve("nodes"))) {
            long remainingBytes = keep ? Long.MAX_VALUE : MAX_KEPT_BYTES;
            for (Path partition : byPriority(replicas(node), findings)) {
                // Leave directories that are not in Kafka's log format unchanged.
                if (list(partition).stream()
                        .anyMatch(file -> file.getFileName().toString().matches("\\d{20}\\.\\w*(log|index).*"))) {
                    String name = partition.getFileName().toString();
                    long bytes = dropIndexes(partition);
                    boolean fits = bytes <= remainingBytes;
                    dump(
                            run,
                            node,
                            partition,
                            fits || (violated(findings).contains(name) && bytes <= MAX_VIOLATED_BYTES),
                            findings);
                    if (fits) {
                        remainingBytes -= bytes;
                    } else {
                        DirectoryTree.delete(partition);
                    }
                }
            }
        }
        if (!keep) {
            DirectoryTree.delete(RemoteStore.directory(NodeFiles.of(run, Node.broker(1))));
        }
    }

    /**
     * Writes a {@link ReplicaDump} of each replica of the partitions that have violations. The nodes may be running.
     *
     * @param from a directory that contains {@code nodes}; it is not changed
     * @param run the destination run directory
     */
    public static void dumpViolated(Path from, Path run, List<Findings> findings) throws IOException {
        Set<String> violated = violated(findings);
        for (Path node : list(from.resolve("nodes"))) {
            for (Path partition : replicas(node)) {
                if (violated.contains(partition.getFileName().toString())) {
                    long bytes = list(partition).stream()
                            .filter(file -> file.toString().endsWith(".log"))
                            .mapToLong(file -> file.toFile().length())
                            .sum();
                    dump(run, node, partition, bytes <= MAX_VIOLATED_BYTES, findings);
                }
            }
        }
    }

    /** Returns the entries of a node's data directory, with each nested log directory replaced by its entries. */
    private static List<Path> replicas(Path node) throws IOException {
        List<Path> entries = new ArrayList<>();
        for (Path entry : list(new NodeFiles(node).data())) {
            entries.addAll(Files.exists(entry.resolve("meta.properties")) ? list(entry) : List.of(entry));
        }
        return entries;
    }

    private static void dump(Path run, Path node, Path partition, boolean complete, List<Findings> findings)
            throws IOException {
        String name = partition.getFileName().toString();
        RemoteSegments remote = RemoteSegments.of(RemoteStore.directory(new NodeFiles(node)), partition);
        ReplicaDump.of(partition, remote, complete ? (first, last) -> true : relevantOffsets(name, findings))
                .write(run, node.getFileName().toString(), name);
    }

    private static Set<String> violated(List<Findings> findings) {
        return findings.stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                .flatMap(found -> found.extents().stream())
                .map(Extent::partition)
                .map(TopicIncarnations::kafkaName)
                .collect(Collectors.toSet());
    }

    /** Sorts partitions with violations first, and otherwise keeps their order. */
    private static List<Path> byPriority(List<Path> partitions, List<Findings> findings) {
        Set<String> violated = violated(findings);
        return partitions.stream()
                .sorted(Comparator.comparing(
                        partition -> !violated.contains(partition.getFileName().toString())))
                .toList();
    }

    /**
     * Copies the server logs and Kafka log segments of running nodes, for {@link #condense} and for manual inspection.
     * Skips files that are deleted during the copy or marked for deletion.
     *
     * @param from a directory that contains {@code nodes}
     * @param run the destination run directory
     */
    public static void copy(Path from, Path run) throws IOException {
        Files.walkFileTree(from.resolve("nodes"), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return directory.toString().endsWith("-delete")
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (file.getFileName()
                        .toString()
                        .matches(
                                "(server|\\d{20}(-.{22})?)\\.log|leader-epoch-checkpoint|partition\\.metadata|meta\\.properties")) {
                    Path copy = run.resolve(from.relativize(file));
                    Files.createDirectories(copy.getParent());
                    try {
                        Files.copy(file, copy);
                    } catch (NoSuchFileException e) {
                        return visitFileFailed(file, e);
                    }
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
            }
        });
    }

    /** Returns whether a file is one of Kafka's indexes, which are preallocated and no evidence. */
    public static boolean isIndex(Path file) {
        return file.getFileName().toString().matches("\\d+\\.(time)?index(\\.\\w+)?");
    }

    /** Deletes the index files, which a broker can rebuild. Returns the size of the remaining files in bytes. */
    private static long dropIndexes(Path partition) throws IOException {
        long bytes = 0;
        for (Path file : list(partition)) {
            if (isIndex(file)) {
                Files.delete(file);
            } else {
                bytes += Files.size(file);
            }
        }
        return bytes;
    }

    private static BiPredicate<Long, Long> relevantOffsets(String name, List<Findings> findings) {
        NavigableSet<Long> offsets = new TreeSet<>();
        findings.stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION
                        || found.kind().canResultFromTruncation())
                .flatMap(found -> found.extents().stream())
                .filter(extent ->
                        TopicIncarnations.kafkaName(extent.partition()).equals(name))
                .flatMap(extent -> extent.offsets().stream().limit(MAX_RANGES))
                .forEach(range -> {
                    for (long step = 0; step < RANGE_EDGE_OFFSETS && step <= range.last() - range.first(); step++) {
                        offsets.add(range.first() + step);
                        offsets.add(range.last() - step);
                    }
                });
        return (first, last) ->
                first <= last && !offsets.subSet(first, true, last, true).isEmpty();
    }

    /** Returns the entries of a directory sorted by name, or an empty list if the path is not a directory. */
    static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
