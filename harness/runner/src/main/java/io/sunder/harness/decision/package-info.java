/**
 * The one rule for passing. A command or a test lists what was asked of it as {@link
 * io.sunder.harness.decision.Criterion}s, and {@link io.sunder.harness.decision.Decision#of} returns its result and its
 * first line. Nothing here does I/O.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.decision;
