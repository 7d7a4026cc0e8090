/** The features of Kafka that take part in a run: tiered storage, metadata writes, and exhausted producer epochs. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.kafka.part;
