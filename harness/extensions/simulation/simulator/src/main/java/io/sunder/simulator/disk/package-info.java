/** The disk of a simulated machine: what has been fsynced, latency, errors and file times. Files are real. */
@NullMarked
package io.sunder.simulator.disk;

import org.jspecify.annotations.NullMarked;
