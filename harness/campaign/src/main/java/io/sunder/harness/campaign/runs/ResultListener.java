package io.sunder.harness.campaign.runs;

import java.util.List;

/** Receives the progress of a list of runs. Only calls about triage and repetitions may overlap with other calls. */
@FunctionalInterface
public interface ResultListener {
    /**
     * Called once, before any run starts.
     *
     * @param earlier the results of the runs that an earlier call completed
     * @param remaining the number of runs that remain
     */
    default void planned(List<RunSummary> earlier, int remaining) {}

    /** Called when a run starts. */
    default void started(PlannedRun planned) {}

    /** Called when a result does not count, and its run is about to be repeated alone. The remark says why. */
    default void repeating(RunSummary voided, String remark) {}

    /** Called when a run has a result. */
    void completed(PlannedRun planned, RunSummary result);

    /** Called when the comparison with a reference has decided a finding of a result, or has added the result. */
    default void compared(RunSummary result) {}

    /** Called before each step of triage, with a phrase such as {@code shrinking episode 4}. */
    default void triaging(String step) {}

    /** Called when triage has shrunk or confirmed a result, with the remark that it has added. */
    default void followedUp(RunSummary result, String remark) {}

    /** Called about twice a second while runs are in progress. */
    default void tick() {}
}
