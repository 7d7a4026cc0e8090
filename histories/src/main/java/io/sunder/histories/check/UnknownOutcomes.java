package io.sunder.histories.check;

import io.sunder.histories.check.FinalReads.PartitionFinalRead;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.BitSet;
import java.util.Optional;

/**
 * Finds the missing records of transactions that have an unknown outcome and had a record read. Under read_committed,
 * that read proves the commit, so all other records must become visible. They may do so later: the coordinator writes
 * the commit markers to one partition after another, and a partition returns nothing beyond an open transaction.
 *
 * <p>A record therefore counts as missing only in two cases. Either a reader passed the offset that the broker returned
 * for it. Or a complete final read, requested after that first read, lacks it, and either ended beyond its offset or
 * reached a record that was sent after that first read. Elapsed time proves nothing, because markers have no deadline.
 */
final class UnknownOutcomes {
    private final PartitionCheck partition;
    private final Records records;
    private final PartitionFindings found;

    private UnknownOutcomes(PartitionCheck partition) {
        this.partition = partition;
        this.records = partition.records();
        this.found = new PartitionFindings(partition);
    }

    static PartitionFindings check(PartitionCheck partition) {
        UnknownOutcomes check = new UnknownOutcomes(partition);
        if (partition.records().hasOperations() && partition.contract().isolation() == Isolation.READ_COMMITTED) {
            check.check();
        }
        return check.found;
    }

    private void check() {
        BitSet unread = new BitSet();
        for (int row = 0; row < records.size(); row++) {
            int operation = records.operation(row);
            if (operation != Records.NONE
                    && partition.transactions().unknown(operation)
                    && !records.wasRead(row)
                    && partition.torn().seen(operation)) {
                unread.set(row);
            }
        }
        if (!unread.isEmpty()) {
            findSkipped(unread);
            partition.finalRead().filter(PartitionFinalRead::complete).ifPresent(read -> {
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
        if (!found.reportedRecords().missing(row)) {
            Optional<String> deletion =
                    partition.allowances().deletion(records.claimedOffset(row), gaps.kind(gap), gaps.completed(gap));
            missing(row, deletion, gaps.completed(gap), ", but it was never consumed: " + partition.describeGap(gap));
        }
    }

    private void notInFinalRead(int row, PartitionFinalRead read, long latestSent) {
        long seen = partition.torn().firstSeen(records.operation(row));
        long offset = records.claimedOffset(row);
        if (found.reportedRecords().missing(row) || seen >= read.requestEvent()) {
            return;
        }
        if (latestSent > seen || (offset != Event.UNKNOWN_OFFSET && offset < read.targetOffset())) {
            Optional<String> deletion =
                    partition.allowances().deletion(offset, Gaps.Kind.FROM_BEGINNING, read.responseEvent());
            missing(row, deletion, read.responseEvent(), LostWrites.notFound(partition, read));
        } else {
            notYetVisible(row, read);
        }
    }

    /** Notes a record that must eventually become visible. The note makes the verdict unknown. */
    private void notYetVisible(int row, PartitionFinalRead read) {
        long seen = partition.torn().firstSeen(records.operation(row));
        found.note(
                AnomalyKind.UNSEEN,
                Optional.of("its transaction's marker may not have reached " + partition.name() + " yet"),
                () -> found.evidence(
                        records.claimedOffset(row),
                        row,
                        "value " + partition.value(row) + " was sent to " + partition.name()
                                + " in a transaction that must have committed, because another of its records was read ("
                                + partition.at(seen) + "), and the final read ended at " + read.targetOffset()
                                + " without it",
                        records.invoked(row),
                        seen,
                        read.responseEvent()));
    }

    private void missing(int row, Optional<String> deletion, long detectedEvent, String detail) {
        found.reportedRecords().addMissing(row, false);
        long committed = partition.torn().firstSeen(records.operation(row));
        Optional<String> clause = deletion.or(
                () -> partition.allowances().loss(row, records.claimedOffset(row), committed, detectedEvent));
        found.missing().add(new TornTransactions.Missing(partition, row, clause, detectedEvent, detail));
    }
}
