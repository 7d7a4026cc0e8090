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
    public Optional<LinkToxic> observer(Direction direction) {
        return LinkToxic.observer(
                Map.of("closes_after", direction == Direction.BOTH ? 0 : 1, "resets", true, "forwards_nothing", true));
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        return direction == Direction.BOTH ? fullCut(impact) : oneWayCut(impact, direction);
    }

    private static Optional<String> fullCut(Impact impact) {
        long connections = impact.cutConnections() + impact.affectedConnections();
        String since = impact.forwardedBytes() == 0 ? "no bytes" : impact.forwardedBytes() + " bytes";
        return Impact.ifAny(connections, Impact.connections(connections) + " cut, " + since + " passed since");
    }

    private static Optional<String> oneWayCut(Impact impact, Direction direction) {
        String directionName = direction.name().toLowerCase(Locale.ROOT);
        long connections = impact.affectedConnections();
        return Impact.ifAny(
                connections,
                Impact.connections(connections) + " reset at the first " + directionName + " bytes, none passed");
    }
}
