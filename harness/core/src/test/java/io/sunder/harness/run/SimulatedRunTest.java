package io.sunder.harness.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedRunTest {
    @ParameterizedTest(name = "{0} cores, {1} GiB")
    @CsvSource({"64, 1, 1", "64, 3, 1", "64, 4, 2", "2, 16, 2"})
    void theWorkersLeaveMemoryForSunderItself(int cores, long gibibytes, int workers) {
        assertEquals(workers, SimulatedRun.parallelism(cores, gibibytes << 30));
    }
}
