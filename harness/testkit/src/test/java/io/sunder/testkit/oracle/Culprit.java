package io.sunder.testkit.oracle;

/** A step of a broker that really removed an entry. The checker may name any of an entry's culprits as the cause. */
public sealed interface Culprit {
    /** The election of a leader that lacked the entry, while its predecessor had it. */
    record ElectedWithout(int leader, int epoch) implements Culprit {}

    /** The removal of the entry from the log of a replica, at a time in nanoseconds. */
    record Dropped(int broker, long nanos) implements Culprit {}
}
