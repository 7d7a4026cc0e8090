/**
 * The checkers. {@code HistoryIndex} collects their input in one pass, with a {@code PartitionIndex} for each
 * partition. Each checker detects one anomaly or a family of related ones. {@code Checkers} lists them in order of
 * precedence, {@code Allowances} decides which anomalies the contract allows, and {@code HistoryCheck} builds the
 * verdict.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check;
