package io.sunder.histories.check.invariant;

/**
 * An offset, and the entry of the trace that shows it.
 *
 * @param sequence the sequence number of the entry; negative if there is none
 */
record Sighting(long offset, long sequence) {
    static final Sighting NONE = new Sighting(-1, -1);

    /** Returns the sighting with the higher offset, and of two equal ones this one. */
    Sighting max(Sighting other) {
        return other.offset > offset ? other : this;
    }
}
