/** Rewrites the classes of the JDK and of jars, so that they call the simulator. */
@NullMarked
package io.sunder.simulator.rewrite;

import org.jspecify.annotations.NullMarked;
