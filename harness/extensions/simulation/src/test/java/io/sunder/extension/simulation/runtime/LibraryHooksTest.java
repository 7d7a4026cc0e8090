package io.sunder.extension.simulation.runtime;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class LibraryHooksTest {
    @Test
    void fillChangesTheSameBytesAsTheJdk() {
        int length = 20;
        for (int from = 0; from <= length; from++) {
            for (int to = from; to <= length; to++) {
                byte[] expected = new byte[length];
                byte[] actual = new byte[length];
                Arrays.fill(expected, from, to, (byte) 7);
                LibraryHooks.fill(actual, from, to, (byte) 7);
                assertArrayEquals(expected, actual, from + " to " + to);
            }
        }
    }
}
