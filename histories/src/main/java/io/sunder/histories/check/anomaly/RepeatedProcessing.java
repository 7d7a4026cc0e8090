package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.GroupProgress.Consumption;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Detects {@code twice-processed}. Each transaction is compared with those that last consumed the same records, because
 * a lost commit or a reset accounts for one repetition of a record, and not for those that follow it.
 */
final class RepeatedProcessing {
    /** A record that an earlier transaction had consumed, and the ruling on consuming it again. */
    private record Repetition(Consumption earlier, int row, Ruling ruling) {}

    private final PartitionFindings found;
    private final PartitionCheck partition;
    private final Transactions transactions;
    private final GroupProgress progress;

    /** What last consumed the offsets from each key up to the next key. */
    private final NavigableMap<Long, Optional<Consumption>> lastConsumed =
            new TreeMap<>(Map.of(Long.MIN_VALUE, Optional.empty()));

    private RepeatedProcessing(PartitionFindings found, GroupProgress progress) {
        this.found = found;
        this.partition = found.partition();
        this.transactions = partition.transactions();
        this.progress = progress;
    }

    /**
     * Reports each transaction that repeats records once, at the first record with the strictest ruling.
     *
     * @param committed what the group's committed transactions consumed, in the order in which they completed
     */
    static void check(PartitionFindings found, GroupProgress progress, List<Consumption> committed) {
        RepeatedProcessing check = new RepeatedProcessing(found, progress);
        for (Consumption later : committed) {
            if (later.from() < later.to()) {
                check.consume(later).stream()
                        .max(Comparator.comparing(
                                repetition -> repetition.ruling().answer()))
                        .ifPresent(strictest -> check.report(later, strictest));
            }
        }
    }

    /** Records a consumption, and returns the first record that it repeats of each earlier one, by offset. */
    private List<Repetition> consume(Consumption later) {
        lastConsumed.put(later.from(), lastConsumed.floorEntry(later.from()).getValue());
        lastConsumed.put(later.to(), lastConsumed.floorEntry(later.to()).getValue());
        Map<Long, Optional<Consumption>> overlaps = lastConsumed.subMap(later.from(), later.to());
        Records records = partition.records();
        List<Repetition> repetitions = new ArrayList<>();
        overlaps.forEach((fromOffset, earlier) -> {
            long toOffset = Math.min(lastConsumed.higherKey(fromOffset), progress.minNonTransactionalCommit());
            int row = earlier.isEmpty() ? Records.NONE : records.firstBetween(fromOffset, toOffset, records::wasRead);
            if (row != Records.NONE) {
                repetitions.add(new Repetition(earlier.get(), row, rule(earlier.get(), later, records.offset(row))));
            }
        });
        overlaps.clear();
        lastConsumed.put(later.from(), Optional.of(later));
        return repetitions;
    }

    /** The commit was lost or has expired, or the input was truncated and the group went back (KIP-320). */
    private Ruling rule(Consumption earlier, Consumption later, long offset) {
        // Of two concurrent transactions, either may have written its offsets first.
        long writtenEvent =
                Math.min(transactions.invoked(earlier.transaction()), transactions.invoked(later.transaction()));
        long firstEvent = transactions.completed(earlier.transaction());
        long secondEvent = transactions.completed(later.transaction());
        return partition
                .rules()
                .commits()
                .loss(writtenEvent, firstEvent, secondEvent)
                .or(() -> partition.rules().commits().expiry(firstEvent, secondEvent))
                .or(() -> partition.positions().ofPosition(earlier.to(), firstEvent, secondEvent))
                .or(() -> new GroupRewinds(partition, progress).between(offset, firstEvent, secondEvent));
    }

    private void report(Consumption later, Repetition repetition) {
        int row = repetition.row();
        long offset = partition.records().offset(row);
        long firstEvent = transactions.completed(repetition.earlier().transaction());
        long secondEvent = transactions.completed(later.transaction());
        found.addAnomaly(
                AnomalyKind.TWICE_PROCESSED,
                repetition.ruling(),
                () -> found.evidence(
                        offset,
                        row,
                        "value " + partition.value(row) + " at offset " + offset + " of " + partition.name()
                                + " was consumed by two committed transactions of "
                                + progress.group().describe() + ", of " + client(repetition.earlier()) + " and of "
                                + client(later) + " (" + partition.at(firstEvent) + " and "
                                + partition.at(secondEvent) + ")",
                        firstEvent,
                        secondEvent));
    }

    private String client(Consumption consumption) {
        return partition.clients().producer(transactions.process(consumption.transaction()));
    }
}
