package io.sunder.harness.link;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Breaks the link. A cut in both directions resets established connections and refuses new ones. A one-way cut accepts
 * connections, and resets them on the first bytes in that direction.
 */
public record Cut() implements LinkEffect {
    @Override
    public String kind() {
        return "cut";
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic("reset_peer", Map.of("timeout", 0));
    }

    @Override
    public boolean disablesProxy(Direction direction) {
        return direction == Direction.BOTH;
    }

    @Override
    public boolean closesConnections() {
        return true;
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        return direction == Direction.BOTH ? fullCut(impact) : oneWayCut(impact, direction);
    }

    private static Optional<String> fullCut(Impact impact) {
        long connections = impact.cutConnections() + impact.affectedConnections();
        if (connections > 0) {
            String since = impact.forwardedBytes() == 0 ? "no bytes" : impact.forwardedBytes() + " bytes";
            return Optional.of(Impact.connections(connections) + " cut, " + since + " passed since");
        }
        // A disabled proxy accepts no connections, so every connection that closed was cut.
        long bytes = impact.closed().receivedBytes();
        return Impact.ifAny(bytes, "connections that had carried " + bytes + " bytes cut");
    }

    private static Optional<String> oneWayCut(Impact impact, Direction direction) {
        String directionName = direction.name().toLowerCase(Locale.ROOT);
        long connections = impact.affectedConnections();
        if (connections > 0) {
            return Optional.of(
                    Impact.connections(connections) + " reset at the first " + directionName + " bytes, none passed");
        }
        long lost = impact.closed().lostBytes();
        return Impact.ifAny(lost, lost + " " + directionName + " bytes lost with their connections");
    }
}
