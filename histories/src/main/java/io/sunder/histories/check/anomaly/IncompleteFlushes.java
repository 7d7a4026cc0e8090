package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Flushes.Flush;
import io.sunder.histories.check.index.Flushes.Overtaken;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.verdict.AnomalyKind;

/**
 * Checks the postcondition of {@code KafkaProducer.flush}: every earlier send has completed, successfully or not.
 * Applications rely on it when they commit the offsets of their input.
 */
public final class IncompleteFlushes {
    private IncompleteFlushes() {}

    public static void check(PartitionCheck partition, Report report) {
        Records records = partition.records();
        for (Overtaken send : partition.history().flushes().overtaken(partition.number())) {
            int row = send.row();
            Flush flush = send.flush();
            String text = "a flush of " + partition.clients().producerInstance(flush.producer()) + " returned ("
                    + partition.at(flush.completed())
                    + "), although its earlier send of value " + partition.value(row) + " to " + partition.name() + " ("
                    + partition.at(records.invoked(row)) + ") had not completed";
            report.add(partition.anomaly(
                    AnomalyKind.INCOMPLETE_FLUSH,
                    Ruling.FORBIDDEN,
                    records.offset(row),
                    row,
                    () -> text,
                    records.invoked(row),
                    flush.invoked(),
                    flush.completed(),
                    records.completed(row)));
        }
    }
}
