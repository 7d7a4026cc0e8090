package io.sunder.histories.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.Verdict.FaultSummary;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FaultSummaryTest {
    @Test
    void namesFewTargetsAndCountsMany() {
        assertEquals("run", FaultSummary.describe("run", List.of()));
        assertEquals("cut 1-to-2, 2-to-1", FaultSummary.describe("cut", List.of("1-to-2", "2-to-1")));
        assertEquals(
                "shuffle-leaders t-0, t-1, t-2 and 21 more",
                FaultSummary.describe(
                        "shuffle-leaders",
                        IntStream.range(0, 24).mapToObj(n -> "t-" + n).toList()));
    }
}
