package io.sunder.harness.runner.replay;

/**
 * What a complete simulation did.
 *
 * @param traceHash equal for simulations that did exactly the same
 * @param steps the number of thread switches and socket writes
 * @param virtualMillis its duration in virtual time
 * @param latencyMicros the mean one-way latency of the network, which the seed has chosen
 */
public record SimulationTotals(String traceHash, long steps, long virtualMillis, long latencyMicros) {}
