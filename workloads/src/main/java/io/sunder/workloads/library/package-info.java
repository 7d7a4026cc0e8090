/** Runs the workloads with another build of kafka-clients, which has a class loader of its own in this JVM. */
@org.jspecify.annotations.NullMarked
package io.sunder.workloads.library;
