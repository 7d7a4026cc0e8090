package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.shrink.CandidateEvaluator.TrialSample;
import io.sunder.harness.scenario.Scenario;
import java.util.Optional;

/** Decides which trials a {@link Shrinker} runs of a scenario, and whether they show the symptom well enough. */
interface ShrinkStrategy {
    /**
     * The trials of a scenario, and their conclusion.
     *
     * @param scenario the scenario to continue with; its seed may differ from the candidate's
     */
    record Evaluation(Scenario scenario, TrialSample sample, boolean good) {}

    /** Evaluates the scenario to start from. Called once, before the other methods. */
    Evaluation original(Scenario scenario) throws InterruptedException;

    Evaluation candidate(Scenario scenario) throws InterruptedException;

    /** Evaluates an accepted candidate again, or returns empty if its acceptance cannot have been luck. */
    Optional<Evaluation> confirm(Evaluation accepted) throws InterruptedException;
}
