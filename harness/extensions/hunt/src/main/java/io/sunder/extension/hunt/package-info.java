/**
 * The search for bugs that have no scenario. It runs short episodes with random subsets of features and faults (swarm
 * testing; Groce et al., ISSTA 2012). It has no knowledge of the planted defects.
 * The entry point is {@link io.sunder.extension.hunt.Hunt}.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.hunt;
