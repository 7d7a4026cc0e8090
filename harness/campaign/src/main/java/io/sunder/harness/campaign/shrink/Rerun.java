package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.scenario.Scenario;
import java.util.Optional;

/** Runs the candidate scenarios of a {@link Shrinker}, usually through {@link ParallelRunner#sample}. */
@FunctionalInterface
public interface Rerun {
    /** Runs a candidate once. Returns empty to stop the shrinking. */
    Optional<RunSummary> run(Scenario candidate) throws InterruptedException;
}
