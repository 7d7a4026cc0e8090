package io.sunder.harness.link;

import java.util.Map;
import java.util.Optional;

/**
 * Closes each connection after it has forwarded a number of bytes, counted from when the effect was applied.
 *
 * @param bytes at least 0
 */
public record Limit(long bytes) implements LinkEffect {
    public Limit {
        if (bytes < 0) {
            throw new IllegalArgumentException("a limit must not be negative: " + bytes);
        }
    }

    @Override
    public String kind() {
        return "limit";
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic("limit_data", Map.of("bytes", bytes));
    }

    @Override
    public Optional<LinkToxic> observer(Direction direction) {
        return LinkToxic.observer(Map.of("closes_after", Math.max(1, bytes)));
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        long closed = impact.affectedConnections();
        return Impact.ifAny(closed, Impact.connections(closed) + " closed after " + bytes + " bytes");
    }
}
