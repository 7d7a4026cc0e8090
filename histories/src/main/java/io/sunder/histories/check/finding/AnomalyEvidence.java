package io.sunder.histories.check.finding;

import java.util.List;
import java.util.OptionalLong;

/**
 * The evidence for a finding.
 *
 * @param offset the affected offset, or {@link Event#UNKNOWN_OFFSET}
 * @param value the id of the affected value, if any
 * @param events the indexes of the events that prove the finding, ascending
 * @param contextFrom with {@code contextTo}, the range of events for which faults and elections are reported
 * @param explanation one sentence
 * @param lastOffset the last affected offset; equal to {@code offset} if there is only one
 */
public record AnomalyEvidence(
        long offset,
        OptionalLong value,
        List<Long> events,
        long contextFrom,
        long contextTo,
        String explanation,
        long lastOffset) {
    public AnomalyEvidence {
        events = List.copyOf(events);
    }

    public AnomalyEvidence withContext(long from, long to) {
        return new AnomalyEvidence(offset, value, events, from, to, explanation, lastOffset);
    }

    public AnomalyEvidence upTo(long last) {
        return new AnomalyEvidence(offset, value, events, contextFrom, contextTo, explanation, last);
    }

    /** Returns a copy for a value that was observed on a replica, and that may not be in {@link Records}. */
    public AnomalyEvidence ofValue(OptionalLong observedValue) {
        return new AnomalyEvidence(offset, observedValue, events, contextFrom, contextTo, explanation, lastOffset);
    }
}
