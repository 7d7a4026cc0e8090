/** Validates a scenario and executes it on one cluster. A run ends with the verdict on its history. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.run;
