/**
 * The checkers. Each detects one anomaly, or a family of related ones, and applies a rule to classify it.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.anomaly;
