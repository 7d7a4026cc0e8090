/**
 * Tests the checkers: generates valid histories, plants one anomaly in a copy of each, and counts the found, missed and
 * additional anomalies. The resulting confusion matrix must be diagonal.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.testkit.history;
