/** The checker of the errors that Kafka's Java clients throw. */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.client;
