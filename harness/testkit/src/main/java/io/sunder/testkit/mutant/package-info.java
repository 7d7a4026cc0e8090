/**
 * Mutants of a released Kafka: small mistakes that are patched into its jars, to measure whether hunts find bugs in
 * code that Sunder's authors did not write. One build contains all mutants, and a node property switches one on.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.testkit.mutant;
