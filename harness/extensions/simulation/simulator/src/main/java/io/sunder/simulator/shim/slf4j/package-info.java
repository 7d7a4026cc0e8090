/** The SLF4J side of the process log. Each program's class loader defines it, against the program's own SLF4J. */
@NullMarked
package io.sunder.simulator.shim.slf4j;

import org.jspecify.annotations.NullMarked;
