/**
 * What the nodes can tell about a run, taken while they exist and kept small: the decisive lines of their server logs, and
 * their replicas' logs around what matters. Reports read these files, never a node's own.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.evidence;
