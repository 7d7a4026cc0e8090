package io.sunder.harness.link;

import java.util.List;

/** The direction of traffic that an effect applies to. */
public enum Direction {
    /** From the connecting side to the accepting side (Toxiproxy's {@code upstream}). */
    REQUEST,
    /** From the accepting side to the connecting side (Toxiproxy's {@code downstream}). */
    RESPONSE,
    /** Both directions. */
    BOTH;

    /** Returns the direction of the same traffic on a connection that the other side has opened. */
    public Direction reversed() {
        return switch (this) {
            case REQUEST -> RESPONSE;
            case RESPONSE -> REQUEST;
            case BOTH -> BOTH;
        };
    }

    /** Returns the names of the corresponding streams in the engine's API and counters. */
    List<String> streams() {
        return switch (this) {
            case REQUEST -> List.of("upstream");
            case RESPONSE -> List.of("downstream");
            case BOTH -> List.of("upstream", "downstream");
        };
    }
}
