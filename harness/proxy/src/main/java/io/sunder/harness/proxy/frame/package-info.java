/** Splits, decodes and captures the Kafka frames of a connection. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.proxy.frame;
