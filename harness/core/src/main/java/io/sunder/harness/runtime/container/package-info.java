/**
 * A cluster in containers on a private network: one container per node, one link engine for each node's outgoing links,
 * and one for the client links. The harness uses only mapped ports and the engine's API, so the engine may run in a
 * virtual machine or on another host.
 */
@NullMarked
package io.sunder.harness.runtime.container;

import org.jspecify.annotations.NullMarked;
