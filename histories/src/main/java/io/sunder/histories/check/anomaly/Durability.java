package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex.CompleteRead;
import io.sunder.histories.check.index.PartitionIndex.ReaderSpan;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.RecordCounts;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts what became of every acknowledged record of a partition. The count does not depend on who had read a record,
 * or under which kind of anomaly its loss is listed. A lost record that no checker has reported as missing gets a
 * finding. Only the loss that is proven here violates the default requirements.
 */
public final class Durability {
    /** What became of a record. If it has several copies, the first of their fates in this order applies. */
    private enum Fate {
        SERVED,
        UNDECIDED,
        LOST,
        /** Retention, compaction or a requested deletion was entitled to remove it. */
        DELETED
    }

    private final PartitionCheck partition;
    private final Records records;
    private final ReportedRecords reported;
    private final Report report;

    /** The rows whose offsets the final reader passed without receiving a record. */
    private final BitSet skipped = new BitSet(0);

    /** The most lenient ruling with which the loss of a record has been reported, by the row of its original. */
    private final Map<Integer, Ruling> excused = new HashMap<>();

    /** For each offset of the final log, the latest send of the records up to it. Built on first use. */
    private @Nullable NavigableMap<Long, Long> survivorSends;

    private Durability(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.records = partition.records();
        this.reported = partition.reportedRecords();
        this.report = report;
        Gaps gaps = partition.index().gaps();
        partition
                .finalRead()
                .ifPresent(read -> IntStream.range(0, gaps.size())
                        .filter(gap -> read.includes(gaps, gap))
                        .forEach(gap -> partition.forEachSkipped(gap, skipped::set)));
    }

    /** Call this after the checkers that find missing records. */
    public static void check(PartitionCheck partition, Report report) {
        Durability check = new Durability(partition, report);
        partition.possibleLosses().forEach(check::decide);
        partition.possibleLosses().clear();
        check.count(report);
    }

    /** Reports a finding that was held back. Its record is not lost if it was aborted, or if a copy remains. */
    private void decide(PossibleLoss loss) {
        int row = records.isCopy(loss.row()) ? records.original(loss.row()) : loss.row();
        boolean lost = !records.failed(row) && fateOfRecord(row) == Fate.LOST;
        report.add(loss.anomaly().unprovenIf(!lost));
        if (lost) {
            excused.merge(row, loss.ruling(), (first, later) -> first.or(() -> later));
        }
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
                        partition.index().completeRead().stream().map(CompleteRead::startEvent))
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

    private void count(Report report) {
        long served = 0;
        long acknowledged = 0;
        RecordCounts missing = RecordCounts.NONE;
        for (int row = 0; row < records.size(); row++) {
            if (records.acked(row) && !records.isCopy(row)) {
                acknowledged++;
                Fate fate = fateOfRecord(row);
                if (fate == Fate.SERVED) {
                    served++;
                } else if (fate == Fate.UNDECIDED) {
                    missing = missing.plus(new RecordCounts(0, 0, 0, 0, 1));
                } else if (fate == Fate.LOST) {
                    boolean read = records.occurrences(row).intStream().anyMatch(records::wasRead);
                    boolean forbidden = report.isViolation(report(row).anomalyClass());
                    missing = missing.plus(new RecordCounts(0, 1, forbidden ? 1 : 0, read ? 1 : 0, 0));
                }
            }
        }
        report.add(missing.plus(new RecordCounts(acknowledged, 0, 0, 0, 0)));
        report.compared(Guarantee.DURABILITY, served, "record");
    }

    private Fate fateOfRecord(int row) {
        return records.duplicated(row) ? fateOfCopies(row) : fate(row);
    }

    /** A copy that was rightly deleted was not lost, whatever became of the others. */
    private Fate fateOfCopies(int row) {
        return records.occurrences(row)
                .intStream()
                .mapToObj(this::fate)
                .map(fate -> fate == Fate.DELETED ? Fate.SERVED : fate)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private Fate fate(int row) {
        PartitionFinalRead read = partition.finalRead().orElse(null);
        if (read != null && isReturnedBy(read, row)) {
            // Another consumer may still return a truncated record, so two records can be read at an offset that late.
            return isContested(row, read.seekEvent()) ? Fate.UNDECIDED : Fate.SERVED;
        }
        return read != null && records.completed(row) < read.requestEvent()
                ? fateOfAbsent(read, row)
                : fateWithoutFinalRead(row);
    }

    /** Returns whether the final reader received a record at the row's offset, and the row was read in that period. */
    private boolean isReturnedBy(PartitionFinalRead read, int row) {
        return records.lastRead(row) > read.seekEvent()
                && records.offset(row) < read.reached()
                && !skipped.get(row)
                && !(records.conflicting(row)
                        && isLost(row)
                        && !partition.evidence().survived(row));
    }

    private boolean isLost(int row) {
        return reported.lost(row) || reported.replaced(row);
    }

    /** Other violations, such as a duplicate, say nothing about a record's absence, and cannot stand for its loss. */
    private boolean isAbsentByViolation(int row) {
        return partition.hasViolation(row) && (isLost(row) || records.conflicting(row));
    }

    /** Decides on a record that was acknowledged before the final read, and that the final reader did not receive. */
    private Fate fateOfAbsent(PartitionFinalRead read, int row) {
        long offset = records.offset(row);
        boolean readLater = records.lastRead(row) > read.requestEvent() && !isLost(row);
        if (offset >= read.targetOffset()) {
            boolean heldBack =
                    !partition.rules().endOffsets().heldBack(row, read).isForbidden();
            if (readLater) {
                // The reader may have fetched it long before, if a truncation can have removed it.
                return heldBack
                                || partition
                                        .losses()
                                        .ofRecord(row, read.responseEvent())
                                        .isForbidden()
                        ? Fate.SERVED
                        : Fate.UNDECIDED;
            }
            // A record that nothing has replaced may still be in the log, behind an open transaction or unreplicated.
            boolean mayBePending = !isLost(row) || (heldBack && records.wasRead(row) && !records.conflicting(row));
            boolean disproved = heldBack ? isAbsentByViolation(row) : partition.hasViolation(row);
            return mayBePending && !disproved ? Fate.UNDECIDED : Fate.LOST;
        }
        if (isLost(row) || records.rowsAt(offset).intStream().anyMatch(other -> isReturnedBy(read, other))) {
            return Fate.LOST;
        }
        return switch (partition.rules().cleanup().inFinalRead(row, read).answer()) {
            case PERMITTED -> isOfDiscardedLog(row) ? Fate.LOST : Fate.DELETED;
            case UNDECIDED -> isOfDiscardedLog(row) ? Fate.LOST : Fate.UNDECIDED;
            case FORBIDDEN -> readLater ? Fate.UNDECIDED : Fate.LOST;
        };
    }

    /** Returns whether the final log has, at a lower offset, a record that was sent after this one was acknowledged. */
    private boolean isOfDiscardedLog(int row) {
        if (survivorSends == null) {
            NavigableMap<Long, Long> sends = new TreeMap<>();
            IntStream.range(0, partition.index().sendsOutOfOrder() ? records.size() : 0)
                    .filter(partition.evidence()::survived)
                    .forEach(survivor -> sends.merge(records.offset(survivor), records.invoked(survivor), Math::max));
            long[] latest = {Records.NONE};
            sends.replaceAll((offset, event) -> latest[0] = Math.max(latest[0], event));
            survivorSends = sends;
        }
        Map.Entry<Long, Long> below = survivorSends.lowerEntry(records.offset(row));
        return records.ackedWithOffset(row) && below != null && below.getValue() > records.completed(row);
    }

    /** Returns whether another record that is not known to be lost was read at the same offset after an event. */
    private boolean isContested(int row, long event) {
        return records.conflicting(row)
                && records.rowsAt(records.offset(row))
                        .intStream()
                        .anyMatch(other -> other != row && records.lastRead(other) > event && !isLost(other));
    }

    /** A history that requires no final read, such as an imported one, shows that a record was served by any read. */
    private Fate fateWithoutFinalRead(int row) {
        if (reported.missing(row)) {
            return isLost(row) ? Fate.LOST : reported.mayBeLost(row) ? Fate.UNDECIDED : Fate.DELETED;
        }
        if (partition.history().wasDeletedOnRequest(partition.number())) {
            return Fate.DELETED;
        }
        boolean awaitsFinalRead =
                partition.history().requiresFinalRead() && partition.finalRead().isEmpty();
        return records.wasRead(row) && !awaitsFinalRead && !isContested(row, records.lastRead(row))
                ? Fate.SERVED
                : Fate.UNDECIDED;
    }

    /**
     * Reports a lost record that has no finding as a loss yet, and passes it on if its transaction may be torn. Returns
     * the ruling on the loss.
     */
    private Ruling report(int row) {
        long detectedEvent = partition
                .finalRead()
                .map(PartitionFinalRead::responseEvent)
                .orElse(partition.history().summary().events() - 1);
        String detail = ", but it is no longer in the log";
        boolean violation = records.occurrences(row).intStream().anyMatch(partition::hasViolation);

        Ruling truncated = partition
                .losses()
                .ofVisibleRecord(row, detectedEvent)
                .or(() -> Ruling.undecided(
                        "the history does not show whether cleanup or a truncation removed the record"));
        Ruling ruling = violation ? Ruling.FORBIDDEN : excused.getOrDefault(row, truncated);
        if (!records.occurrences(row).intStream().allMatch(reported::missing)) {
            ruling = partition.losses().ofVisibleRecord(row, detectedEvent);

            boolean explained = records.occurrences(row).intStream().anyMatch(this::isAbsentByViolation);
            report.add(LostWrites.evidence(LostWrites.kind(ruling), ruling, partition, row, detail, detectedEvent)
                    .consequenceIf(explained));
        } else if (!violation && !excused.containsKey(row)) {
            // The record was reported as deleted, but a truncation had removed it earlier.

            report.add(LostWrites.evidence(LostWrites.kind(ruling), ruling, partition, row, detail, detectedEvent)
                    .consequenceIf(true));
        }
        if (records.inTransaction(row)) {
            partition.scope().lost().add(new MissingRecord(partition.number(), row, ruling, detectedEvent, detail));
        }
        return ruling;
    }
}
