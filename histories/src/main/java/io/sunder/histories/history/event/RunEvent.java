package io.sunder.histories.history.event;

/**
 * An event of a history that is no client operation. The recorder and all readers share these records, whose JSON is
 * outlined in {@code docs/contributing/contract/events.md}. An {@code asOf} is the next unused event index at the time
 * at which the request for the reported state was sent.
 */
public sealed interface RunEvent permits NemesisEvent, ObserverEvent {
    /** Returns the field {@code f} of the event. */
    String f();
}
