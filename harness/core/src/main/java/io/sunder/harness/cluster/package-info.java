/**
 * The cluster abstraction: nodes, links, startup, node control, and the check that no connection bypasses the link
 * mesh. Also contains the implementation for local processes.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.cluster;
