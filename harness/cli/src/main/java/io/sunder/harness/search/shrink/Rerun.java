package io.sunder.harness.search.shrink;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.search.trial.TrialResult;
import io.sunder.harness.search.trial.TrialRunner;
import java.util.Optional;

/** Runs the candidate scenarios of a {@link Shrinker}, usually through {@link TrialRunner#sample}. */
@FunctionalInterface
public interface Rerun {
    /** Runs a candidate once. Returns empty to stop the shrinking. */
    Optional<TrialResult> run(Scenario candidate) throws InterruptedException;
}
