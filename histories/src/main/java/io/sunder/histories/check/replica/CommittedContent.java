package io.sunder.histories.check.replica;

import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.index.ObservedLog;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.event.TransactionEntry;
import io.sunder.histories.history.read.Event;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a replica that differs from the others in what it counts as committed, although no offset holds two values: in
 * a transaction marker, or in the latest value of a record key. The log cleaner works on each replica independently,
 * so a missing offset is a difference only if the cleaner cannot have removed it. The cleaner removes a marker only
 * after the records of its transaction, and a tombstone only after the older records of its key (Kafka's
 * {@code Cleaner}). It does not wait for replicas, so one that is offline for {@code delete.retention.ms} misses both.
 */
final class CommittedContent {
    private final PartitionCheck partition;
    private final Records records;
    private final List<Log> logs;
    private final boolean compacts;

    /** The content of {@code log} at an offset contradicts the event {@code witnessEvent}. */
    record Difference(ObservedLog log, long witnessEvent, long offset, String text) {}

    /** A committed record, and the event that showed it. */
    private record Witness(long offset, int row, long event) {}

    /** A replica's log with its transactional entries by offset, and the marker of each transactional record. */
    private record Log(ObservedLog observed, Map<Long, TransactionEntry> entries, Map<Long, TransactionEntry> markers) {
        static Log of(ObservedLog log) {
            Map<Long, TransactionEntry> entries = new HashMap<>();
            log.transactions().forEach(entry -> entries.put(entry.offset(), entry));
            return new Log(log, entries, TransactionEntry.markersByRecord(log.transactions()));
        }

        boolean covers(long offset) {
            return observed.start() <= offset && offset < observed.highWatermark();
        }

        boolean hasRecord(long offset) {
            int position = observed.atOrBeyond(offset);
            return position < observed.size() && observed.offset(position) == offset;
        }

        boolean lacks(long offset) {
            return covers(offset) && !hasRecord(offset) && !entries.containsKey(offset);
        }

        boolean isCommitted(long offset) {
            return !entries.containsKey(offset)
                    || (markers.containsKey(offset) && markers.get(offset).type() == TransactionEntry.Type.COMMIT);
        }

        String describe(long offset) {
            TransactionEntry entry = entries.get(offset);
            String content = entry == null
                    ? (hasRecord(offset) ? "a record outside any transaction" : "nothing")
                    : (entry.isMarker() ? "the " + entry.type().json() + " marker" : "a transactional record")
                            + " of producer id " + entry.producerId();
            return content + " on replica " + observed.replica();
        }
    }

    private CommittedContent(PartitionCheck partition, List<ObservedLog> logs) {
        this.partition = partition;
        this.records = partition.records();
        this.logs = logs.stream().map(Log::of).toList();
        this.compacts = partition.contract().cleanupPolicy() != Contract.CleanupPolicy.DELETE;
    }

    /** Returns the first difference among logs that were read after the last heal. */
    static Optional<Difference> firstDifference(PartitionCheck partition, List<ObservedLog> logs) {
        CommittedContent content = new CommittedContent(partition, logs);
        return content.inTransactions().or(content::inVisibleRecords).or(content::inLatestValues);
    }

    private Optional<Difference> inTransactions() {
        for (Log log : logs) {
            for (TransactionEntry entry : log.observed.transactions()) {
                for (Log other : logs) {
                    Optional<Difference> difference = log.covers(entry.offset()) && other.covers(entry.offset())
                            ? compare(log, entry, other)
                            : Optional.empty();
                    if (difference.isPresent()) {
                        return difference;
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Difference> compare(Log log, TransactionEntry entry, Log other) {
        long offset = entry.offset();
        TransactionEntry marker = log.markers.get(offset);
        if (entry.equals(other.entries.get(offset))) {
            return marker != null && log.covers(marker.offset()) && other.lacks(marker.offset())
                    ? difference(
                            log, other, marker.offset(), ", which still has offset " + offset + " of that transaction")
                    : Optional.empty();
        }
        if (!other.lacks(offset) || !compacts) {
            return difference(log, other, offset, "");
        }
        if (entry.isMarker()) {
            return Optional.empty();
        }
        if (marker == null && log.observed.highWatermark() >= other.observed.highWatermark()) {
            return difference(
                    log, other, offset, ", which has cleaned the transaction that is still open on the former");
        }
        int row = rowAt(log, offset);
        return log.isCommitted(offset) && row != Records.NONE && records.failed(row)
                ? difference(
                        log,
                        other,
                        offset,
                        "; the transaction aborted, but the former commits it at offset "
                                + Objects.requireNonNull(marker).offset())
                : Optional.empty();
    }

    private Optional<Difference> difference(Log log, Log other, long offset, String detail) {
        return Optional.of(new Difference(
                log.observed,
                other.observed.event(),
                offset,
                "offset " + offset + " of " + partition.name() + " holds " + log.describe(offset) + " and "
                        + other.describe(offset) + detail));
    }

    /** Finds a replica that has aborted a record of the final read. */
    private Optional<Difference> inVisibleRecords() {
        for (Log log : partition.contract().isolation() == Contract.Isolation.READ_COMMITTED ? logs : List.<Log>of()) {
            for (TransactionEntry entry : log.observed.transactions()) {
                TransactionEntry marker = log.markers.get(entry.offset());
                int row = rowAt(log, entry.offset());
                if (marker != null
                        && marker.type() == TransactionEntry.Type.ABORT
                        && log.covers(marker.offset())
                        && row != Records.NONE
                        && partition.isConsistent(row)
                        && partition.evidence().survived(row)
                        && records.offset(row) == entry.offset()) {
                    return Optional.of(new Difference(
                            log.observed,
                            records.lastRead(row),
                            marker.offset(),
                            "offset " + marker.offset() + " of " + partition.name() + " holds "
                                    + log.describe(marker.offset())
                                    + ", but consumers read value " + partition.value(row) + " of that transaction ("
                                    + partition.at(records.lastRead(row)) + ")"));
                }
            }
        }
        return Optional.empty();
    }

    private int rowAt(Log log, long offset) {
        return log.hasRecord(offset)
                ? records.rowOf(log.observed.value(log.observed.atOrBeyond(offset)))
                : Records.NONE;
    }

    private long recordKey(int row) {
        return row == Records.NONE
                ? Event.NO_RECORD_KEY
                : partition.index().sendAttributes().recordKey(records.original(row));
    }

    private Optional<Difference> inLatestValues() {
        if (!compacts || logs.isEmpty() || !partition.index().sendAttributes().hasRecordKeys()) {
            return Optional.empty();
        }
        Map<Long, Witness> latest = new HashMap<>();
        logs.forEach(log -> committedRecords(log).forEach(witness -> keepLatest(latest, witness)));
        consumedRecords().forEach(witness -> keepLatest(latest, witness));
        acknowledgedTombstones().forEach(witness -> keepLatest(latest, witness));
        List<Witness> inOrder = latest.values().stream()
                .sorted(Comparator.comparingLong(Witness::offset))
                .toList();
        for (Log log : logs) {
            Map<Long, Witness> own = new HashMap<>();
            committedRecords(log).forEach(witness -> keepLatest(own, witness));
            long lastUnknownOffset = lastUnknownOffset(log);
            for (Witness witness : inOrder) {
                Optional<String> problem = log.lacks(witness.offset)
                        ? missing(witness, Optional.ofNullable(own.get(recordKey(witness.row))), lastUnknownOffset)
                        : Optional.empty();
                if (problem.isPresent()) {
                    return Optional.of(new Difference(
                            log.observed,
                            witness.event,
                            witness.offset,
                            "replica " + log.observed.replica() + " lacks " + describe(witness) + problem.get()));
                }
            }
        }
        return Optional.empty();
    }

    private void keepLatest(Map<Long, Witness> byKey, Witness witness) {
        if (recordKey(witness.row) != Event.NO_RECORD_KEY) {
            byKey.merge(recordKey(witness.row), witness, (one, other) -> other.offset > one.offset ? other : one);
        }
    }

    private Stream<Witness> committedRecords(Log log) {
        ObservedLog observed = log.observed;
        return IntStream.range(0, observed.size())
                .filter(i -> log.covers(observed.offset(i)) && log.isCommitted(observed.offset(i)))
                .mapToObj(i -> new Witness(observed.offset(i), records.rowOf(observed.value(i)), observed.event()))
                .filter(witness -> witness.row != Records.NONE
                        && (log.entries.containsKey(witness.offset)
                                ? !records.failed(witness.row)
                                : !mayBeAborted(witness.row)));
    }

    /** A replica's log need not show its transactions, so the outcome that the producer saw also counts. */
    private boolean mayBeAborted(int row) {
        return records.inTransaction(row) && !partition.transactions().committed(records.operation(row));
    }

    /** With {@code read_uncommitted}, a read proves a commit only if the partition has no transactions. */
    private Stream<Witness> consumedRecords() {
        boolean committedOnly = partition.contract().isolation() == Contract.Isolation.READ_COMMITTED
                || (!records.hasOperations() && logs.stream().allMatch(log -> log.entries.isEmpty()));
        return IntStream.range(0, committedOnly ? records.size() : 0)
                .filter(row -> partition.isConsistent(row)
                        && !partition.reportedRecords().lost(row))
                .filter(row -> records.offset(row) != Event.UNKNOWN_OFFSET)
                .mapToObj(row -> new Witness(records.offset(row), row, records.firstRead(row)));
    }

    /** A tombstone may expire before any client has read it. */
    private Stream<Witness> acknowledgedTombstones() {
        return IntStream.range(0, records.size())
                .filter(row -> partition.evidence().isTombstone(row) && records.ackedWithOffset(row))
                .filter(row -> partition.evidence().acks(row) == Contract.Acks.ALL && !records.conflicting(row))
                .filter(row -> !partition.hasViolation(row)
                        && !partition.reportedRecords().lost(row))
                .mapToObj(row -> new Witness(records.offset(row), row, records.completed(row)));
    }

    /** Returns the highest offset that the log lacks and whose record key no event shows, or -1. */
    private long lastUnknownOffset(Log log) {
        long offset = log.observed.highWatermark() - 1;
        while (offset >= log.observed.start() && (!log.lacks(offset) || isKnown(offset))) {
            offset--;
        }
        return offset < log.observed.start() ? -1 : offset;
    }

    private boolean isKnown(long offset) {
        return recordKey(records.at(offset)) != Event.NO_RECORD_KEY
                || logs.stream().anyMatch(log -> log.hasRecord(offset) || log.entries.containsKey(offset));
    }

    /** Returns why the cleaner cannot have removed the latest known record of a key, if it cannot. */
    private Optional<String> missing(Witness witness, Optional<Witness> older, long lastUnknownOffset) {
        if (older.isPresent()) {
            return Optional.of(", but still has the older value " + partition.value(older.get().row) + " at offset "
                    + older.get().offset);
        }
        if (isTombstone(witness) || partition.history().recordsSends()) {
            return Optional.empty(); // if the sends are known, the comparison of records finds a missing latest value
        }
        // An unknown offset may have held a tombstone, unless a replica has passed it and still has the record.
        long firstPossibleOffset = logs.stream()
                .filter(log -> log.hasRecord(witness.offset))
                .mapToLong(log -> log.observed.highWatermark())
                .reduce(witness.offset + 1, Math::max);
        return lastUnknownOffset >= firstPossibleOffset
                ? Optional.empty()
                : Optional.of(", and has no later record of that key; either it lost the record, or the key was deleted"
                        + " and another replica lacks the tombstone");
    }

    private boolean isTombstone(Witness witness) {
        return partition.evidence().isTombstone(witness.row);
    }

    private String describe(Witness witness) {
        return (isTombstone(witness) ? "the tombstone" : "value " + partition.value(witness.row)) + " at offset "
                + witness.offset + " of " + partition.name() + " (" + partition.at(witness.event)
                + "), the latest record of key " + partition.text(recordKey(witness.row));
    }
}
