package io.sunder.harness.campaign.runs;

import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;

/**
 * One run of a scenario that is still to be executed.
 *
 * @param key the key of its result
 * @param settings the scenario, and where and how to run it
 * @param reportIfClean false if its directory will be deleted unless it has found something
 */
public record PlannedRun(RunKey key, RunSettings settings, boolean reportIfClean) {
    public PlannedRun(RunKey key, RunSettings settings) {
        this(key, settings, true);
    }

    /** Returns a planned run whose key is the name and seed of its scenario. */
    public static PlannedRun of(RunSettings settings) {
        return new PlannedRun(
                new RunKey(settings.scenario().name(), settings.scenario().seed()), settings);
    }

    /** Returns this run with another amount of work after its verdict, if it is simulated. */
    public PlannedRun withFollowUp(FollowUp followUp) {
        return new PlannedRun(
                key, settings.withSimulation(settings.simulation().withFollowUp(followUp)), reportIfClean);
    }
}
