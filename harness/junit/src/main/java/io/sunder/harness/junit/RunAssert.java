package io.sunder.harness.junit;

/** Assertions on what the test's own application does with its input. They must precede {@link Run#history}. */
public final class RunAssert {

    private final TestRun run;

    RunAssert(TestRun run) {
        this.run = run;
    }

    /** Starts an assertion on the committed records that a topic has received during this test. */
    public ProcessingAssert everyRecordOf(String topic) {
        ProcessingAssert assertion = new ProcessingAssert(run, topic);
        run.began(assertion);
        return assertion;
    }
}
