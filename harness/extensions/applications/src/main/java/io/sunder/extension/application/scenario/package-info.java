/** Reads and writes the keys of the workload {@code application}. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.application.scenario;
