package io.sunder.histories.check.external;

import io.sunder.histories.check.anomaly.MissingRecords;
import io.sunder.histories.check.index.ProducedBatch;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.verdict.AnomalyKind;

/**
 * A difference between an acknowledged batch of an external client and the final log.
 *
 * @param otherOffset the offset of the abort marker or of the other copy; -1 for a missing batch
 */
public record BatchAnomaly(ProducedBatch batch, Type type, Ruling ruling, long otherOffset) {
    /** What has happened to a batch. */
    public enum Type {
        /** The log does not have the batch at its offsets. */
        MISSING,
        /** The commit of its transaction was acknowledged, but an abort marker follows it. */
        ABORTED,
        /** The log has the batch twice. */
        DUPLICATED
    }

    /** Returns whether consumers do not receive the batch. */
    public boolean isLoss() {
        return type != Type.DUPLICATED;
    }

    /** Returns the kind under which the verdict lists it. */
    public AnomalyKind kind() {
        return isLoss() ? MissingRecords.kind(ruling) : AnomalyKind.DUPLICATE;
    }

    /** Returns whether the next anomaly is the same as this one, at the following offsets. */
    boolean isContinuedBy(BatchAnomaly next) {
        return type == next.type
                && ruling.equals(next.ruling)
                && (otherOffset == next.otherOffset || !batch.identity().isIdempotent())
                && batch.partition().equals(next.batch.partition())
                && batch.client().equals(next.batch.client())
                && batch.acks() == next.batch.acks()
                && batch.broker() == next.batch.broker()
                && batch.lastOffset() + 1 == next.batch.baseOffset();
    }
}
