package io.sunder.harness.campaign.runs;

import java.util.Optional;

/** Chooses the runs of a job of a {@link ParallelRunner}. A source that several jobs share must be thread-safe. */
public interface RunSource extends AutoCloseable {
    /** Returns the next run, or empty to finish the job. */
    Optional<PlannedRun> next() throws InterruptedException;

    /** Returns the executor for the runs of this source. */
    RunExecutor executor();

    /**
     * Receives the result of a run, on the job's thread. Not called for a run that was stopped without a result.
     */
    void completed(PlannedRun planned, RunSummary result) throws InterruptedException;

    /** Releases the job's resources, such as a reused cluster. Called on the job's thread, also after an exception. */
    @Override
    default void close() {}
}
