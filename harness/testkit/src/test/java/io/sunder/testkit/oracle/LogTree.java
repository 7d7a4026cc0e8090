package io.sunder.testkit.oracle;

import io.sunder.testkit.oracle.LogEntry.Content;
import io.sunder.testkit.oracle.LogEntry.Kind;
import io.sunder.testkit.oracle.SegmentJournal.FileChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.record.internal.RecordBatch;

/** All entries that any replica of a partition ever had, and when each replica had them. */
final class LogTree {
    /**
     * The removal of an entry from one replica.
     *
     * @param fromTail whether the log now ends at or before the entry
     * @param remainingBytes the size of the replica's log afterwards
     */
    record Drop(LogEntry entry, int node, long nanos, boolean fromTail, long remainingBytes) {}

    private static final class Replica {
        private final ReplicaFiles files = new ReplicaFiles();
        private final IdentityHashMap<RecordBatch, List<LogEntry>> decoded = new IdentityHashMap<>();
        private final NavigableMap<Long, Long> endOffsets = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
        private NavigableMap<Long, LogEntry> log = new TreeMap<>();
    }

    private final Map<Content, LogEntry> entries = new LinkedHashMap<>();
    private final Map<Long, List<LogEntry>> byValue = new HashMap<>();
    private final NavigableMap<Long, List<LogEntry>> byOffset = new TreeMap<>();
    private final Map<Integer, Replica> replicas = new HashMap<>();
    private final List<Drop> drops = new ArrayList<>();

    /** Replays the changes of one partition's files. */
    LogTree(List<FileChange> changes) {
        for (int i = 0; i < changes.size(); i++) {
            FileChange change = changes.get(i);
            Replica replica = replicas.computeIfAbsent(change.node(), _ -> new Replica());
            replica.files.apply(change);
            boolean stepContinues = i + 1 < changes.size()
                    && changes.get(i + 1).nanos() == change.nanos()
                    && changes.get(i + 1).node() == change.node();
            if (!stepContinues) {
                update(replica, change.node(), change.nanos());
            }
        }
    }

    private void update(Replica replica, int node, long nanos) {
        NavigableMap<Long, LogEntry> before = replica.log;
        replica.log = new TreeMap<>();
        replica.endOffsets.put(nanos, replica.files.endOffset());
        for (RecordBatch batch : replica.files.batches()) {
            if (replica.decoded.containsKey(batch)) {
                replica.decoded.get(batch).forEach(entry -> replica.log.put(entry.offset(), entry));
            } else {
                decode(batch, replica, node, nanos);
            }
        }
        for (LogEntry entry : before.values()) {
            if (!entry.equals(replica.log.get(entry.offset()))) {
                entry.dropped(node, nanos);
                boolean fromTail =
                        entry.offset() >= replica.files.endOffset() || replica.log.containsKey(entry.offset());
                drops.add(new Drop(entry, node, nanos, fromTail, replica.files.sizeBytes()));
            }
        }
        for (LogEntry entry : replica.log.values()) {
            if (!entry.equals(before.get(entry.offset()))) {
                entry.added(node, nanos);
            }
        }
    }

    private void decode(RecordBatch batch, Replica replica, int node, long nanos) {
        List<LogEntry> ofBatch = new ArrayList<>();
        batch.forEach(record -> {
            LogEntry entry = entries.computeIfAbsent(
                    Content.of(batch, record), content -> written(content, replica, node, nanos));
            ofBatch.add(entry);
            replica.log.put(entry.offset(), entry);
        });
        replica.decoded.put(batch, ofBatch);
    }

    private LogEntry written(Content content, Replica author, int node, long nanos) {
        NavigableMap<Long, LogEntry> earlier = author.log.headMap(content.offset(), false);
        LogEntry entry = new LogEntry(
                content, node, nanos, Optional.ofNullable(earlier.lastEntry()).map(Map.Entry::getValue));
        byOffset.computeIfAbsent(content.offset(), _ -> new ArrayList<>()).add(entry);
        byValue.computeIfAbsent(content.value(), _ -> new ArrayList<>()).add(entry);
        if (entry.isMarker()) {
            earlier.descendingMap().values().stream()
                    .filter(other -> other.content.producer() == content.producer())
                    .takeWhile(other -> other.content.kind() == Kind.TRANSACTIONAL)
                    .forEach(other -> other.markers.add(entry));
            // A cleanup may have removed records of the transaction while it was open.
            drops.stream()
                    .filter(drop -> drop.node() == node && !drop.fromTail())
                    .map(Drop::entry)
                    .filter(other -> other.content.producer() == content.producer()
                            && other.content.kind() == Kind.TRANSACTIONAL
                            && other.markers.isEmpty())
                    .forEach(other -> other.markers.add(entry));
        }
        return entry;
    }

    /** Returns the entries in the order in which they were written. */
    Collection<LogEntry> entries() {
        return entries.values();
    }

    /** Returns the log end offset of a replica at the end of the run. */
    long endOffset(int node) {
        return replicas.get(node).files.endOffset();
    }

    /** Returns the log end offsets of a replica, by the time from which it had them. */
    NavigableMap<Long, Long> endOffsets(int node) {
        return replicas.computeIfAbsent(node, _ -> new Replica()).endOffsets;
    }

    List<Drop> drops() {
        return drops;
    }

    List<LogEntry> copiesOf(long value) {
        return byValue.getOrDefault(value, List.of());
    }

    /** Returns the entries of all branches whose offsets lie strictly between two others. */
    List<LogEntry> between(long lowOffset, long highOffset) {
        return byOffset.subMap(lowOffset, false, highOffset, false).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Returns the entry that a client was told of. A retry can have the same offset in another epoch, so this is the
     * last one that was committed by then, or else the last one that was written.
     */
    Optional<LogEntry> find(long offset, long value, long nanos) {
        Predicate<LogEntry> fits = entry -> entry.writtenNanos <= nanos && (offset < 0 || entry.offset() == offset);
        return copiesOf(value).stream()
                .filter(fits)
                .max(Comparator.comparing((LogEntry entry) -> entry.committedNanos <= nanos)
                        .thenComparingLong(entry -> entry.writtenNanos));
    }
}
