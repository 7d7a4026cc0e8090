package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.GroupProgress.Consumption;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.rule.CommittedOffsets;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.rule.UsedElections;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Detects {@code twice-processed}. To repeat a record, a group must have gone back since it last committed an offset
 * beyond that record. So a lost commit, a reset or a deliberate rewind accounts for a repetition only if it follows
 * that commit, and one election accounts for one repetition.
 */
final class RepeatedProcessing {
    private final Report report;
    private final PartitionCheck partition;
    private final Transactions transactions;
    private final GroupProgress progress;

    /** What last consumed the offsets from each key up to the next key. */
    private final NavigableMap<Long, Optional<Consumption>> lastConsumed =
            new TreeMap<>(Map.of(Long.MIN_VALUE, Optional.empty()));

    /** By end offset, the consumptions that no later one has reached. A lower key has a later consumption. */
    private final NavigableMap<Long, Consumption> lastReached = new TreeMap<>();

    private final UsedElections used = new UsedElections();

    private RepeatedProcessing(PartitionCheck partition, Report report, GroupProgress progress) {
        this.report = report;
        this.partition = partition;
        this.transactions = partition.transactions();
        this.progress = progress;
    }

    /**
     * Reports the first record of each range that two transactions consumed.
     *
     * @param committed what the group's committed transactions consumed, in the order in which they completed
     */
    static void check(PartitionCheck partition, Report report, GroupProgress progress, List<Consumption> committed) {
        RepeatedProcessing check = new RepeatedProcessing(partition, report, progress);
        committed.stream().filter(one -> one.from() < one.to()).forEach(check::consume);
    }

    private void consume(Consumption later) {
        lastConsumed.put(later.from(), lastConsumed.floorEntry(later.from()).getValue());
        lastConsumed.put(later.to(), lastConsumed.floorEntry(later.to()).getValue());
        Map<Long, Optional<Consumption>> overlaps = lastConsumed.subMap(later.from(), later.to());
        Records records = partition.records();
        overlaps.forEach((fromOffset, earlier) -> {
            // A transaction that polls a record twice commits its offset once.
            int row = earlier.isEmpty() || earlier.get().transaction() == later.transaction()
                    ? Records.NONE
                    : records.firstBetween(fromOffset, lastConsumed.higherKey(fromOffset), records::wasRead);
            if (row != Records.NONE) {
                checkRepetition(earlier.get(), later, row, lastConsumed.higherKey(fromOffset));
            }
        });
        overlaps.clear();
        lastConsumed.put(later.from(), Optional.of(later));
        lastReached.headMap(later.to()).clear();
        lastReached.put(later.to(), later);
    }

    private void checkRepetition(Consumption earlier, Consumption later, int row, long toOffset) {
        long offset = partition.records().offset(row);
        Consumption lastBeyond = lastReached.higherEntry(offset).getValue();
        // A concurrent transaction may have continued where the later one ended.
        Consumption previous = completed(lastBeyond) < invoked(later) ? lastBeyond : earlier;
        // Of two concurrent transactions, either may have written its offsets first.
        long writtenEvent = Math.min(invoked(previous), invoked(later));
        if (progress.minNonTransactionalCommit(writtenEvent, completed(later)) > offset) {
            report(earlier, later, row, rule(previous, later, writtenEvent, offset, toOffset));
        }
    }

    /** The commit was lost or has expired, or the input was truncated and the group went back (KIP-320). */
    private Ruling rule(Consumption previous, Consumption later, long writtenEvent, long offset, long toOffset) {
        long committedEvent = completed(previous);
        long detectedEvent = completed(later);
        CommittedOffsets commits = partition.rules().commits();
        Ruling truncated = partition
                .positions()
                .ofMember(progress, previous.to(), committedEvent, detectedEvent)
                .or(() -> new GroupRewinds(partition, progress)
                        .after(previous.to(), committedEvent, offset, detectedEvent));
        return used.use(commits.losses(writtenEvent, committedEvent, detectedEvent), offset, toOffset)
                .or(() -> commits.expiry(writtenEvent, detectedEvent))
                .or(() -> truncated.and(() -> {
                    Ruling unused = used.use(partition.positions().truncationsUntil(detectedEvent), offset, toOffset);
                    // A group that has committed a position in the discarded log again, from a deposed leader, goes
                    // back again.
                    return committedEvent < invoked(later) ? truncated : unused;
                }));
    }

    private long invoked(Consumption consumption) {
        return transactions.invoked(consumption.transaction());
    }

    private long completed(Consumption consumption) {
        return transactions.completed(consumption.transaction());
    }

    private void report(Consumption earlier, Consumption later, int row, Ruling ruling) {
        long offset = partition.records().offset(row);
        long firstEvent = completed(earlier);
        long secondEvent = completed(later);
        report.add(partition.anomaly(
                AnomalyKind.TWICE_PROCESSED,
                ruling,
                offset,
                row,
                () -> "value " + partition.value(row) + " at offset " + offset + " of " + partition.name()
                        + " was consumed by two committed transactions of "
                        + progress.group().describe() + ", of " + client(earlier) + " and of "
                        + client(later) + " (" + partition.at(firstEvent) + " and "
                        + partition.at(secondEvent) + ")",
                firstEvent,
                secondEvent));
    }

    private String client(Consumption consumption) {
        return partition.clients().producer(transactions.process(consumption.transaction()));
    }
}
