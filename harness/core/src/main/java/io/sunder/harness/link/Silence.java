package io.sunder.harness.link;

import io.sunder.harness.link.LinkEffect.LinkToxic;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Makes connections go silent while new ones work, as a firewall does that has forgotten them. Neither end is told.
 * Healing closes the silent connections.
 *
 * @param idle the time without bytes after which a connection goes silent; millisecond precision. With zero, all
 *     connections that are open at the injection do
 */
public record Silence(Duration idle) implements LinkEffect {
    public Silence {
        if (idle.isNegative()) {
            throw new IllegalArgumentException("the idle time must not be negative: " + idle);
        }
    }

    @Override
    public String kind() {
        return "silence";
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic("silence", Map.of("idle", idle.toMillis()));
    }

    /** Toxiproxy's toxics cannot tell connections apart, so Sunder's engine injects it. */
    @Override
    public Optional<LinkToxic> observer(Direction direction) {
        return Optional.empty();
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        return Impact.ifAny(impact.enteredBytes(), impact.enteredBytes() + " bytes dropped on silent connections");
    }
}
