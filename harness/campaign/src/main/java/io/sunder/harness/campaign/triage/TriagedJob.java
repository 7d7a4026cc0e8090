package io.sunder.harness.campaign.triage;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.run.plan.RunSettings;
import java.util.Optional;

/** What {@link Triage} needs to know about a campaign or hunt, apart from its results. */
public interface TriagedJob {

    /**
     * Returns a name such as {@code hunt 1/4}. Only a job with the same name continues this one's pending findings.
     */
    String name();

    /**
     * Returns the settings of a run of this job or an earlier one, for the present build and with the origin's number
     * as the seed; empty if this job has no such scenario.
     */
    Optional<RunSettings> recreate(Origin origin);

    /**
     * Returns a key that no saved result and none of the job's own runs has, for a result that the comparison has
     * produced or an earlier job has left pending.
     *
     * @param own the key that the result has so far
     */
    RunKey keyOfAdded(RunKey own);

    /** Returns the known findings. */
    Baseline baseline();

    /** Returns whether the job's runs are a random sample. Otherwise the user has asked for each of them. */
    boolean isSample();

    /** Returns whether the job has ended before its budget. */
    default boolean isOver() {
        return false;
    }
}
