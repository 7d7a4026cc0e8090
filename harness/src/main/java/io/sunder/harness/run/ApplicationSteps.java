package io.sunder.harness.run;

/** The steps that a {@link WorkloadPhase} takes for the application under test. Without one, they do nothing. */
interface ApplicationSteps extends AutoCloseable {
    /** Returns the steps for the scenario of a run. */
    static ApplicationSteps of(RunContext run, TestBed bed, RunJournal journal) {
        return run.scenario()
                .workload()
                .application()
                .<ApplicationSteps>map(application -> new ApplicationPhase(run, bed, journal, application))
                .orElseGet(() -> new ApplicationSteps() {});
    }

    /** Starts the instances, and waits until they are ready for input. */
    default void start() throws InterruptedException {}

    /** Waits until the application processes the input, and makes that the start of the schedule. */
    default void awaitProcessing(ScheduleClock time) throws InterruptedException {}

    /** Waits until the application has caught up with the complete input, and records its results. */
    default void finish() throws InterruptedException {}

    /** Kills the instances. */
    @Override
    default void close() {}
}
