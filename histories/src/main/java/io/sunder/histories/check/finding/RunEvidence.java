package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.trace.TraceFile;

/**
 * What the checkers of a whole run examine. They run after all passes over the partitions.
 *
 * @param history an index that need not contain any records, except for the input of an application
 * @param partitions the result of checking all partitions
 */
public record RunEvidence(HistoryIndex history, TraceFile trace, CheckResult partitions) {}
