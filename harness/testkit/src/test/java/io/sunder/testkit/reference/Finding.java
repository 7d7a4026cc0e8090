package io.sunder.testkit.reference;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;

/** The fields of a finding on which both checkers must agree. A missing offset is -1, and a missing value is 0. */
record Finding(AnomalyKind kind, AnomalyClass anomalyClass, String partition, long offset, long value) {}
