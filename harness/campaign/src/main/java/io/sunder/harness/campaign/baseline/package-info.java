/** Baselines: files of known findings, which are listed but do not fail a job. */
@NullMarked
package io.sunder.harness.campaign.baseline;

import org.jspecify.annotations.NullMarked;
