package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.RisingOffsets;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.Optional;

/**
 * Detects {@code unstable-end-offset}. Under read_committed, an end offset is the first offset of the oldest open
 * transaction (Javadoc of {@code KafkaConsumer.endOffsets}). A transaction that later committed was certainly open
 * until it requested the commit. There is one finding per response.
 */
public final class UnstableEndOffsets {
    private UnstableEndOffsets() {}

    public static void check(PartitionCheck partition, Report report) {
        if (!partition.index().hasTransactions()
                || !partition.transactions().commitsTimed()
                || partition.contract().isolation() != Isolation.READ_COMMITTED) {
            return;
        }
        Records records = partition.records();
        RisingOffsets endOffsets = partition.index().endOffsets().requestedSince(EventIndex.NONE);
        LongOpenHashSet reportedEvents = new LongOpenHashSet();
        for (int row = 0; row < records.size(); row++) {
            boolean committed = records.ackedWithOffset(row)
                    || (records.wasRead(row) && !records.failed(row) && records.offset(row) != Event.UNKNOWN_OFFSET);
            if (records.inTransaction(row) && committed) {
                long commitEvent = partition.transactions().commitInvoked(records.operation(row));
                Optional<RisingOffsets.Entry> early =
                        endOffsets.firstAbove(records.offset(row)).filter(entry -> entry.event() < commitEvent);
                if (early.isPresent()
                        && isReportable(partition, row)
                        && reportedEvents.add(early.get().event())) {
                    report(partition, report, row, early.get(), commitEvent);
                }
            }
        }
    }

    /** Returns whether the record has no other violation, and is the only one ever seen at its offset. */
    private static boolean isReportable(PartitionCheck partition, int row) {
        return !partition.hasViolation(row)
                && !partition.records().conflicting(row)
                && !partition.reportedRecords().readEarly(row);
    }

    private static void report(
            PartitionCheck partition, Report report, int row, RisingOffsets.Entry response, long commitEvent) {
        Records records = partition.records();
        long offset = records.offset(row);
        // The end offset may be that of a log that was truncated before the transaction wrote to it.
        Ruling ruling = partition
                .losses()
                .ofOffset(offset, response.event(), commitEvent)
                // The last stable offset is never below the log start offset.
                .or(() -> partition.rules().cleanup().retention(response.offset() - 1, response.event()));
        report.add(partition.anomaly(
                AnomalyKind.UNSTABLE_END_OFFSET,
                ruling,
                offset,
                row,
                () -> "a consumer received end offset " + response.offset() + " of " + partition.name()
                        + " under read_committed (" + partition.at(response.event())
                        + "), although the transaction of value " + partition.value(row) + " at offset "
                        + offset + " was open until event " + commitEvent,
                records.invoked(row),
                response.event(),
                records.completed(row)));
    }
}
