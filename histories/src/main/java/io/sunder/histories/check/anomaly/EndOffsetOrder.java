package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.EndOffsets;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.CommittedPrefix.Commitment;
import io.sunder.histories.check.rule.EndOffsetBounds;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects end offsets that are too low. {@code end-offset-regression}: the end offsets returned to one process
 * decrease. {@code stale-end-offset}: an end offset excludes a record that was committed before the request, as shown
 * by an acknowledgement with acks=all, a read, another end offset or a replica's high watermark.
 */
public final class EndOffsetOrder {
    private final PartitionCheck partition;
    private final Records records;
    private final Report report;

    /** The ruling on the regression, if any, by the event of its response. */
    private final Map<Long, Ruling> regressions = new HashMap<>();

    private EndOffsetOrder(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.records = partition.records();
        this.report = report;
    }

    public static void check(PartitionCheck partition, Report report) {
        EndOffsetOrder check = new EndOffsetOrder(partition, report);
        partition.index().endOffsets().regressions().forEach(check::regression);
        long repeated = partition.index().endOffsets().countRepeated(partition::overlapsChanges);
        report.compared(Guarantee.MONOTONIC_READS, repeated, "end offset");
        for (EndOffsets.Response response : partition.index().endOffsets().belowKnownOffsets()) {
            partition.rules().endOffsets().shortfall(response).ifPresent(shortfall -> check.stale(response, shortfall));
        }
    }

    /**
     * Returns whether a reported loss explains an end offset. Only a violation can stand for a forbidden end offset.
     */
    private boolean isConsequence(Ruling ruling, long fromOffset, long toOffset) {
        return records.firstBetween(fromOffset, toOffset, row -> {
                    boolean lost = partition.reportedRecords().lost(row);
                    boolean violation =
                            partition.hasViolation(row) && (lost || records.conflicting(row) || !records.acked(row));
                    return violation || partition.reportedRecords().readEarly(row) || (lost && !ruling.isForbidden());
                })
                != Records.NONE;
    }

    private void regression(EndOffsets.Regression regression) {
        EndOffsets.Response previous = regression.previous();
        EndOffsets.Response response = regression.response();
        Ruling ruling = partition.rules().endOffsets().regression(regression);
        regressions.put(response.event(), ruling);
        report.add(partition
                .anomaly(
                        AnomalyKind.END_OFFSET_REGRESSION,
                        ruling,
                        response.endOffset(),
                        Records.NONE,
                        () -> partition.clients().consumer(response.process()) + " received end offset "
                                + previous.endOffset()
                                + " of "
                                + partition.name() + " (" + partition.at(previous.event())
                                + ") and later the smaller end offset " + response.endOffset() + " ("
                                + partition.at(response.event()) + ")",
                        previous.event(),
                        response.event())
                .upTo(previous.endOffset() - 1)
                .consequenceIf(isConsequence(ruling, response.endOffset(), previous.endOffset())));
    }

    private void stale(EndOffsets.Response response, EndOffsetBounds.Shortfall shortfall) {
        Ruling regression = regressions.get(response.event());
        boolean reported = regression != null && !shortfall.ruling().isStricterThan(regression);
        report.add(stale(shortfall.ruling(), response, shortfall.commitment())
                .consequenceIf(reported
                        || isConsequence(
                                shortfall.ruling(),
                                response.endOffset(),
                                shortfall.commitment().endOffset())));
    }

    private Anomaly stale(Ruling ruling, EndOffsets.Response response, Commitment commitment) {
        int row = committedRow(partition, commitment, response.endOffset());
        String text = partition.clients().consumer(response.process()) + " received end offset " + response.endOffset()
                + " of "
                + partition.name() + " (" + partition.at(response.event()) + "; the end offset is exclusive), although "
                + describe(partition, commitment, row) + " before the request";
        return partition
                .anomaly(
                        AnomalyKind.STALE_END_OFFSET,
                        ruling,
                        row == Records.NONE ? response.endOffset() : records.offset(row),
                        row,
                        () -> text,
                        commitment.event(),
                        response.requestEvent(),
                        response.event())
                .withContext(response.requestEvent(), response.event());
    }

    /**
     * Returns the first record from an offset on that a commitment's event acknowledged or read, or
     * {@link Records#NONE}.
     */
    static int committedRow(PartitionCheck partition, Commitment commitment, long fromOffset) {
        Records records = partition.records();
        return records.firstBetween(
                fromOffset,
                commitment.endOffset(),
                row -> records.firstRead(row) == commitment.event() || records.completed(row) == commitment.event());
    }

    /** Describes a commitment, given its {@link #committedRow}. */
    static String describe(PartitionCheck partition, Commitment commitment, int row) {
        String at = " (" + partition.at(commitment.event()) + ")";
        if (row == Records.NONE) {
            return "the offsets below " + commitment.endOffset() + " had been reported as committed" + at;
        }
        String verb = partition.records().completed(row) == commitment.event() ? "acknowledged" : "read";
        return "value " + partition.value(row) + " had been " + verb + " at offset "
                + partition.records().offset(row) + at;
    }
}
