package io.sunder.histories.check;

import io.sunder.histories.check.FinalReads.PartitionFinalRead;
import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.AnomalyKind;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import java.util.Optional;

/**
 * Detects {@code vanished-read}: a record was read and is later missing or replaced. The proof is a reader that moved
 * to the beginning after the record's last read, or two other readers that both skip it. A single continuing reader
 * that skips it does not prove a loss; see {@link PollOrder}. There is one finding per record.
 */
final class VanishedReads {
    private final PartitionCheck partition;
    private final Records records;
    private final Gaps gaps;
    private final PartitionFindings found;
    /** For each row, the first process that skipped the record after its last read. */
    private final Int2LongOpenHashMap skippedBy = new Int2LongOpenHashMap(0);

    private VanishedReads(PartitionCheck partition) {
        this.partition = partition;
        this.records = partition.records();
        this.gaps = partition.index().gaps();
        this.found = new PartitionFindings(partition);
        skippedBy.defaultReturnValue(Records.NONE);
    }

    static PartitionFindings check(PartitionCheck partition) {
        VanishedReads check = new VanishedReads(partition);
        for (int gap = 0; gap < check.gaps.size(); gap++) {
            check.checkGap(gap);
        }
        partition.finalRead().filter(PartitionFinalRead::complete).ifPresent(check::checkBeyondLogEnd);
        partition.finalRead().filter(PartitionFinalRead::complete).ifPresent(check::replaced);
        return check.found;
    }

    private boolean isUnreported(int row) {
        return partition.isConsistent(row) && !found.reportedRecords().missing(row);
    }

    private void checkGap(int gap) {
        if (gaps.kind(gap) == Gaps.Kind.BETWEEN_POLLS_OF_GROUP) {
            return;
        }
        partition.forEachSkipped(gap, row -> {
            if (isUnreported(row)
                    && provesLoss(row, gap)
                    && PollOrder.shared(partition, gap, records.offset(row)).isEmpty()) {
                Optional<String> deletion = partition.compaction().deletion(gaps.kind(gap), row, gaps.completed(gap));
                vanished(row, deletion, gaps.completed(gap), partition.describeGap(gap));
            }
        });
    }

    /**
     * Returns whether a gap proves a loss: its reader restarted from the beginning, or a second reader skips the same
     * record.
     */
    private boolean provesLoss(int row, int gap) {
        if (gaps.seekEvent(gap) > records.lastRead(row)) {
            return true;
        }
        if (gaps.before(gap) <= records.lastRead(row)) {
            return false;
        }
        long other = skippedBy.putIfAbsent(row, gaps.process(gap));
        return other != Records.NONE && other != gaps.process(gap);
    }

    private void checkBeyondLogEnd(PartitionFinalRead read) {
        for (int row = 0; row < records.size(); row++) {
            boolean beyond = records.offset(row) != Event.UNKNOWN_OFFSET && records.offset(row) >= read.targetOffset();
            if (beyond && isUnreported(row) && records.lastRead(row) < read.requestEvent()) {
                String detail = "the log ended at " + read.targetOffset()
                        + " when the final read requested the end offset (" + partition.at(read.responseEvent()) + ")";
                vanished(row, Optional.empty(), read.responseEvent(), detail);
            }
        }
    }

    /** Reports records that were acknowledged and read, and whose offset held another value in the final read. */
    private void replaced(PartitionFinalRead read) {
        for (Records.Conflict conflict : records.conflicts()) {
            replaced(conflict.row(), conflict.otherRow(), read);
            replaced(conflict.otherRow(), conflict.row(), read);
        }
    }

    private void replaced(int row, int other, PartitionFinalRead read) {
        boolean before = records.acked(row)
                && records.wasRead(row)
                && !partition.reportedRecords().missing(row)
                && !found.reportedRecords().missing(row)
                && records.lastRead(row) < read.requestEvent();
        if (before && records.wasRead(other) && records.lastRead(other) > read.requestEvent()) {
            long detectedEvent = records.lastRead(other);
            String detail = "value " + partition.value(other) + " was later read at that offset ("
                    + partition.at(detectedEvent) + ")";
            vanished(row, Optional.empty(), detectedEvent, detail);
        }
    }

    private void vanished(int row, Optional<String> deletion, long detectedEvent, String detail) {
        found.reportedRecords().addMissing(row, deletion.isPresent());
        Optional<String> clause = deletion.or(() -> partition
                .allowances()
                .lossOfCommitted(records.offset(row), records.invoked(row), records.firstRead(row), detectedEvent));
        found.addAnomaly(
                AnomalyKind.VANISHED_READ,
                clause,
                () -> found.evidence(
                                records.offset(row),
                                row,
                                "value " + partition.value(row) + " was "
                                        + (records.acked(row) ? "acknowledged and " : "")
                                        + "read at offset " + records.offset(row) + " of "
                                        + partition.name() + " (" + partition.at(records.firstRead(row))
                                        + ") and is now missing: " + detail,
                                records.firstRead(row),
                                detectedEvent)
                        .withContext(records.lastRead(row), detectedEvent));
    }
}
