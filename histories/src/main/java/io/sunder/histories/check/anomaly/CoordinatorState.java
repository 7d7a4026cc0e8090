package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.GroupProgress.HighFetch;
import io.sunder.histories.check.index.GroupProgress.LowFetch;
import io.sunder.histories.check.index.GroupProgress.RedeliveryAfterAck;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Absence;
import io.sunder.histories.check.rule.CommittedOffsets;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.verdict.AnomalyKind;

/**
 * Checks what the brokers have stored about a group in one partition. {@code lost-commit}: the committed offset is
 * below an acknowledged commit, or a share group delivers an acknowledged record again. {@code group-skip}: the
 * committed offset is beyond a record that no member had received, and no recorded commit accounts for that.
 */
final class CoordinatorState {
    private final Report report;
    private final PartitionCheck partition;
    private final GroupProgress progress;

    CoordinatorState(PartitionCheck partition, Report report, GroupProgress progress) {
        this.report = report;
        this.partition = partition;
        this.progress = progress;
    }

    /** Adds the findings. A skip that a member's position has already shown is not repeated. */
    void check() {
        progress.lowFetches().forEach(this::fetchedBelowCommit);
        progress.highFetches().forEach(this::fetchedBeyondRecord);
        progress.redeliveriesAfterAck().forEach(this::redeliveredAfterAck);
    }

    private void fetchedBelowCommit(LowFetch fetch) {
        long commitEvent = fetch.committed().event();
        String text = returned(fetch.offset(), fetch.event()) + ", although the group had committed "
                + fetch.committed().acknowledged() + " (" + partition.at(commitEvent) + ")";
        CommittedOffsets commits = partition.rules().commits();
        // A member may follow a truncation back and commit there, but that never removes the committed offset.
        Ruling ruling = commits.loss(
                        fetch.committed().writtenEvent(), fetch.committed().existedEvent(), fetch.event())
                .or(() -> commits.staleResponse(commitEvent, fetch.requestEvent()))
                .or(() -> fetch.offset() < 0
                        ? commits.expiry(fetch.committed().existedEvent(), fetch.event())
                        : partition
                                .positions()
                                .ofMember(progress, fetch.committed().acknowledged(), commitEvent, fetch.event()));
        report.add(partition.anomaly(
                AnomalyKind.LOST_COMMIT, ruling, fetch.offset(), Records.NONE, () -> text, commitEvent, fetch.event()));
    }

    private void fetchedBeyondRecord(HighFetch fetch) {
        partition
                .strictest(fetch.from(), fetch.offset(), row -> isUnreceived(row, fetch), row -> skip(row, fetch))
                .ifPresent(strictest -> {
                    int row = strictest.row();
                    long offset = partition.records().offset(row);
                    if (strictest.ruling().isForbidden()) {
                        partition.newlyReported().addSkipped(progress, fetch.from(), fetch.offset());
                    }
                    String text = returned(fetch.offset(), fetch.event()) + ", although no member had received value "
                            + partition.value(row) + " at offset " + offset;
                    report.add(partition
                            .anomaly(
                                    AnomalyKind.GROUP_SKIP,
                                    strictest.ruling(),
                                    offset,
                                    row,
                                    () -> text,
                                    partition.seenEvent(row),
                                    fetch.event())
                            .upTo(strictest.lastOffset()));
                });
    }

    private boolean isUnreceived(int row, HighFetch fetch) {
        long offset = partition.records().offset(row);
        return partition.isDeliverable(row)
                && (offset >= fetch.receivedEnd() || !progress.received().has(offset))
                && !partition.newlyReported().skipped(progress, offset)
                && !Processing.skipped(partition.transactions(), progress, offset);
    }

    private Ruling skip(int row, HighFetch fetch) {
        return partition
                .skip(
                        row,
                        () -> partition.positions().ofPosition(fetch.offset(), EventIndex.NONE, fetch.event()),
                        fetch.offset(),
                        Absence.by(fetch.event()))
                .or(() -> partition
                        .rules()
                        .shares()
                        .archiving(partition.scope().shareFetches(), row, fetch.event())
                        .asNormal());
    }

    private String returned(long offset, long event) {
        return "the coordinator of " + progress.group().describe() + " returned "
                + (offset < 0 ? "no committed offset" : "the committed offset " + offset) + " for " + partition.name()
                + " (" + partition.at(event) + ")";
    }

    private void redeliveredAfterAck(RedeliveryAfterAck record) {
        report.add(partition.anomaly(
                AnomalyKind.LOST_COMMIT,
                partition.rules().shares().redelivery(record),
                record.offset(),
                partition.records().at(record.offset()),
                () -> partition.clients().consumer(record.process()) + " of the share group received offset "
                        + record.offset()
                        + " of " + partition.name() + " (" + partition.at(record.event())
                        + "), although a member had acknowledged it ("
                        + partition.at(record.acknowledged()) + ")",
                record.acknowledged(),
                record.event()));
    }
}
