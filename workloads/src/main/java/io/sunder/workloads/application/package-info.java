/**
 * The client side of the workload {@code application}: its settings, the numbered input, the ids in results, and the
 * decision whether the application has caught up. The harness starts the instances.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.workloads.application;
