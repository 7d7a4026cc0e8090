/** Replacements for calls that would affect the whole JVM, or whose results depend on the machine. */
@NullMarked
package io.sunder.simulator.shim;

import org.jspecify.annotations.NullMarked;
