package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.time.Clock;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClockTest {

    @Test
    void equalSeedsAndStreamsGiveEqualSequences() {
        assertArrayEquals(draws(7, 3), draws(7, 3));
    }

    /** Equal or shifted sequences share values, whereas unrelated 64-bit values practically never collide. */
    @Test
    void neighbouringSeedsAndStreamsShareNoValues() {
        Set<Long> seen = new HashSet<>();
        for (long seed = -2; seed < 20; seed++) {
            for (int stream = -2; stream < 20; stream++) {
                for (long value : draws(seed, stream)) {
                    assertTrue(seen.add(value), "seed " + seed + ", stream " + stream + " repeats another stream");
                }
            }
        }
    }

    private static long[] draws(long seed, int stream) {
        return Clock.system().random(seed, stream).longs(100).toArray();
    }
}
