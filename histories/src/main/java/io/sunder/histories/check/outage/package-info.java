/**
 * Finds the causes of outages. {@link io.sunder.histories.check.outage.OutageCheck} follows the trace, and asks at
 * short intervals of each outage what stands in the way. No verdict depends on the answers.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.outage;
