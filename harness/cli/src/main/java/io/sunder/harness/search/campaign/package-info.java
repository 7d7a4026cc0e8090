/**
 * Campaigns: many scenarios with many seeds, on one machine or in shards. The entry point is
 * {@link io.sunder.harness.search.campaign.Campaign}.
 */
@NullMarked
package io.sunder.harness.search.campaign;

import org.jspecify.annotations.NullMarked;
