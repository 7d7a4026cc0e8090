/** The recognizers of the known bugs of Kafka, one class for each, and their registry. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.diagnosis.bug;
