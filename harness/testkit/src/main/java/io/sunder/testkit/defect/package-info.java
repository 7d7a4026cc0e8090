/** Verifies that Sunder detects the built-in broker's planted defects and the mutants of Kafka. */
@org.jspecify.annotations.NullMarked
package io.sunder.testkit.defect;
