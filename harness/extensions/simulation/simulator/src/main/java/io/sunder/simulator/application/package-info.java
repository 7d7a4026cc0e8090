/** Runs an unchanged Java program as a simulated process, with classes and settings of its own. */
@NullMarked
package io.sunder.simulator.application;

import org.jspecify.annotations.NullMarked;
