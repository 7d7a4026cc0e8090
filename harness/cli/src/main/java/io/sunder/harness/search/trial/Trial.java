package io.sunder.harness.search.trial;

import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.search.trial.TrialResult.Status;

/**
 * One run of a scenario that is still to be executed.
 *
 * @param key the key of its result
 * @param settings the scenario, and where and how to run it
 */
public record Trial(TrialKey key, RunSettings settings) {
    /** Returns a trial whose key is the name and seed of its scenario. */
    public static Trial of(RunSettings settings) {
        return new Trial(
                new TrialKey(settings.scenario().name(), settings.scenario().seed()), settings);
    }

    /** Returns this trial with another amount of work after its verdict, if it is simulated. */
    public Trial withFollowUp(FollowUp followUp) {
        return new Trial(key, settings.withSimulation(settings.simulation().withFollowUp(followUp)));
    }

    /** Returns the verdict that the scenario expects. */
    public Status expected() {
        return Status.of(settings.scenario().expect());
    }
}
