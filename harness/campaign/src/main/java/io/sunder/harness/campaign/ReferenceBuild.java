package io.sunder.harness.campaign;

import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.plan.RunSettings;

/** A second build of the broker, with which a campaign compares its new findings. */
public interface ReferenceBuild {
    /** Returns the identity of a job that compares its findings with this reference. */
    JobIdentity addTo(JobIdentity job);

    /**
     * Throws a {@link UsageException} if a run tests the reference itself, so that every finding would be pre-existing.
     */
    void requireOtherThan(RunSettings tested);

    /**
     * Starts to compare the findings of a job.
     *
     * @param jobs the number of runs that the job executes at a time
     */
    Session compare(ComparedJob job, ResultFile results, ParallelRunner runner, TimeBudget budget, int jobs);

    /** The comparisons of one job. Thread-safe. */
    interface Session {
        /** Takes up the pending findings of earlier jobs, and adds those that the results lack. */
        void resume();

        /**
         * Returns a result whose findings are split by cause, and have their first answers: recognized bugs of the
         * reference are presumed, and the other new findings are pending. Its run must still exist.
         */
        RunSummary prepare(RunSummary result);

        /**
         * Starts to compare a result that has been {@linkplain #prepare prepared} and saved, given the settings of its
         * run. It does nothing if the result is being compared already.
         */
        void add(Origin origin, RunSettings settings, RunSummary result);

        /**
         * Makes the runs that are due. Those that are not urgent are spread over the budget, so that a late finding
         * still gets its first runs.
         *
         * @param beforeRun called before each run, to make room for its cluster
         */
        void advance(Runnable beforeRun) throws InterruptedException;

        /** Makes all runs that the budget allows, once the job has no more runs of its own. */
        void finish() throws InterruptedException;

        /** Writes all evidence into the results, and into the cache for the next job. */
        void save();
    }
}
