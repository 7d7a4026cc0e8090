/**
 * A deterministic simulator for unmodified Java programs. It runs any number of processes on one thread, in virtual
 * time, and a seed decides the order of threads and the delays of the network.
 *
 * <p>{@link io.sunder.simulator.SimulatorJvm} prepares a JVM in which a {@link io.sunder.simulator.kernel.Simulation}
 * can run. The simulator knows nothing of the programs that it runs, except for the hooks that its caller adds.
 */
@NullMarked
package io.sunder.simulator;

import org.jspecify.annotations.NullMarked;
