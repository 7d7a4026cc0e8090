/** The violations of a run, with the logs and the trace that a recognizer examines. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.diagnosis.evidence;
