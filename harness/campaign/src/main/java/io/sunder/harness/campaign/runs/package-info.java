/**
 * Runs whose results are counted. {@link io.sunder.harness.campaign.runs.ParallelRunner} executes them in parallel and
 * resumably. Campaigns, replays, shrinking, self-tests and hunts only choose the next run.
 */
@NullMarked
package io.sunder.harness.campaign.runs;

import org.jspecify.annotations.NullMarked;
