/**
 * The deterministic replication core of a broker: leader and follower logic, the fetch loop, long polls,
 * acknowledgements, the high watermark, the ISR, leader epochs, truncation and throttles. It does no I/O and starts no
 * threads. The clock, the network ({@link io.sunder.broker.replica.Peers}) and the logs
 * ({@link io.sunder.broker.replica.ReplicaLog}) are passed in, so the server and the simulation run the same code. All
 * calls to one {@link io.sunder.broker.replica.Replicas} must come from one thread or hold one lock.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.broker.replica;
