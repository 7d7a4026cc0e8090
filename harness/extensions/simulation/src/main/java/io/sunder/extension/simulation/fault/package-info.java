/** The faults on disks and threads that only a simulation can inject. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.simulation.fault;
