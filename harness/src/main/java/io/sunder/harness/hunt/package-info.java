/**
 * The search for bugs that nobody wrote a scenario for: short episodes on clusters that stay up, led by the situations and the code that they
 * reach, as in Mallory (Meng et al., CCS 2023). It knows nothing of the planted defects.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.hunt;
