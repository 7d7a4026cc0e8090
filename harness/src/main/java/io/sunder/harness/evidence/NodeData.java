package io.sunder.harness.evidence;

import io.sunder.harness.cluster.DirectoryTree;
import io.sunder.harness.cluster.NodeFiles;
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
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the data directories of a run's stopped nodes into evidence. As Kafka leaves them they take 200 MB in an archive, nearly all of
 * it zeros in index files.
 */
public final class NodeData {
    /** A node whose logs have fewer bytes keeps them, and their dumps are whole. */
    private static final long SMALL = 300_000;

    /** Of a long range of offsets with findings, so many at each end are dumped. */
    private static final int EDGE = 200;

    private static final int MOST_RANGES = 50;

    private NodeData() {}

    /**
     * Writes a {@link ReplicaDump} of each replica, then removes index files, and logs that don't fit a small folder.
     *
     * @param run the run's folder
     * @param findings what the dumps are to show
     * @param keep whether all logs stay, and are dumped whole
     */
    public static void condense(Path run, List<Findings> findings, boolean keep) throws IOException {
        for (Path node : list(run.resolve("nodes"))) {
            long room = keep ? Long.MAX_VALUE : SMALL;
            for (Path partition : byNeed(list(new NodeFiles(node).data()), findings)) {
                // What is in another format than Kafka's stays as it is.
                if (list(partition).stream()
                        .anyMatch(file -> file.getFileName().toString().matches("\\d{20}\\.\\w*(log|index).*"))) {
                    String key = partition.getFileName().toString();
                    long bytes = dropIndexes(partition);
                    boolean fits = bytes <= room;
                    ReplicaDump.of(partition, fits ? (first, last) -> true : matters(key, findings))
                            .write(run, node.getFileName().toString(), key);
                    if (fits) {
                        room -= bytes;
                    } else {
                        DirectoryTree.delete(partition);
                    }
                }
            }
        }
    }

    /** Those with a violation first. By name the internal topics come next, of which a dump tells the least. */
    private static List<Path> byNeed(List<Path> partitions, List<Findings> findings) {
        Set<String> violated = findings.stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                .flatMap(found -> found.extents().stream())
                .map(Extent::key)
                .collect(Collectors.toSet());
        return partitions.stream()
                .sorted(Comparator.comparing(
                        partition -> !violated.contains(partition.getFileName().toString())))
                .toList();
    }

    /**
     * Copies what {@link #condense} and a person need of nodes that still run: what they printed, and their logs in Kafka's format.
     * What they delete meanwhile, or have renamed in order to delete it, is left out.
     *
     * @param from a folder that has {@code nodes}
     * @param run the folder that gets them
     */
    public static void copy(Path from, Path run) throws IOException {
        Files.walkFileTree(from.resolve("nodes"), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return folder.toString().endsWith("-delete") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (file.getFileName().toString().matches("(server|\\d{20})\\.log|leader-epoch-checkpoint")) {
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

    /** A broker builds them again. Returns the bytes of what is left. */
    private static long dropIndexes(Path partition) throws IOException {
        long bytes = 0;
        for (Path file : list(partition)) {
            if (file.getFileName().toString().matches("\\d+\\.(time)?index(\\.\\w+)?")) {
                Files.delete(file);
            } else {
                bytes += Files.size(file);
            }
        }
        return bytes;
    }

    private static BiPredicate<Long, Long> matters(String key, List<Findings> findings) {
        NavigableSet<Long> offsets = new TreeSet<>();
        findings.stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION
                        || found.kind().followsTruncation())
                .flatMap(found -> found.extents().stream())
                .filter(extent -> extent.key().equals(key))
                .flatMap(extent -> extent.offsets().stream().limit(MOST_RANGES))
                .forEach(range -> {
                    for (long step = 0; step < EDGE && step <= range.last() - range.first(); step++) {
                        offsets.add(range.first() + step);
                        offsets.add(range.last() - step);
                    }
                });
        return (first, last) ->
                first <= last && !offsets.subSet(first, true, last, true).isEmpty();
    }

    /** What is in a folder, by name; nothing if it is none. */
    static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }
}
