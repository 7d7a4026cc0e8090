package io.sunder.harness.link;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;

/** Asserts lower bounds on elapsed time. Upper bounds would fail on a busy machine. */
final class Timing {
    /** Allows for the millisecond granularity of timers. */
    private static final Duration TOLERANCE = Duration.ofMillis(2);

    private Timing() {}

    static void assertAtLeast(Duration min, long startNanos) {
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        assertTrue(elapsed.compareTo(min.minus(TOLERANCE)) >= 0, "took " + elapsed + ", expected at least " + min);
    }
}
