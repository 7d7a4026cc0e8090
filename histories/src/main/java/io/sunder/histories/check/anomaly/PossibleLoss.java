package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.AnomalyEvidence;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.function.Supplier;

/**
 * An anomaly that says that a record is missing, and waits for the decision whether that record was lost.
 *
 * @param row the record's row in its partition
 * @param consequence whether another anomaly is listed in its place
 */
record PossibleLoss(
        AnomalyKind kind, int row, Ruling ruling, boolean consequence, Supplier<AnomalyEvidence> evidence) {}
