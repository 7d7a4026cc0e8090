/**
 * All code that uses Kafka's clients: their configuration, the classification of their errors, and sessions that record
 * each operation's invocation before it is sent and its completion afterwards. Direct replica reads are here too. Tests
 * substitute mock clients through {@link io.sunder.workloads.client.RecordedClients.KafkaClients}.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.workloads.client;
