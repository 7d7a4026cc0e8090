package io.sunder.histories.convert;

import io.sunder.histories.convert.DumpedReplica.Content;
import io.sunder.histories.history.MalformedEventException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Assembles the dumped segments of all files into the logs of replicas. */
final class DumpedReplicas {
    private final Map<String, List<Segment>> segments = new TreeMap<>();
    private int files;

    /** A segment and the number of the dump that contains it, counted from 1. */
    private record Segment(int file, DumpedReplica log) {}

    /** Starts the next file. */
    void startFile() {
        files++;
    }

    /** Adds a segment of the current file. */
    void add(DumpedReplica segment) {
        List<Segment> others = segments.computeIfAbsent(segment.partition(), partition -> new ArrayList<>());
        boolean mixed = others.stream()
                .anyMatch(other -> !other.log.records().isEmpty()
                        && !segment.records().isEmpty()
                        && hasChecksums(other.log) != hasChecksums(segment));
        if (mixed) {
            throw new MalformedEventException("one segment of " + segment.partition()
                    + " was dumped with --print-data-log and another without it");
        }
        others.add(new Segment(files, segment));
    }

    private static boolean hasChecksums(DumpedReplica log) {
        return log.records().stream()
                .anyMatch(
                        record -> record.content() == Content.CHECKSUM || record.content() == Content.MARKER_CHECKSUM);
    }

    /**
     * Returns the dumps of each partition. A replica has the number of the file with its first segment.
     *
     * @param compacted whether offsets may be missing between consecutive segments
     */
    List<DumpedPartition> assemble(boolean compacted) {
        List<DumpedPartition> partitions = new ArrayList<>();
        segments.forEach((partition, all) -> {
            SortedMap<Integer, DumpedReplica> replicas = new TreeMap<>();
            int spareNumber = files;
            for (List<Segment> log : group(all, compacted)) {
                int file = log.get(0).file;
                replicas.put(
                        replicas.containsKey(file) ? ++spareNumber : file,
                        DumpedReplica.join(log.stream().map(Segment::log).toList()));
            }
            partitions.add(new DumpedPartition(partition, replicas));
        });
        return partitions;
    }

    /** Appends each segment to the log that it most likely continues, or starts another log with it. */
    private static List<List<Segment>> group(List<Segment> all, boolean compacted) {
        List<List<Segment>> logs = new ArrayList<>();
        List<Segment> inOrder = new ArrayList<>(all);
        inOrder.sort(Comparator.comparingLong(segment -> segment.log.startOffset()));
        for (Segment next : inOrder) {
            Comparator<Segment> likeliestFirst = Comparator.<Segment, Boolean>comparing(last -> last.file != next.file)
                    .thenComparing(last -> last.log.endOffset() != next.log.startOffset())
                    .thenComparing(last -> last.file > next.file)
                    .thenComparingInt(last -> Math.abs(next.file - last.file));
            logs.stream()
                    .filter(log -> mayContinue(last(log), next, compacted))
                    .min(Comparator.comparing(DumpedReplicas::last, likeliestFirst))
                    .ifPresentOrElse(log -> log.add(next), () -> logs.add(new ArrayList<>(List.of(next))));
        }
        return logs;
    }

    private static Segment last(List<Segment> log) {
        return log.get(log.size() - 1);
    }

    /** Without compaction, a gap between two segments proves no loss, because a segment may not have been dumped. */
    private static boolean mayContinue(Segment last, Segment next, boolean compacted) {
        long missing = next.log.startOffset() - last.log.endOffset();
        return last.log.logDirectory().equals(next.log.logDirectory())
                && last.log.startOffset() < next.log.startOffset()
                && (missing == 0 || (missing > 0 && compacted));
    }
}
