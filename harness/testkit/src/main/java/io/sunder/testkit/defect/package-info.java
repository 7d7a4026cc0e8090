/** Verifies that Sunder detects the built-in broker's planted defects and known bugs of Kafka releases. */
@org.jspecify.annotations.NullMarked
package io.sunder.testkit.defect;
