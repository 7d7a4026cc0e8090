package io.sunder.harness.link;

import java.util.Map;
import java.util.Optional;

/**
 * Drops all bytes but keeps connections open. Healing closes the affected connections, because their streams have a
 * gap.
 */
public record Blackhole() implements LinkEffect {
    @Override
    public String kind() {
        return "blackhole";
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic("timeout", Map.of("timeout", 0));
    }

    @Override
    public boolean forwardsNothing() {
        return true;
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        return Impact.ifAny(impact.enteredBytes(), impact.enteredBytes() + " bytes dropped");
    }
}
