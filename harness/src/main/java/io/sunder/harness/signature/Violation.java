package io.sunder.harness.signature;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.verdict.AnomalyKind;

/**
 * One violation in a partition.
 *
 * @param offset the first affected offset; negative if it is unknown
 * @param row the affected record in {@link Records}, or {@link Records#NONE}
 * @param firstEvent index of the first event that proves the violation
 * @param lastEvent index of the last one
 */
record Violation(AnomalyKind kind, long offset, int row, long firstEvent, long lastEvent) {
    boolean hasRecord() {
        return row != Records.NONE;
    }

    /** Returns whether the violation is an end offset that is too low. Its last event is then the response. */
    boolean isLowEndOffset() {
        return kind == AnomalyKind.END_OFFSET_REGRESSION || kind == AnomalyKind.STALE_END_OFFSET;
    }
}
