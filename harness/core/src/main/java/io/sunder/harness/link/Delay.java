package io.sunder.harness.link;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Delays bytes.
 *
 * @param latency added to every chunk; millisecond precision
 * @param jitter the maximum deviation from the latency, uniformly distributed; at most the latency
 */
public record Delay(Duration latency, Duration jitter) implements LinkEffect {
    public Delay {
        if (latency.toMillis() < 1) {
            throw new IllegalArgumentException("a delay's latency must be at least 1 ms, not " + latency);
        }
        if (jitter.isNegative() || jitter.compareTo(latency) > 0) {
            throw new IllegalArgumentException(
                    "a delay's jitter must be between 0 and its latency of " + latency + ", not " + jitter);
        }
    }

    /** Creates a delay without jitter. */
    public Delay(Duration latency) {
        this(latency, Duration.ZERO);
    }

    /** Returns what this delay adds to a round trip. */
    public Duration roundTrip(Direction direction) {
        return latency.multipliedBy(direction.streams().size());
    }

    @Override
    public String kind() {
        return "delay";
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic("latency", Map.of("latency", latency.toMillis(), "jitter", jitter.toMillis()));
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        String spread = jitter.isZero() ? "" : " +/- " + jitter.toMillis();
        return Impact.ifAny(
                impact.enteredBytes(),
                impact.enteredBytes() + " bytes delayed by about " + latency.toMillis() + spread + " ms");
    }
}
