package io.sunder.harness.link;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Holds all bytes while connections stay open, and delivers them in order on healing. The engine's buffer is bounded,
 * so a sender eventually blocks, as with TCP flow control.
 */
public record Stall() implements LinkEffect {
    /** Longer than any run. Removing the toxic delivers the held bytes immediately. */
    private static final long FOREVER_MS = TimeUnit.DAYS.toMillis(30);

    @Override
    public String kind() {
        return "stall";
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic("latency", Map.of("latency", FOREVER_MS));
    }

    @Override
    public boolean forwardsNothing() {
        return true;
    }

    @Override
    public Optional<LinkToxic> observer(Direction direction) {
        return LinkToxic.observer(Map.of("forwards_nothing", true, "holds", true));
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        return Impact.ifAny(impact.enteredBytes(), impact.enteredBytes() + " bytes held");
    }
}
