package io.sunder.broker.sim;

/**
 * A violated guarantee found by the oracle.
 *
 * @param text one sentence with the evidence
 */
public record Anomaly(String kind, long atMs, String text) {}
