package io.sunder.harness.link;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Splits the stream into small segments, with a pause after each.
 *
 * @param averageBytes the average segment size, at least 1
 * @param variationBytes the maximum deviation from the average; less than {@code averageBytes}
 * @param pause microsecond precision
 */
public record SmallSegments(int averageBytes, int variationBytes, Duration pause) implements LinkEffect {
    public SmallSegments {
        if (averageBytes < 1) {
            throw new IllegalArgumentException("a slice must have at least 1 byte, not " + averageBytes);
        }
        if (variationBytes < 0 || variationBytes >= averageBytes) {
            throw new IllegalArgumentException("the size of slices of " + averageBytes
                    + " bytes must vary by less than that, not by " + variationBytes);
        }
        if (pause.isNegative()) {
            throw new IllegalArgumentException("the pause after a slice must not be negative: " + pause);
        }
    }

    @Override
    public String kind() {
        return "slice";
    }

    @Override
    public boolean disruptsLink() {
        return false;
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic(
                "slicer",
                Map.of(
                        "average_size", averageBytes,
                        "size_variation", variationBytes,
                        "delay", TimeUnit.NANOSECONDS.toMicros(pause.toNanos())));
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        long passed = impact.enteredBytes() - impact.heldBytes();
        return Impact.ifAny(passed, passed + " bytes sliced into segments of about " + averageBytes + " bytes");
    }
}
