/**
 * Triage: reads the results of a campaign or hunt, and compares, shrinks and confirms their findings. The entry point
 * is {@link io.sunder.harness.campaign.triage.Triage}.
 */
@NullMarked
package io.sunder.harness.campaign.triage;

import org.jspecify.annotations.NullMarked;
