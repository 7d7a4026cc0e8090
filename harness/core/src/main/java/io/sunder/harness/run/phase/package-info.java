/** The steps of a run, from the start of its cluster to its final evidence. Features join as a {@code RunPart}. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.run.phase;
