package io.sunder.harness.campaign.triage;

import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.plan.RunSettings;
import java.util.List;

/** A second build of the broker, with which {@link Triage} compares new findings. */
public interface ReferenceBuild {
    /** Returns the identity of a job that compares its findings with this reference. */
    JobIdentity addTo(JobIdentity job);

    /**
     * Throws a {@link UsageException} if a run tests the reference itself, so that every finding would be pre-existing.
     */
    void requireOtherThan(RunSettings tested);

    /** Returns whether the reference shows a symptom with the scenario and the seed of a run. */
    boolean shows(RunSettings tested, Symptom symptom, ParallelRunner runner) throws InterruptedException;

    /** Starts to compare the findings in a job's journal, and adds to it those that earlier jobs have left pending. */
    Session compare(TriagedJob job, ResultFile journal, ParallelRunner runner, ResultListener listener);

    /** The comparisons of one job. Only {@link #prepare} is thread-safe. */
    interface Session {
        /**
         * Returns a result whose findings have their first answers: recognized bugs of the reference are presumed, and
         * the other new findings are pending. Its run must still exist.
         */
        RunSummary prepare(RunSummary result);

        /**
         * Takes up the new findings of the journal, and returns the runs that they need next, the most urgent first.
         */
        List<ComparisonRun> review();

        /** Writes all evidence into the journal, and into the cache for the next job. */
        void save();
    }
}
