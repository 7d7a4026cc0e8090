/**
 * The search for bugs that have no scenario. It runs short episodes on reused clusters, guided by the situations and
 * the code that they reach, as in Mallory (Meng et al., CCS 2023). It has no knowledge of the planted defects.
 * The entry point is {@link io.sunder.harness.hunt.Hunt}.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.hunt;
