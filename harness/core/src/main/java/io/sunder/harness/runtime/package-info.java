/** The places where nodes run: local processes, containers and the simulation. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.runtime;
