package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.AnomalyLocations;
import io.sunder.histories.check.finding.AnomalyLocations.FindingPlace;
import io.sunder.histories.check.finding.Checker;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.BitSet;
import java.util.Locale;
import java.util.Optional;

/** The fate of each record of a partition, as the verdict counts it: from its {@link Fates} and its findings. */
public final class RecordFates {
    /** What became of a record. */
    public enum RecordFate {
        KEPT,
        /** It was acknowledged, and is lost. */
        LOST,
        /** It is duplicated, and is neither lost nor unknown. */
        DUPLICATED,
        /** Retention, compaction or a requested deletion was entitled to remove it. */
        DELETED,
        /** It was acknowledged, and the evidence does not show whether it was lost. */
        UNKNOWN,
        /** It was not acknowledged, and is not known to be in the log. The verdict does not count it. */
        UNACKNOWLEDGED,
        /** It was not acknowledged, but it was read or its transaction committed, and it is lost. */
        LOST_UNACKNOWLEDGED;

        private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');

        @Override
        public String toString() {
            return text;
        }
    }

    private final Records records;
    private final Fates fates;
    private final BitSet duplicated = new BitSet();

    /**
     * Examines a partition that no checker has examined yet.
     *
     * @param dumps the checker of dumped logs, which also finds duplicates
     */
    public RecordFates(PartitionCheck partition, Checker<PartitionCheck> dumps) {
        this.records = partition.records();
        this.fates = new Fates(partition);
        Report report = new Report(partition.history(), 0, Optional.empty());
        MissingRecords.check(partition, report);
        partition.endCheck();
        dumps.check(partition, report);
        report.locations()
                .filter(found -> found.kind() == AnomalyKind.DUPLICATE)
                .flatMap(AnomalyLocations::places)
                .forEach(this::markDuplicated);
    }

    /** A duplicate in a dump is a batch, which has offsets in place of a value. */
    private void markDuplicated(FindingPlace place) {
        if (place.value().isPresent()) {
            duplicated.set(records.rowOf(place.value().getAsLong()));
        } else {
            records.forEachBetween(
                    place.offset(), place.lastOffset() + 1, row -> duplicated.set(records.original(row)));
        }
    }

    /** Returns whether the verdict has a duplicate of the record in a row, which must not be a copy. */
    public boolean isDuplicated(int row) {
        return duplicated.get(row);
    }

    /** Returns the fate of the record in a row, which must not be a copy. */
    public RecordFate of(int row) {
        boolean acknowledged = records.acked(row);
        RecordFate fate = switch (fates.of(row)) {
            case SERVED -> RecordFate.KEPT;
            case DELETED -> fates.isExpected(row) ? RecordFate.DELETED : RecordFate.UNACKNOWLEDGED;
            case UNDECIDED -> acknowledged ? RecordFate.UNKNOWN : RecordFate.UNACKNOWLEDGED;
            case LOST -> acknowledged ? RecordFate.LOST : RecordFate.LOST_UNACKNOWLEDGED;
        };
        return duplicated.get(row) && fate != RecordFate.LOST && fate != RecordFate.UNKNOWN
                ? RecordFate.DUPLICATED
                : fate;
    }
}
