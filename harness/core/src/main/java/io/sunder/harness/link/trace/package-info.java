/**
 * Records the protocol trace of a run: merges the frames that the link engines capture, decodes them with Kafka's
 * message classes, and writes the entries of {@link io.sunder.histories.trace}.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.link.trace;
