package io.sunder.harness.link;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Drops the bytes that arrive on a connection, and resets it (TCP RST) after a delay.
 *
 * @param after the delay; millisecond precision
 */
public record Reset(Duration after) implements LinkEffect {
    public Reset {
        if (after.isNegative()) {
            throw new IllegalArgumentException("a reset's delay must not be negative: " + after);
        }
    }

    @Override
    public String kind() {
        return "reset";
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic("reset_peer", Map.of("timeout", after.toMillis()));
    }

    @Override
    public Optional<LinkToxic> observer(Direction direction) {
        return LinkToxic.observer(Map.of("closes_after", 1, "resets", true, "forwards_nothing", true));
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        long reset = impact.affectedConnections();
        return Impact.ifAny(reset, Impact.connections(reset) + " reset");
    }
}
