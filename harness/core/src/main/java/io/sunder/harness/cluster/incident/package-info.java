/**
 * Reads the server logs of a cluster that Sunder did not start, and finds the losses and failures that they show. No
 * verdict depends on them.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.cluster.incident;
