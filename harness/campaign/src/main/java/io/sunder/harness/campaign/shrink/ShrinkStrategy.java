package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.shrink.CandidateEvaluator.RunSample;
import io.sunder.harness.scenario.Scenario;
import java.util.Optional;

/** Decides how often a {@link Shrinker} runs a scenario, and whether the runs show the symptom well enough. */
interface ShrinkStrategy {
    /**
     * The runs of a scenario, and their conclusion.
     *
     * @param scenario the scenario to continue with; its seed may differ from the candidate's
     */
    record Evaluation(Scenario scenario, RunSample sample, boolean good) {}

    /** Evaluates the scenario to start from. Called once, before the other methods. */
    Evaluation original(Scenario scenario) throws InterruptedException;

    Evaluation candidate(Scenario scenario) throws InterruptedException;

    /** Evaluates an accepted candidate again, or returns empty if its acceptance cannot have been luck. */
    Optional<Evaluation> confirm(Evaluation accepted) throws InterruptedException;
}
