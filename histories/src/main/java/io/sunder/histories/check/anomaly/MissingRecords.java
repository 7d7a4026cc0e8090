package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.anomaly.Disappearance.Basis;
import io.sunder.histories.check.anomaly.Fates.Fate;
import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.PartitionIndex.ReaderSpan;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Judgement.Note;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.UnknownReason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports and counts the {@link Fates} of a partition's records. The kind of a finding says who had seen the missing
 * record: {@code vanished-read} if a consumer had, {@code torn-txn} if a consumer saw another part of its transaction,
 * and otherwise {@code lost-write} or {@code legal-loss}. An unread record is {@code unseen} if nothing shows that it
 * is missing. The count of lost records does not depend on the kind, and only such a record violates the default
 * requirements.
 */
public final class MissingRecords {
    private final PartitionCheck partition;
    private final Records records;
    private final Report report;
    private final Fates fates;
    private @Nullable List<Ruling> hanging;

    private MissingRecords(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.records = partition.records();
        this.report = report;
        this.fates = new Fates(partition);
    }

    /** Reports the missing records, and the conflicts and duplicates, which can stand for a loss or follow from it. */
    public static void check(PartitionCheck partition, Report report) {
        MissingRecords check = new MissingRecords(partition, report);
        Fates fates = check.fates;
        Optional<String> mismatch = partition.history().valueMismatch();
        if (mismatch.isPresent()) {
            report.add(new UnknownReason(UnknownReason.Kind.NO_COMMON_VALUE, mismatch.get()));
            check.count();
            return;
        }
        fates.doubted().filter(fates::precedesConflicts).forEach(check::report);
        partition.endCheck();
        OffsetConflicts.check(partition, fates, report);
        partition.endCheck();
        fates.doubted().filter(row -> !fates.precedesConflicts(row)).forEach(check::report);
        check.count();
    }

    /** Returns the kind of the loss of an acknowledged record that no consumer had received. */
    public static AnomalyKind kind(Ruling ruling) {
        return ruling.isPermitted() ? AnomalyKind.LEGAL_LOSS : AnomalyKind.LOST_WRITE;
    }

    private void report(int row) {
        Optional<Disappearance> gone = fates.disappearance(row);
        if (gone.isPresent()) {
            missing(row, gone.get());
        } else if (!records.wasRead(row) && !records.duplicated(row)) {
            unseen(row);
        }
    }

    private void missing(int row, Disappearance gone) {
        Ruling ruling = gone.ruling();
        boolean lost = fates.of(row) == Fate.LOST;
        boolean listedElsewhere = gone.basis() == Basis.CONFLICT
                || gone.basis() == Basis.SKIPPED_ONCE
                || (records.conflicting(row) && partition.hasViolation(row));
        if (!lost && (listedElsewhere || partition.hasViolation(row))) {
            return; // the record has another finding, and a copy of it remains
        } else if (!listedElsewhere) {
            partition.newlyReported().addMissing(row, gone.deletion().anomalyClass());
            partition.newlyReported().add(row, ruling.anomalyClass());
        }
        boolean vanished = records.wasRead(row) && gone.basis() != Basis.WHOLE_LOG;
        if (!vanished && !lost && records.duplicated(row) && ruling.isPermitted()) {
            return; // a retry has replaced a copy that no consumer had received
        }
        boolean misrouted = !vanished && isPhantomElsewhere(records.value(row));
        boolean torn = !vanished
                && !misrouted
                && !(listedElsewhere && records.acked(row))
                && partition.history().visibleTransactions().seen(records.operation(row));
        if (torn || (lost && records.acked(row) && records.inTransaction(row))) {
            (torn ? partition.scope().missing() : partition.scope().lost())
                    .add(new MissingRecord(partition.number(), row, ruling, gone.event(), gone.detail()));
        }
        // Skip an unacknowledged record whose absence another violation covers: it may never have been in the log.
        if (records.acked(row) || (vanished && !(listedElsewhere && ruling.isForbidden()))) {
            AnomalyKind kind = vanished ? AnomalyKind.VANISHED_READ : kind(ruling);
            report.add(anomaly(kind, ruling, row, gone.detail(), gone.event())
                    .consequenceIf(listedElsewhere || misrouted || torn)
                    .unprovenIf(!lost));
        }
    }

    /** Reports an unread record of which nothing shows that it is missing. That makes the verdict unknown. */
    private void unseen(int row) {
        Optional<PartitionFinalRead> read = fates.absences().finalReadAfter(row);
        Ruling requested = fates.requestedDeletion(row);
        boolean deleted = requested.isPermitted();
        boolean settled = partition.history().visibleTransactions().provesCommit(records.operation(row));
        if (read.isPresent()) {
            heldBack(row, read.get());
        } else if (records.acked(row) && deleted) {
            Supplier<String> detail = () -> "no consumer read it before it was deleted";
            report.add(anomaly(AnomalyKind.LEGAL_LOSS, requested, row, detail, Records.NONE));
        } else if (records.acked(row) || (settled && !deleted)) {
            Supplier<String> detail = () -> "no consumer read it or read past it";
            report.add(anomaly(AnomalyKind.UNSEEN, new Note(Optional.empty()), row, detail, Records.NONE));
        }
    }

    /**
     * No read_committed consumer will pass a hanging transaction, so the clause that permits one also permits the
     * unseen records behind it. If it is a violation, it accounts for those records.
     */
    private void heldBack(int row, PartitionFinalRead read) {
        if (hanging == null) {
            hanging = partition.contract().isolation() == Isolation.READ_COMMITTED
                    ? HangingTransactions.hiding(partition, read.knownEndOffset())
                    : List.of();
        }
        Ruling ruling = Ruling.anyOf(hanging.stream());
        if (hanging.isEmpty() || !ruling.isForbidden()) {
            report.add(anomaly(
                    AnomalyKind.UNSEEN,
                    ruling.isPermitted() ? ruling : new Note(fates.absences().pending(row, read)),
                    row,
                    () -> "the final read ended before it at " + read.knownEndOffset(),
                    read.responseEvent()));
        }
    }

    private void count() {
        long served = 0;
        long onlySent = 0;
        boolean unconfirmed = false;
        RecordCounts others = RecordCounts.NONE;
        for (int row = 0; row < records.size(); row++) {
            if (records.acked(row) && !records.isCopy(row)) {
                onlySent += partition.evidence().acks(row) == Acks.NONE ? 1 : 0;
                switch (fates.of(row)) {
                    case SERVED -> served++;
                    case DELETED -> others = others.plus(new RecordCounts(1, 0, 0, 0, 0));
                    case UNDECIDED -> {
                        others = others.plus(new RecordCounts(1, 0, 0, 0, 1));
                        unconfirmed |= records.occurrences(row).intStream().anyMatch(fates::precedesLastFault);
                    }
                    case LOST -> {
                        boolean read = records.occurrences(row).intStream().anyMatch(records::wasRead);
                        others = others.plus(new RecordCounts(1, 1, isForbidden(row) ? 1 : 0, read ? 1 : 0, 0));
                    }
                }
            }
        }
        report.add(others.plus(new RecordCounts(served, 0, 0, 0, 0, onlySent)));
        report.compared(Guarantee.DURABILITY, served, "record");
        if (!partition.history().recordsSends()) {
            report.compared(Guarantee.DURABILITY, readAgain(), "record", "%s read again");
        }
        if (unconfirmed) {
            report.add(UnknownReason.unread(
                    UnknownReason.Kind.NOT_READ_AFTER_FAULT,
                    "records were not read again after the last fault (" + partition.at(fates.lastFaultEvent())
                            + "), which may have lost them",
                    List.of(partition.name())));
        }
    }

    /** Counts the records without an acknowledgement that an earlier read and the final read both have. */
    private long readAgain() {
        return partition.finalRead().stream()
                .flatMapToInt(read -> IntStream.range(0, records.size())
                        .filter(row -> !records.acked(row) && records.firstRead(row) < read.seekEvent()))
                .filter(row -> fates.absences().isInFinalRead(row) && fates.of(row) == Fate.SERVED)
                .count();
    }

    private boolean isForbidden(int row) {
        return records.occurrences(row)
                .intStream()
                .anyMatch(copy -> report.isViolation(
                        fates.disappearance(copy).orElseThrow().ruling().anomalyClass()));
    }

    /**
     * Returns the last event that read an acknowledged record which no final read has verified. Such a record may have
     * been lost since. A history that requires a final read has none, because the record is then undecided.
     */
    public static Optional<Long> lastUnverifiedRead(PartitionCheck partition) {
        HistoryIndex history = partition.history();
        boolean readAfterHeal =
                history.faults().lastEnd().isPresent() && partition.finalRead().isPresent();
        if (history.requiresFinalRead() || readAfterHeal) {
            return Optional.empty();
        }
        long finalReadEvent = Stream.concat(
                        partition.index().readerSpans().stream().map(ReaderSpan::fetchedAfterEvent),
                        partition.finalRead().stream().map(PartitionFinalRead::seekEvent))
                .filter(partition::followsAllChanges)
                .min(Comparator.naturalOrder())
                .orElse(EventIndex.NEVER);
        Records records = partition.records();
        return IntStream.range(0, records.size())
                .filter(row -> records.acked(row)
                        && records.wasRead(row)
                        && !partition.reportedRecords().missing(row))
                .mapToObj(records::lastRead)
                .filter(event -> event < finalReadEvent)
                .max(Comparator.naturalOrder());
    }

    /** Returns whether a value was read in a partition to which it was not sent, which is a violation of its own. */
    private boolean isPhantomElsewhere(long value) {
        HistoryIndex history = partition.history();
        for (int other = 0; history.recordsSends() && other < history.partitionCount(); other++) {
            Records candidate = history.partition(other).records();
            boolean possible = other != partition.number() && candidate.unsentValues() > 0;
            int row = possible ? candidate.rowOf(value) : Records.NONE;
            if (row != Records.NONE && candidate.wasRead(row) && !candidate.sent(row)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a finding that says how a record was seen, followed by the clause that shows it missing. */
    private Anomaly anomaly(AnomalyKind kind, Judgement ruling, int row, Supplier<String> detail, long detectedEvent) {
        boolean wasRead = records.wasRead(row);
        long seenEvent = wasRead ? records.firstRead(row) : records.completed(row);
        long sendEvent = wasRead ? Records.NONE : records.invoked(row);
        Supplier<String> text = () -> describe(row) + " (" + partition.at(Math.max(seenEvent, sendEvent))
                + (wasRead ? ") and is now missing: " : "), but ") + detail.get();
        return partition
                .anomaly(kind, ruling, records.offset(row), row, text, sendEvent, seenEvent, detectedEvent)
                .withContext(
                        wasRead ? records.lastRead(row) : sendEvent,
                        detectedEvent == Records.NONE ? seenEvent : detectedEvent);
    }

    private String describe(int row) {
        String seen;
        String acknowledged = partition.evidence().acks(row) == Acks.NONE ? "sent" : "acknowledged";
        if (records.wasRead(row)) {
            seen = records.acked(row) ? acknowledged + " and read" : "read";
        } else {
            seen = records.acked(row) ? acknowledged : "sent, in a transaction that must have committed,";
        }
        long offset = records.offset(row);
        return "value " + partition.value(row) + " was " + seen
                + (offset == Event.UNKNOWN_OFFSET ? " at an unknown offset" : " at offset " + offset) + " of "
                + partition.name();
    }
}
