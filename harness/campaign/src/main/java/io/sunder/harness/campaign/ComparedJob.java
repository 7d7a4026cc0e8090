package io.sunder.harness.campaign;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.run.plan.RunSettings;
import java.util.Optional;

/** The hunt or campaign whose findings a {@link ReferenceBuild} judges. Its methods must be thread-safe. */
public interface ComparedJob {

    /**
     * Returns a name such as {@code hunt 1/4}. Only a job with the same name continues this one's pending findings.
     */
    String name();

    /**
     * Returns the settings of a run of an earlier job, for the present build; empty if this job has no such scenario.
     */
    Optional<RunSettings> recreate(Origin origin);

    /** Returns the name of a topic without what differs between the runs of this job. */
    default String topic(String name) {
        return name;
    }

    /** Returns whether the job has ended before its budget. */
    default boolean isOver() {
        return false;
    }

    Baseline baseline();

    /**
     * Saves a result that the comparison has produced, or that an earlier job has left pending.
     *
     * @return the result under its key in this job, which none of the job's own runs has
     */
    RunSummary add(RunSummary result);

    /** Reports the state of a finding before each run. */
    void comparing(String state);

    /** Reports a saved result that the comparison has added, or for which it has a new answer. */
    void compared(RunSummary result);
}
