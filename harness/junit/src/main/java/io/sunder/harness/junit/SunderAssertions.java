package io.sunder.harness.junit;

/** The entry point for assertions on histories. Import it statically beside AssertJ's own. */
public final class SunderAssertions {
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
