/** The source of time and randomness, which is passed to everything that needs either. */
@org.jspecify.annotations.NullMarked
package io.sunder.workloads.time;
