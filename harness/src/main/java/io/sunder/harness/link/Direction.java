package io.sunder.harness.link;

/** The direction of traffic that an effect applies to. */
public enum Direction {
    /** From the connecting side to the accepting side (Toxiproxy's {@code upstream}). */
    REQUEST,
    /** From the accepting side to the connecting side (Toxiproxy's {@code downstream}). */
    RESPONSE,
    /** Both directions. */
    BOTH
}
