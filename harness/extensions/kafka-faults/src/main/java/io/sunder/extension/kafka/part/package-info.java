/** The features of Kafka that take part in a run: tiered storage, and writes to the metadata. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.kafka.part;
