package io.sunder.harness.runtime.container;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerSignalsTest {
    @ParameterizedTest
    @CsvSource({
        "1 (java) T 0 1 1, true",
        "1 (java) S 0 1 1, false",
        "1 (a) T (b) S 0 1 1, false",
        "sh: cat: not found, false"
    })
    void onlyTheKernelsStateShowsASuspension(String stat, boolean stopped) {
        assertEquals(stopped, ContainerSignals.isStopped(stat));
    }
}
