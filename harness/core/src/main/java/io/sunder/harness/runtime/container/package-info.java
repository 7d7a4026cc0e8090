/**
 * A cluster in containers on a private network: one container per node, one link engine for each node's outgoing links,
 * and one for the client links. The harness uses only ports published on loopback, so it also works when containers run
 * in a virtual machine.
 */
@NullMarked
package io.sunder.harness.runtime.container;

import org.jspecify.annotations.NullMarked;
