package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.progress.StableOffsetProgress;
import io.sunder.histories.check.progress.StableOffsetProgress.EndOffset;
import io.sunder.histories.check.progress.StableOffsetProgress.Orphan;
import io.sunder.histories.check.rule.Losses;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds transactions that stay open in a partition, and so hide all later records from read_committed consumers
 * (KIP-664). The brokers' own responses prove that without a clock. Otherwise the last stable offset must still be at
 * the transaction when the stall limit has passed since its end, and since the last heal.
 */
public final class HangingTransactions {
    private final PartitionCheck partition;
    private final Records records;
    private final StableOffsetProgress progress;
    private final List<Hanging> hanging = new ArrayList<>(0);

    /** A transaction that is open from an offset on, with its first record or {@link Records#NONE}. */
    private record Hanging(long offset, int row, String text, long firstEvent, long lastEvent) {}

    private HangingTransactions(PartitionCheck partition) {
        this.partition = partition;
        this.records = partition.records();
        this.progress = partition.history().progress().stableOffsets();
    }

    public static void check(PartitionCheck partition, Report report) {
        HangingTransactions checker = new HangingTransactions(partition);
        for (Hanging open : checker.find()) {
            report.add(partition.anomaly(
                    AnomalyKind.HANGING_TRANSACTION,
                    checker.lossOfMarker(open.offset, open.lastEvent),
                    open.offset,
                    open.row,
                    () -> open.text,
                    open.firstEvent,
                    open.lastEvent));
        }
    }

    /** Returns the ruling on each hanging transaction that hides all records from an offset on. */
    static List<Ruling> hiding(PartitionCheck partition, long offset) {
        HangingTransactions checker = new HangingTransactions(partition);
        return checker.find().stream()
                .filter(open -> open.offset <= offset)
                .map(open -> checker.lossOfMarker(open.offset, open.lastEvent))
                .toList();
    }

    private List<Hanging> find() {
        List<Orphan> orphans = progress.orphans(partition.name());
        orphans.forEach(this::orphaned);
        if (orphans.isEmpty()
                && partition.transactions().any()
                && partition.history().requiresProgress()
                && partition.history().progress().knowsLastHeal()
                && partition.contract().isolation() == Isolation.READ_COMMITTED) {
            progress.lastEndOffset(partition.number()).ifPresent(this::heldBack);
        }
        return hanging;
    }

    private void orphaned(Orphan orphan) {
        long offset = orphan.transaction().startOffset();
        String text = "the transaction of producer id " + orphan.transaction().producerId() + " is open in "
                + partition.name() + " from offset " + offset + " (" + partition.at(orphan.secondEvent())
                + "), although its coordinator will write no marker there (" + partition.at(orphan.firstEvent()) + ")";
        hanging.add(new Hanging(offset, Records.NONE, text, orphan.firstEvent(), orphan.secondEvent()));
    }

    private void heldBack(EndOffset end) {
        int holder = holder(end.offset());
        if (holder == Records.NONE || !hidesRecords(end)) {
            return;
        }
        long endedEvent = partition.transactions().completed(records.operation(holder));
        if (endedEvent != Records.NONE
                && progress.isOverdue(partition.history().times().time(endedEvent), end)) {
            String text = "the last stable offset of " + partition.name() + " is still " + end.offset() + " ("
                    + partition.at(end.responseEvent()) + "), although the transaction of value "
                    + partition.value(holder)
                    + " ended long before (" + partition.at(endedEvent) + ")";
            hanging.add(new Hanging(end.offset(), holder, text, endedEvent, end.responseEvent()));
        }
    }

    /** Returns the transactional record at an offset or, if none is known there, the last one that may be there. */
    private int holder(long offset) {
        int known = records.at(offset);
        if (known != Records.NONE) {
            return records.inTransaction(known) ? known : Records.NONE;
        }
        int candidate = Records.NONE;
        for (int row = 0; row < records.size(); row++) {
            if (records.inTransaction(row) && records.offset(row) == Event.UNKNOWN_OFFSET) {
                if (records.claimedOffset(row) == offset) {
                    return row;
                }
                candidate = records.claimedOffset(row) == Event.UNKNOWN_OFFSET ? row : candidate;
            }
        }
        return candidate;
    }

    /** Returns whether the high watermark is beyond an end offset, and no consumer has read anything there. */
    private boolean hidesRecords(EndOffset end) {
        boolean hidden = false;
        for (int row = 0; row < records.size(); row++) {
            if (records.offset(row) >= end.offset()) {
                if (records.wasRead(row)) {
                    return false;
                }
                hidden |= records.acked(row)
                        && partition.evidence().acks(row) == Acks.ALL
                        && records.completed(row) < end.requestEvent()
                        && partition.losses().ofRecord(row, end.responseEvent()).isForbidden();
            }
        }
        return hidden;
    }

    /** Rules on the loss of the marker of the transaction that starts at an offset, or of its coordinator's state. */
    private Ruling lossOfMarker(long offset, long detectedEvent) {
        Losses losses = partition.losses();
        int row = records.at(offset);
        if (row == Records.NONE) {
            row = IntStream.range(0, records.size())
                    .filter(claimed -> records.inTransaction(claimed) && records.claimedOffset(claimed) == offset)
                    .findFirst()
                    .orElse(Records.NONE);
        }
        if (row == Records.NONE || !records.inTransaction(row)) {
            return losses.ofOffset(Event.UNKNOWN_OFFSET, detectedEvent, detectedEvent)
                    .or(() -> losses.ofTransactionState(EventIndex.NONE, detectedEvent));
        }
        long invokedEvent = records.invoked(row);
        return losses.ofMarker(row, detectedEvent).or(() -> losses.ofTransactionState(invokedEvent, detectedEvent));
    }
}
