package io.sunder.histories.check.timeline;

import io.sunder.histories.history.HistoryHeader;

/** How closely the events of the nemesis and the observer follow the facts that they describe. */
public enum Precision {
    /**
     * The history was recorded from a running cluster, so each event lags its fact. Only recorded bounds, such as
     * {@code as-of} and {@code heal-invoked}, prove that a fact still held at some event.
     */
    LAGGING,
    /** The history was written by hand or converted. A fact holds at the event that describes it. */
    EXACT;

    /** Returns the precision of a history. Only a recorder writes a start time into the header. */
    public static Precision of(HistoryHeader header) {
        return header.started().isPresent() ? LAGGING : EXACT;
    }
}
