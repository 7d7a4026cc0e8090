package io.sunder.harness.search.trial;

import java.util.List;

/** Receives the progress of a list of trials. Calls never overlap. */
@FunctionalInterface
public interface TrialListener {
    /**
     * Called once, before any trial starts.
     *
     * @param earlier the results of the trials that an earlier call completed
     * @param remaining the number of trials that are still to be run
     */
    default void planned(List<TrialResult> earlier, int remaining) {}

    /** Called when a trial starts. */
    default void started(Trial trial) {}

    /** Called when a trial has a result. */
    void completed(Trial trial, TrialResult result);

    /** Called about twice a second while trials run. */
    default void tick() {}
}
