/**
 * The launcher that runs inside a node's JVM. It is copied into a jar of its own, so it depends only on the JDK. It
 * calls Kafka by reflection, because each node may run a different version.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.node;
