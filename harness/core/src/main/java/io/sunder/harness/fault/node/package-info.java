/** The faults on processes, their threads and their clocks. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.fault.node;
