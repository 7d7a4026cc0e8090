package io.sunder.harness.link;

import java.util.Map;
import java.util.Optional;

/**
 * Limits the bandwidth, separately in each direction.
 *
 * @param kilobytesPerSecond at least 1; a kilobyte is 1000 bytes
 * @param per what shares the limit
 * @param sharing the network interfaces with this limit on one link; the scenario's value has none
 */
public record Throttle(long kilobytesPerSecond, Scope per, Interfaces sharing) implements LinkEffect {
    /** What shares a limit. */
    public enum Scope {
        /** All connections of a link. */
        LINK,
        /** All affected links that begin or end at one node. */
        NODE,
        /** Nothing: each connection has the whole rate. */
        CONNECTION
    }

    /** The names of the interfaces at the ends of a link. Links share one that has the same name; empty is none. */
    public record Interfaces(String from, String to) {
        private static final Interfaces NONE = new Interfaces("", "");
    }

    public Throttle {
        if (kilobytesPerSecond < 1) {
            throw new IllegalArgumentException("a throttle's rate must be at least 1 KB/s, not " + kilobytesPerSecond);
        }
    }

    public Throttle(long kilobytesPerSecond, Scope per) {
        this(kilobytesPerSecond, per, Interfaces.NONE);
    }

    /** Creates a limit for each link. */
    public Throttle(long kilobytesPerSecond) {
        this(kilobytesPerSecond, Scope.LINK);
    }

    /**
     * Returns this limit for one link. Clients are not a node, so they have no common interface.
     *
     * @param link whose ends are the machines that have the interfaces
     * @param injection differs from that of every other limit
     */
    public Throttle on(LinkId link, int injection) {
        String prefix = injection + "/";
        Interfaces interfaces = switch (per) {
            case LINK -> new Interfaces("", prefix + link);
            case NODE -> new Interfaces(link.isFromClient() ? "" : prefix + link.from(), prefix + link.to());
            case CONNECTION -> Interfaces.NONE;
        };
        return new Throttle(kilobytesPerSecond, per, interfaces);
    }

    @Override
    public String kind() {
        return "throttle";
    }

    @Override
    public LinkToxic toxic() {
        return sharing.equals(Interfaces.NONE)
                ? new LinkToxic("bandwidth", Map.of("rate", kilobytesPerSecond))
                : new LinkToxic(
                        "shared_bandwidth",
                        Map.of("rate", kilobytesPerSecond, "client", sharing.from(), "server", sharing.to()));
    }

    /** Toxiproxy limits only single connections, so Sunder's engine injects a shared limit. */
    @Override
    public Optional<LinkToxic> observer(Direction direction) {
        return sharing.equals(Interfaces.NONE) ? LinkEffect.super.observer(direction) : Optional.empty();
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        long passed = impact.enteredBytes() - impact.heldBytes();
        String rate = kilobytesPerSecond + " KB/s";
        return passed > 0
                ? Optional.of(passed + " bytes passed at <= " + rate)
                : Impact.ifAny(impact.heldBytes(), impact.heldBytes() + " bytes held back at " + rate);
    }
}
