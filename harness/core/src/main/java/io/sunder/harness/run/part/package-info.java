/** The features of Kafka and the kinds of clients that take part in a run. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.run.part;
