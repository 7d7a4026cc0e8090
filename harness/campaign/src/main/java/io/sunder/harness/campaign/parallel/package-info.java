/** Lets the runs of a campaign share a machine, without letting the machine decide their results. */
package io.sunder.harness.campaign.parallel;
