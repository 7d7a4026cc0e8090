package io.sunder.harness.link;

import java.util.Map;
import java.util.Optional;

/**
 * A change to the behavior of a link. An effect is plain data; {@link LinkMesh#apply} activates it and returns an
 * {@link AppliedEffect} for healing. Except for {@link Silence}, an effect applies to both established and new
 * connections.
 */
public interface LinkEffect {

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

    /** Returns whether no byte passes in the affected direction. */
    default boolean blocks() {
        return forwardsNothing() || disablesProxy(Direction.BOTH);
    }

    /** Returns whether the effect holds or drops all bytes, while connections stay open. */
    default boolean forwardsNothing() {
        return false;
    }

    /**
     * Returns the toxic with which the engine measures this effect if a real Toxiproxy injects it. Empty if none can.
     */
    default Optional<LinkToxic> observer(Direction direction) {
        return LinkToxic.observer(Map.of("forwards_nothing", forwardsNothing()));
    }

    /** Returns a sentence that describes the measured impact; empty if no traffic was affected. */
    Optional<String> witness(Impact impact, Direction direction);

    /**
     * The definition of a toxic in the engine's API.
     *
     * @param type a Toxiproxy type, or an extension of the embedded engine
     * @param attributes strings, integers and booleans
     */
    record LinkToxic(String type, Map<String, ?> attributes) {
        static Optional<LinkToxic> observer(Map<String, ?> attributes) {
            return Optional.of(new LinkToxic("observer", attributes));
        }

        /** Returns the body of the request that creates this toxic. */
        Map<String, ?> json(String name, String stream) {
            return Map.of("name", name, "type", type, "stream", stream, "attributes", attributes);
        }
    }
}
