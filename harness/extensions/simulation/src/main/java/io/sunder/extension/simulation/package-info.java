/** The runtime {@code simulation}, which has a worker JVM record a run in the deterministic simulator. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.simulation;
