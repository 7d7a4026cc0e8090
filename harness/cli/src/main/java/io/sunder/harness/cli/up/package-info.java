/**
 * Implements {@code sunder up}: a run whose cluster is available to the user. The user runs a command against it,
 * injects faults manually, and appends events that are checked together with the run's own.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.cli.up;
