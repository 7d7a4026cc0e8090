/**
 * Campaigns: many scenarios with many seeds, on one machine or in shards. The entry point is
 * {@link io.sunder.harness.campaign.Campaign}.
 */
@NullMarked
package io.sunder.harness.campaign;

import org.jspecify.annotations.NullMarked;
