/** Observes the cluster during a run, and records what it sees in the history. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.run.observe;
