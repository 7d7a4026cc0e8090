/**
 * Broker storage: one log per partition in Kafka's on-disk formats, readable by Kafka's dump tool.
 *
 * <p>{@link io.sunder.broker.log.LogDirectory} owns a directory and its checkpoints, and opens a
 * {@link io.sunder.broker.log.PartitionLog} per partition. A log consists of segments (records, offset index, time
 * index), the {@link io.sunder.broker.replica.LeaderEpochs} and the state of idempotent producers. After a crash, all
 * data above the recovery point is validated, a torn write is truncated and the indexes are rebuilt. The clock is
 * always passed in, and this package starts no threads.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.broker.log;
