package io.sunder.harness.link;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Delays the end of the stream.
 *
 * @param delay at least 1 ms; millisecond precision
 */
public record SlowClose(Duration delay) implements LinkEffect {
    public SlowClose {
        if (delay.toMillis() < 1) {
            throw new IllegalArgumentException("a close must be delayed by at least 1 ms, not " + delay);
        }
    }

    @Override
    public String kind() {
        return "slow-close";
    }

    @Override
    public boolean disruptsLink() {
        return false;
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic("slow_close", Map.of("delay", delay.toMillis()));
    }

    @Override
    public Optional<LinkToxic> observer(Direction direction) {
        return LinkToxic.observer(Map.of("delays_end", true));
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        long ends = impact.affectedConnections();
        String subject = ends == 1 ? "the end of 1 stream" : "the ends of " + ends + " streams";
        return Impact.ifAny(ends, subject + " delayed by " + delay.toMillis() + " ms");
    }
}
