package io.sunder.harness.link;

import java.util.Map;
import java.util.Optional;

/**
 * A change to the behavior of a link. An effect is plain data; {@link LinkMesh#apply} activates it and returns an
 * {@link AppliedEffect} for healing. Every effect applies to both established and new connections.
 */
public sealed interface LinkEffect
        permits Blackhole, Cut, Delay, Limit, FrameEffect, Reset, SmallSegments, SlowClose, Stall, Throttle {

    /** Returns the effect's name in schedules, logs and reports, such as {@code cut} or {@code slow-close}. */
    String kind();

    /** Returns whether the effect can lose, hold or delay messages, so that the two sides may lose contact. */
    default boolean disruptsLink() {
        return true;
    }

    /** Returns the toxic that implements this effect in one direction. */
    LinkToxic toxic();

    /** Returns whether the link's proxy must also be disabled while the effect is active. */
    default boolean disablesProxy(Direction direction) {
        return false;
    }

    /** Returns whether the effect holds or drops all bytes, while connections stay open. */
    default boolean forwardsNothing() {
        return false;
    }

    /** Returns whether the effect closes the connections that it affects, at the latest when it is healed. */
    default boolean closesConnections() {
        return false;
    }

    /** Returns whether the witness needs the byte counters of open connections, which Toxiproxy does not have. */
    default boolean needsLiveCounters() {
        return false;
    }

    /** Returns a sentence that describes the measured impact; empty if no traffic was affected. */
    Optional<String> witness(Impact impact, Direction direction);

    /**
     * The definition of a toxic in the engine's API.
     *
     * @param type a Toxiproxy type, or an extension of the embedded engine
     * @param attributes strings and integers
     */
    record LinkToxic(String type, Map<String, ?> attributes) {}
}
