/**
 * Collects compact evidence from the nodes while they exist: important server log lines, and dumps of the replica logs
 * around findings. Reports read only these files, never a node's own.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.cluster.evidence;
