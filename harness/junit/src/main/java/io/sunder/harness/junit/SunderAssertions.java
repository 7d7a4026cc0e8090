package io.sunder.harness.junit;

import io.sunder.histories.history.Guarantee;

/** The entry point for assertions, and the guarantees that they name. Import it statically beside AssertJ's own. */
public final class SunderAssertions {
    /** Acknowledged and committed records stay in the log. */
    public static final Guarantee DURABILITY = Guarantee.DURABILITY;

    /** A consumer's position and the end offsets never go back. */
    public static final Guarantee MONOTONIC_READS = Guarantee.MONOTONIC_READS;

    /** A record is written and processed once. */
    public static final Guarantee NO_DUPLICATES = Guarantee.NO_DUPLICATES;

    /** Records are in the order of their sends. */
    public static final Guarantee ORDER = Guarantee.ORDER;

    /** All readers find the same record at an offset. */
    public static final Guarantee CONSISTENT_READS = Guarantee.CONSISTENT_READS;

    /** A transaction is visible completely, and only after its commit. */
    public static final Guarantee ATOMICITY = Guarantee.ATOMICITY;

    /** A group continues at its committed offsets. */
    public static final Guarantee PROCESSING = Guarantee.PROCESSING;

    /** Brokers and controllers follow the replication protocol. */
    public static final Guarantee REPLICATION = Guarantee.REPLICATION;

    /** Nodes keep running, and clients are served. */
    public static final Guarantee AVAILABILITY = Guarantee.AVAILABILITY;

    private SunderAssertions() {}

    /** Returns assertions on the records that the test's own application processes. */
    public static RunAssert assertThat(Run run) {
        return new RunAssert(run.testRun());
    }

    /** Returns assertions on a checked history. */
    public static HistoryAssert assertThat(History history) {
        return new HistoryAssert(history);
    }
}
