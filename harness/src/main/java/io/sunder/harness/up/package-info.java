/**
 * A run whose cluster is somebody else's to use: their command runs against it, they order faults by hand, and the events that they
 * append are judged with the run's own.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.up;
