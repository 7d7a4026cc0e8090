package io.sunder.histories.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class HeadlineTest {
    private static final String LOSS = "3 acknowledged records of orders-0 are missing: offsets 27-29";

    @Test
    void withoutABrokenInvariantTheFirstViolationIsTheHeadline() {
        assertEquals(List.of(LOSS), lines(loss("orders-0", 50)));
        assertEquals(Optional.empty(), Headline.of(List.of()));
    }

    @Test
    void theEarliestFaultyStepPrecedesTheResult() {
        assertEquals(List.of("step 7", LOSS), lines(loss("orders-0", 50), broken(9), broken(7)));
    }

    @Test
    void anEarlierViolationOrOneInAnotherPartitionIsNoResult() {
        assertEquals(List.of("step 7"), lines(broken(7), loss("orders-1", 50), loss("orders-0", 6)));
    }

    private static List<String> lines(Findings... violations) {
        return Headline.of(List.of(violations)).orElseThrow().lines();
    }

    private static Findings loss(String partition, long detectedNanos) {
        Extent extent = new Extent(partition, 3, List.of(new OffsetRange(27, 29)), 1, 2, detectedNanos, List.of());
        return new Findings(
                AnomalyKind.LOST_WRITE, AnomalyClass.VIOLATION, 3, Map.of(), Map.of(), 0, List.of(), List.of(extent));
    }

    private static Findings broken(long sequence) {
        AnomalyExample example = new AnomalyExample(
                "orders-0",
                OptionalLong.empty(),
                Optional.empty(),
                List.of(),
                "step " + sequence,
                Optional.empty(),
                List.of(),
                Optional.of(new FaultyStep(sequence, sequence, List.of(sequence))));
        return new Findings(
                AnomalyKind.EPOCH_FORK, AnomalyClass.VIOLATION, 1, Map.of(), Map.of(), 0, List.of(example), List.of());
    }
}
