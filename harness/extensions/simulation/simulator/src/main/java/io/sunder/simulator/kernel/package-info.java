/** Virtual time, processes, threads, monitors and preemption. Nothing here is thread-safe: only one thread runs. */
@NullMarked
package io.sunder.simulator.kernel;

import org.jspecify.annotations.NullMarked;
