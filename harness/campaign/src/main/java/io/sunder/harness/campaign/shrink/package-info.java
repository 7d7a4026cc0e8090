/** Shrinking: the search for the smallest scenario that reproduces a failure as often as the original does. */
@NullMarked
package io.sunder.harness.campaign.shrink;

import org.jspecify.annotations.NullMarked;
