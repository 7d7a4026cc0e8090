package io.sunder.harness.link;

import java.util.Map;
import java.util.Optional;

/**
 * Limits the bandwidth of each connection.
 *
 * @param kilobytesPerSecond at least 1; a kilobyte is 1000 bytes
 */
public record Throttle(long kilobytesPerSecond) implements LinkEffect {
    public Throttle {
        if (kilobytesPerSecond < 1) {
            throw new IllegalArgumentException("a throttle's rate must be at least 1 KB/s, not " + kilobytesPerSecond);
        }
    }

    @Override
    public String kind() {
        return "throttle";
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic("bandwidth", Map.of("rate", kilobytesPerSecond));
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
