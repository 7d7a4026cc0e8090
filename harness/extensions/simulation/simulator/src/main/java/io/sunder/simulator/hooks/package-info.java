/**
 * The code that the patched JDK calls. This package is copied into {@code java.base}, so it must not use any other
 * module. It runs while the JVM boots, so it has no static state and no lambdas.
 */
@NullMarked
package io.sunder.simulator.hooks;

import org.jspecify.annotations.NullMarked;
