package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.shrink.ShrinkResult.Decision;
import java.time.Duration;

/** Receives the progress of a {@link Shrinker}. */
public interface ShrinkListener {
    /**
     * Called after each new run.
     *
     * @param rate the rate of the run's scenario so far
     * @param remaining the remaining time budget
     */
    default void completed(RunSummary result, Proportion rate, Duration remaining) {}

    /** Called for each decision, including those that are repeated from saved results when shrinking is resumed. */
    default void decided(Decision decision) {}
}
