package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.RowsByOffset;
import io.sunder.histories.check.rule.Absence;
import io.sunder.histories.check.rule.Cleanup;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the missing records of transactions that have an unknown outcome and had a record read. Under read_committed,
 * that read proves the commit, so all other records must become visible. They may do so later: the coordinator writes
 * the commit markers to one partition after another, and a partition returns nothing beyond an open transaction.
 *
 * <p>A record is missing once a reader has passed it: the reader skipped its offset, or reached a record that was sent
 * after the transaction had ended. It is also missing if the final read lacks it and no open transaction can have held
 * that read back. Elapsed time proves nothing, because markers have no deadline.
 */
public final class UnknownOutcomes {
    private final PartitionCheck partition;
    private final Records records;
    private final Report report;
    private final HeldBackRecords heldBack;

    private UnknownOutcomes(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.records = partition.records();
        this.report = report;
        this.heldBack = new HeldBackRecords(partition, report);
    }

    public static void check(PartitionCheck partition, Report report) {
        UnknownOutcomes check = new UnknownOutcomes(partition, report);
        if (partition.records().hasOperations() && partition.contract().isolation() == Isolation.READ_COMMITTED) {
            check.check();
        }
    }

    private void check() {
        BitSet unread = new BitSet();
        for (int row = 0; row < records.size(); row++) {
            int operation = records.operation(row);
            if (operation != Records.NONE
                    && partition.transactions().unknown(operation)
                    && records.occurrences(row).intStream().noneMatch(records::wasRead)
                    && partition.scope().visible().seen(operation)) {
                unread.set(row);
            }
        }
        if (!unread.isEmpty()) {
            findSkipped(unread);
            findPassed(unread);
            partition.finalRead().ifPresent(read -> {
                long latestSent = records.latestSentRead(read.reached());
                unread.stream().forEach(row -> notInFinalRead(row, read, latestSent));
            });
        }
    }

    /** Reports the records whose returned offset a reader skipped. */
    private void findSkipped(BitSet unread) {
        RowsByOffset withClaimedOffset = new RowsByOffset(
                records,
                row -> unread.get(row) && records.claimedOffset(row) != Event.UNKNOWN_OFFSET,
                records::claimedOffset);
        Gaps gaps = partition.index().gaps();
        for (int gap = 0; withClaimedOffset.size() > 0 && gap < gaps.size(); gap++) {
            if (gaps.kind(gap) != Gaps.Kind.BETWEEN_POLLS_OF_GROUP) {
                int end = withClaimedOffset.firstAtOrBeyond(gaps.to(gap));
                for (int i = withClaimedOffset.firstAtOrBeyond(gaps.from(gap) + 1); i < end; i++) {
                    skipped(withClaimedOffset.row(i), gap, gaps);
                }
            }
        }
    }

    private void skipped(int row, int gap, Gaps gaps) {
        if (!partition.newlyReported().missing(row) && !partition.losses().mayBeOfEarlierLog(gap, row)) {
            missing(
                    row,
                    cleanup().deletion(row, partition.absence(gap)),
                    gaps.completed(gap),
                    ", but it was never consumed: " + partition.describeGap(gap));
        }
    }

    /** Reports the records that a complete read, or a reader without a recorded assignment, has passed. */
    private void findPassed(BitSet unread) {
        long highestOffset = partition.index().highestUnassignedRead();
        if (highestOffset >= 0) {
            findPassed(
                    unread,
                    records.latestSentRead(highestOffset + 1),
                    partition.index().highestUnassignedReadEvent());
        }
        partition.index().completeRead().ifPresent(read -> {
            long latestSent = IntStream.range(0, records.size())
                    .filter(row -> records.lastRead(row) > read.startEvent() && records.lastRead(row) < read.endEvent())
                    .mapToLong(records::invoked)
                    .max()
                    .orElse(Records.NONE);
            findPassed(unread, latestSent, read.endEvent());
        });
    }

    private void findPassed(BitSet unread, long latestSent, long detectedEvent) {
        String detail = ", but it was never consumed, although a consumer reached a record that was sent later ("
                + partition.at(detectedEvent) + ")";
        unread.stream()
                .filter(row -> !partition.newlyReported().missing(row) && latestSent > writtenBy(row))
                .forEach(
                        row -> missing(row, cleanup().deletion(row, Absence.by(detectedEvent)), detectedEvent, detail));
    }

    /**
     * Returns an event by which the record was in the log. A producer flushes all records before it requests the
     * commit.
     */
    private long writtenBy(int row) {
        int transaction = records.operation(row);
        long seen = partition.scope().visible().firstSeen(transaction);
        long completed = partition.transactions().completed(transaction);
        return completed == Records.NONE ? seen : Math.min(seen, completed);
    }

    private void notInFinalRead(int row, PartitionFinalRead read, long latestSent) {
        if (partition.newlyReported().missing(row) || writtenBy(row) >= read.requestEvent()) {
            return;
        }
        long offset = records.claimedOffset(row);
        boolean passed =
                latestSent > writtenBy(row) || (offset != Event.UNKNOWN_OFFSET && offset < read.targetOffset());
        if (passed || (isClosedHere(row, read) && !mayBeHeldByAnother(row))) {
            missing(row, cleanup().inFinalRead(row, read), read.responseEvent(), LostWrites.notFound(partition, read));
        } else {
            notYetVisible(row, read);
        }
    }

    /** Returns whether the final read found another record of the transaction, whose marker has therefore arrived. */
    private boolean isClosedHere(int row, PartitionFinalRead read) {
        return records.firstBetween(
                        0,
                        read.targetOffset(),
                        other -> records.operation(other) == records.operation(row) && records.wasRead(other))
                != Records.NONE;
    }

    private boolean mayBeHeldByAnother(int row) {
        return IntStream.range(0, records.size())
                .anyMatch(other -> records.inTransaction(other)
                        && records.operation(other) != records.operation(row)
                        && !records.wasRead(other));
    }

    /** Reports a record that must eventually become visible. */
    private void notYetVisible(int row, PartitionFinalRead read) {
        long seen = partition.scope().visible().firstSeen(records.operation(row));
        heldBack.report(
                read,
                Optional.of("its transaction's marker may not have reached " + partition.name() + " yet"),
                ruling -> partition.anomaly(
                        AnomalyKind.UNSEEN,
                        ruling,
                        records.claimedOffset(row),
                        row,
                        () -> "value " + partition.value(row) + " was sent to " + partition.name()
                                + " in a transaction that must have committed, because another of its records was read ("
                                + partition.at(seen) + "), and the final read ended at " + read.targetOffset()
                                + " without it",
                        records.invoked(row),
                        seen,
                        read.responseEvent()));
    }

    private Cleanup cleanup() {
        return partition.rules().cleanup();
    }

    private void missing(int row, Ruling deletion, long detectedEvent, String detail) {
        Ruling ruling = deletion.or(() -> partition.losses().ofVisibleRecord(row, detectedEvent));
        partition.markMissing(row, deletion, ruling);
        partition.scope().missing().add(new MissingRecord(partition.number(), row, ruling, detectedEvent, detail));
    }
}
