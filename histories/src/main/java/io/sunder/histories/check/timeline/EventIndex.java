package io.sunder.histories.check.timeline;

/** The two event indexes that stand for no event. They compare as earlier and later than all events. */
public final class EventIndex {
    /** Precedes every event: a lower bound without evidence. */
    public static final long NONE = -1;

    /** Follows every event: an upper bound without evidence. */
    public static final long NEVER = Long.MAX_VALUE;

    private EventIndex() {}
}
