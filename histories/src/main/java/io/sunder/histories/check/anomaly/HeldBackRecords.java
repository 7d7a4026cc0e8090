package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Judgement.Note;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.Contract.Isolation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reports the records that may lie beyond the end of a partition's final read as {@code unseen}. That is a note, which
 * makes the verdict unknown, because a later read could still find them. No read_committed consumer will pass a hanging
 * transaction, so the clause that permits one also permits the unseen records behind it. If it is a violation, it
 * accounts for those records, and they are not reported again.
 */
final class HeldBackRecords {
    private final PartitionCheck partition;
    private final Report report;
    private @Nullable List<Ruling> hanging;

    HeldBackRecords(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.report = report;
    }

    /** Reports a record, with the reason why the final read may have ended before it. */
    void report(PartitionFinalRead read, Optional<String> reason, Function<Judgement, Anomaly> unseen) {
        if (hanging == null) {
            hanging = partition.contract().isolation() == Isolation.READ_COMMITTED
                    ? HangingTransactions.hiding(partition, read.targetOffset())
                    : List.of();
        }
        Ruling ruling = Ruling.anyOf(hanging.stream());
        if (ruling.isPermitted()) {
            report.add(unseen.apply(ruling));
        } else if (hanging.isEmpty() || !ruling.isForbidden()) {
            report.add(unseen.apply(new Note(reason)));
        }
    }
}
