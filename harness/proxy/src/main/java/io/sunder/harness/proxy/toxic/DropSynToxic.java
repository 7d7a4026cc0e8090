package io.sunder.harness.proxy.toxic;

import io.sunder.harness.proxy.flow.Toxic;

/**
 * Leaves connection attempts unanswered, and counts them as its affected connections. Open connections are unaffected.
 *
 * @param after the start of the names of other toxics. The engine cannot count the attempts of another host, so a proxy
 *     that is not on loopback answers them until one of these toxics has counted bytes. If empty, it does not wait
 */
public record DropSynToxic(String after) implements Toxic.Attributes {
    /** Overrides every {@link DropSynToxic} of its proxy. */
    public record Answer() implements Toxic.Attributes {}
}
