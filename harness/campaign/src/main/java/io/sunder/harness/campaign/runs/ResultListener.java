package io.sunder.harness.campaign.runs;

import java.util.List;

/** Receives the progress of a list of trials. Calls never overlap, except with those about a comparison. */
@FunctionalInterface
public interface ResultListener {
    /**
     * Called once, before any trial starts.
     *
     * @param earlier the results of the trials that an earlier call completed
     * @param remaining the number of trials that are still to be run
     */
    default void planned(List<RunSummary> earlier, int remaining) {}

    /** Called when a trial starts. */
    default void started(PlannedRun trial) {}

    /** Called when a trial has a result. */
    void completed(PlannedRun trial, RunSummary result);

    /** Called when the comparison with a reference has decided a finding of a result, or has added the result. */
    default void compared(RunSummary result) {}

    /** Called before each run of the comparison with a reference, with the state of its finding. */
    default void comparing(String state) {}

    /** Called about twice a second while trials run. */
    default void tick() {}
}
