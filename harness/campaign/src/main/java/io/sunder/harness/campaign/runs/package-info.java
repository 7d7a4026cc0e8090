/**
 * Trials: runs of a scenario whose results are counted. {@link io.sunder.harness.campaign.runs.ParallelRunner} runs them in
 * parallel and resumably. Campaigns, replays, shrinking, self-tests and hunts only choose the next trial.
 */
@NullMarked
package io.sunder.harness.campaign.runs;

import org.jspecify.annotations.NullMarked;
