package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.PartitionIndex.EpochStart;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Losses;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects {@code epoch-regression} in what one reader received. Leader epochs never decrease in a log (KIP-101), so a
 * lower epoch at a higher offset belongs to another log, and a truncation must have removed one of the two records.
 */
public final class EpochOrder {
    private EpochOrder() {}

    public static void check(PartitionCheck partition, Report report) {
        long deletionEvent = partition.history().faults().topicDeletionEvent(partition.name());
        Map<Long, EpochStart> previous = new HashMap<>();
        for (EpochStart start : partition.index().epochStarts()) {
            EpochStart before = start.epoch() < 0 ? null : previous.put(start.process(), start);
            if (before != null
                    && before.epoch() > start.epoch()
                    && before.offset() < start.offset()
                    && start.event() < deletionEvent) {
                regression(partition, report, before, start);
            }
        }
    }

    private static void regression(PartitionCheck partition, Report report, EpochStart before, EpochStart start) {
        Losses losses = partition.losses();
        Ruling ruling = before.event() == start.event()
                ? Ruling.FORBIDDEN
                : losses.ofRecordAt(before.offset()).or(() -> losses.ofRecordAt(start.offset()));
        if (!ruling.isPermitted()) {
            String text = partition.clients().consumer(start.process()) + " read " + describe(partition, before)
                    + " and then " + describe(partition, start);
            report.add(partition
                    .anomaly(
                            AnomalyKind.EPOCH_REGRESSION,
                            ruling,
                            start.offset(),
                            Records.NONE,
                            () -> text,
                            before.event(),
                            start.event())
                    .consequenceIf(!partition.index().replicas().epochDrops().isEmpty()));
        }
    }

    private static String describe(PartitionCheck partition, EpochStart start) {
        return "leader epoch " + start.epoch() + " at offset " + start.offset() + " of " + partition.name() + " ("
                + partition.at(start.event()) + ")";
    }
}
