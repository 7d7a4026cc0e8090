package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.rule.Ruling;

/**
 * An anomaly that says that a record is missing, and waits for the decision whether that record was lost.
 *
 * @param row the record's row in its partition
 */
record PossibleLoss(int row, Ruling ruling, Anomaly anomaly) {}
