/** Draws the schedule of a random nemesis from a seed. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.fault.random;
