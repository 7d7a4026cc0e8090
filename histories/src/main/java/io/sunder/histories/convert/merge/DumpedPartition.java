package io.sunder.histories.convert.merge;

import io.sunder.histories.convert.merge.DumpedReplica.DumpedRecord;
import io.sunder.histories.convert.merge.ImportedEvents.Polled;
import io.sunder.histories.history.event.TransactionEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The dumped replicas of one partition, and the log that they show together. */
public final class DumpedPartition {
    private final String name;
    private final SortedMap<Integer, DumpedReplica> replicas;
    private final Map<Integer, String> files;
    /** The replicas, starting with the most recent log: the highest last epoch, then the highest end offset. */
    private final List<DumpedReplica> mostRecentFirst;

    private final Set<Polled> aborted = new HashSet<>();
    private final Set<Polled> undecided = new HashSet<>();
    /** The offset of each value that has not aborted, unless it has several. Built on first use. */
    private final Map<String, Long> onlyCopies = new HashMap<>();

    /** Creates the partition from its replicas, and the name of the file in which each starts, by replica number. */
    DumpedPartition(String name, SortedMap<Integer, DumpedReplica> replicas, Map<Integer, String> files) {
        this.name = name;
        this.files = files;
        this.replicas = replicas;
        this.mostRecentFirst = replicas.values().stream()
                .sorted(Comparator.comparingLong(DumpedReplica::lastEpoch)
                        .thenComparingLong(DumpedReplica::endOffset)
                        .reversed())
                .toList();
        IntStream.range(0, mostRecentFirst.size()).forEach(this::collectOutcomes);
    }

    private void collectOutcomes(int position) {
        DumpedReplica replica = mostRecentFirst.get(position);
        Map<Long, TransactionEntry> markers = TransactionEntry.markersByRecord(replica.transactions());
        for (TransactionEntry entry : replica.transactions()) {
            TransactionEntry marker = markers.get(entry.offset());
            replica.recordAt(entry.offset()).ifPresent(record -> {
                if (marker == null && reference(entry.offset()).equals(Optional.of(position))) {
                    undecided.add(identity(record));
                } else if (marker != null && marker.type() == TransactionEntry.Type.ABORT) {
                    aborted.add(identity(record));
                }
            });
        }
    }

    private static Polled identity(DumpedRecord record) {
        return new Polled(record.offset(), record.value());
    }

    String name() {
        return name;
    }

    /** Returns the replicas by node id. */
    SortedMap<Integer, DumpedReplica> replicas() {
        return replicas;
    }

    /** Returns whether two replicas have an offset in common, or are both empty at the same one. */
    boolean hasComparedOffsets() {
        return replicas.values().stream()
                .anyMatch(one -> replicas.values().stream()
                                .filter(other -> sharesStart(one, other))
                                .count()
                        > 1);
    }

    /** Returns whether another replica has the first offset of one, or both are empty at that offset. */
    private static boolean sharesStart(DumpedReplica one, DumpedReplica other) {
        return other.covers(one.startOffset())
                ? one.covers(one.startOffset())
                : other.startOffset() == one.startOffset() && other.endOffset() == one.endOffset();
    }

    /** Returns the name of the file with the first segment of a replica. */
    String file(int replica) {
        return files.getOrDefault(replica, "");
    }

    /** Returns the records of all replicas. A record that several replicas have is repeated. */
    Stream<DumpedRecord> records() {
        return mostRecentFirst.stream().flatMap(replica -> replica.records().stream());
    }

    /** Returns the record at an offset of the most recent log that covers it. */
    Optional<DumpedRecord> recordAt(long offset) {
        return reference(offset).flatMap(replica -> mostRecentFirst.get(replica).recordAt(offset));
    }

    /** Returns the position of the most recent log that covers an offset. */
    private Optional<Integer> reference(long offset) {
        return IntStream.range(0, mostRecentFirst.size())
                .filter(replica -> mostRecentFirst.get(replica).covers(offset))
                .boxed()
                .findFirst();
    }

    /**
     * Returns the committed records, as a consumer with {@code read_committed} would receive them. Within each returned
     * run, no other offset holds such a record. A run ends where that is unknown: at a record whose outcome the dumps
     * do not show, and where another replica takes over.
     */
    List<Run> committedRuns() {
        List<Run> runs = new ArrayList<>();
        for (int position = 0; position < mostRecentFirst.size(); position++) {
            DumpedReplica replica = mostRecentFirst.get(position);
            Run run = new Run(position == 0 && replica.startOffset() == 0, new ArrayList<>());
            runs.add(run);
            for (DumpedRecord record : replica.records()) {
                boolean usable = reference(record.offset()).equals(Optional.of(position)) && !isUndecided(record);
                if (usable && !isAborted(record)) {
                    run.records.add(record);
                } else if (!usable && (run.fromBeginning || !run.records.isEmpty())) {
                    run = new Run(false, new ArrayList<>());
                    runs.add(run);
                }
            }
        }
        runs.removeIf(run -> run.records.isEmpty());
        return runs;
    }

    /** Consecutive committed records. If {@code fromBeginning} is true, no committed record precedes them. */
    record Run(boolean fromBeginning, List<DumpedRecord> records) {}

    /** Returns whether any replica has an abort marker for the record. */
    boolean isAborted(DumpedRecord record) {
        return aborted.contains(identity(record));
    }

    /** Returns whether the dumps have a value at an offset, and otherwise only in aborted transactions. */
    boolean hasOnlyCopyAt(long offset, String value) {
        if (onlyCopies.isEmpty()) {
            records()
                    .filter(record -> !isAborted(record))
                    .forEach(record -> onlyCopies.merge(
                            record.value(),
                            record.offset(),
                            (one, other) -> one.equals(other) ? one : ImportListener.NO_OFFSET));
        }
        return onlyCopies.getOrDefault(value, ImportListener.NO_OFFSET) == offset;
    }

    /** Returns whether the record is transactional, and the most recent log does not show its outcome. */
    private boolean isUndecided(DumpedRecord record) {
        return undecided.contains(identity(record));
    }
}
