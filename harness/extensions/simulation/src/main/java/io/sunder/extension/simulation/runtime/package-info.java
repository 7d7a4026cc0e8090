/**
 * Runs clusters in the deterministic simulator. A simulation runs in a worker JVM, and contains the nodes, the links,
 * the clients and the nemesis. The history is checked outside it.
 */
@NullMarked
package io.sunder.extension.simulation.runtime;

import org.jspecify.annotations.NullMarked;
