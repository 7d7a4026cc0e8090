package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Detects {@code vanished-read}: a record was read and is later missing or replaced. The proof is a reader that moved
 * to the beginning after the record's last read, or two other readers that both skip it. A single continuing reader
 * that skips it does not prove a loss; see {@link PollOrder}. There is one finding per record.
 */
public final class VanishedReads {
    private final PartitionCheck partition;
    private final Records records;
    private final Gaps gaps;
    private final Report report;
    /** For each row, the first process that skipped the record after its last read. */
    private final Int2LongOpenHashMap skippedBy = new Int2LongOpenHashMap(0);

    /** For each row, the first proof with the strictest ruling among the gaps. */
    private final Map<Integer, Proof> skips = new LinkedHashMap<>();

    private record Proof(Ruling deletion, Ruling ruling, long detectedEvent, Supplier<String> detail) {}

    private VanishedReads(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.records = partition.records();
        this.gaps = partition.index().gaps();
        this.report = report;
        skippedBy.defaultReturnValue(Records.NONE);
    }

    /** Reports the records that were skipped, or that lie beyond the last record of the final read. */
    public static void check(PartitionCheck partition, Report report) {
        VanishedReads check = new VanishedReads(partition, report);
        for (int gap = 0; gap < check.gaps.size(); gap++) {
            check.checkGap(gap);
        }
        check.skips.forEach(check::report);
        partition.finalRead().ifPresent(check::checkEmptyTail);
        partition.finalRead().ifPresent(check::checkBeyondLogEnd);
    }

    /** Reports the records that were acknowledged and read, and whose offset held another value in the final read. */
    public static void checkReplaced(PartitionCheck partition, Report report) {
        VanishedReads check = new VanishedReads(partition, report);
        partition
                .finalRead()
                .ifPresent(
                        read -> check.records.conflicts().forEach(conflict -> check.replaced(conflict.offset(), read)));
    }

    private boolean isUnreported(int row) {
        return partition.isConsistent(row)
                && !partition.reportedRecords().missing(row)
                && !partition.newlyReported().missing(row);
    }

    private void checkGap(int gap) {
        if (gaps.kind(gap) == Gaps.Kind.BETWEEN_POLLS_OF_GROUP) {
            return;
        }
        partition.forEachSkipped(gap, row -> {
            if (isUnreported(row)
                    && provesLoss(row, gap)
                    && PollOrder.shared(partition, gap, records.offset(row)).isEmpty()
                    && !partition.wasOnlySkipped(row, gap)) {
                Ruling deletion = partition.rules().cleanup().deletion(row, partition.absence(gap));
                Ruling ruling = deletion.or(() -> partition
                        .positions()
                        .ofSkippedRecord(row, gap, partition.rules().cleanup()));
                skips.merge(
                        row,
                        new Proof(deletion, ruling, gaps.completed(gap), () -> partition.describeGap(gap)),
                        (first, later) -> later.ruling.isStricterThan(first.ruling) ? later : first);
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

    private void checkEmptyTail(PartitionFinalRead read) {
        read.emptyTail()
                .ifPresent(log -> records.forEachBetween(read.reached(), read.targetOffset(), row -> {
                    if (isUnreported(row) && records.lastRead(row) < read.requestEvent()) {
                        Ruling deletion = partition.rules().cleanup().inFinalRead(row, read);
                        Ruling ruling = deletion.or(() -> partition.losses().ofVisibleRecord(row, log.event()));
                        report(
                                row,
                                new Proof(
                                        deletion,
                                        ruling,
                                        log.event(),
                                        () -> "the final read did not return it, and replica " + log.replica()
                                                + " no longer had it (" + partition.at(log.event()) + ")"));
                    }
                }));
    }

    private void checkBeyondLogEnd(PartitionFinalRead read) {
        for (int row = 0; row < records.size(); row++) {
            boolean beyond = records.offset(row) != Event.UNKNOWN_OFFSET && records.offset(row) >= read.targetOffset();
            if (beyond && isUnreported(row) && records.lastRead(row) < read.requestEvent()) {

                // The last stable offset falls if the marker of an earlier transaction is lost.
                Ruling heldBack = partition.rules().endOffsets().heldBack(row, read);
                String detail = "the final read received the end offset " + read.targetOffset() + " ("
                        + partition.at(read.responseEvent()) + ")"
                        + (heldBack.isForbidden() ? "" : ", which an open transaction may hold back");
                Ruling ruling = partition
                        .losses()
                        .ofVisibleRecord(row, read.responseEvent())
                        .or(() -> heldBack);
                report(row, new Proof(Ruling.FORBIDDEN, ruling, read.responseEvent(), () -> detail));
            }
        }
    }

    private void replaced(long offset, PartitionFinalRead read) {
        int last = records.at(offset);
        long detectedEvent = records.lastRead(last);
        for (int row : records.rowsAt(offset)) {
            boolean before = records.acked(row) && records.wasRead(row) && records.lastRead(row) < read.requestEvent();
            if (before && detectedEvent > read.requestEvent()) {
                Ruling ruling = partition.losses().ofRecord(row, detectedEvent);
                report(
                        row,
                        new Proof(
                                Ruling.FORBIDDEN,
                                ruling,
                                detectedEvent,
                                () -> "value " + partition.value(last) + " was later read at that offset ("
                                        + partition.at(detectedEvent) + ")"));
            }
        }
    }

    private void report(int row, Proof proof) {
        partition.markMissing(row, proof.deletion, proof.ruling);
        partition.addLoss(
                row,
                evidence(
                        AnomalyKind.VANISHED_READ,
                        proof.ruling,
                        partition,
                        row,
                        proof.detail.get(),
                        proof.detectedEvent),
                report);
    }

    static Anomaly evidence(
            AnomalyKind kind, Judgement ruling, PartitionCheck partition, int row, String detail, long detectedEvent) {
        Records records = partition.records();
        return partition
                .anomaly(
                        kind,
                        ruling,
                        records.offset(row),
                        row,
                        () -> "value " + partition.value(row) + " was "
                                + (records.acked(row) ? "acknowledged and " : "")
                                + "read at offset " + records.offset(row) + " of " + partition.name() + " ("
                                + partition.at(records.firstRead(row))
                                + ") and is now missing: " + detail,
                        records.firstRead(row),
                        detectedEvent)
                .withContext(records.lastRead(row), detectedEvent);
    }
}
