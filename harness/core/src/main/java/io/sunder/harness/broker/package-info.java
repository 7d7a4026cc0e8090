/**
 * The system under test. A {@link io.sunder.harness.broker.Target} defines the program that nodes run, its
 * configuration and its readiness check. Its jars come from the user's Maven repositories or a local build.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.broker;
