package io.sunder.harness.fault.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.Shuffle;
import io.sunder.harness.link.Stall;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the shapes of random network partitions. */
class NetworkPartitionShapesTest {
    private static final int SEEDS = 50;

    private static List<String> nodes(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(Integer::toString).toList();
    }

    private static MajorityRingFault ring(int count, int seed) {
        List<Integer> order = Shuffle.of(nodes(count), new SplittableRandom(seed)).stream()
                .map(Integer::valueOf)
                .toList();
        return new MajorityRingFault(order, new Stall(), LinkGroup.NODES);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7})
    void inARingEachNodeReceivesFromADifferentMajority(int count) {
        for (int seed = 0; seed < SEEDS; seed++) {
            MajorityRingFault ring = ring(count, seed);
            Set<Set<String>> majorities = new HashSet<>();
            for (String hearer : nodes(count)) {
                Set<String> by = nodes(count).stream()
                        .filter(speaker -> !ring.isBlocked(hearer, speaker))
                        .collect(Collectors.toSet());
                assertTrue(by.contains(hearer));
                assertEquals(count / 2 + 1, by.size());
                assertTrue(majorities.add(by), by + " occurs twice");
            }
        }
    }

    @Test
    void reachabilityIsSymmetricIfTheMajorityIsOdd() {
        MajorityRingFault ring = ring(5, 3);
        for (String a : nodes(5)) {
            for (String b : nodes(5)) {
                assertEquals(ring.isBlocked(a, b), ring.isBlocked(b, a));
            }
        }
    }

    @Test
    void aNodeOutsideTheRingIsUnaffected() {
        MajorityRingFault ring = ring(3, 1);
        assertFalse(ring.isBlocked("client", "1") || ring.isBlocked("1", "client"));
    }

    @Test
    void halvesAreEvenAndRandom() {
        Set<List<Integer>> drawn = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            BridgeFault.Sides halves = BridgeFault.Sides.drawn(nodes(4), List.of("101"), new SplittableRandom(seed));
            assertEquals(5, halves.one().ids().size() + halves.other().ids().size());
            assertEquals(
                    1, Math.abs(halves.one().ids().size() - halves.other().ids().size()));
            String first = halves.one().ids().get(0).toString();
            String second = halves.other().ids().get(0).toString();
            assertTrue(halves.separates(first, second) && halves.separates(second, first));
            assertFalse(halves.separates(first, first) || halves.separates(first, "not there"));
            drawn.add(halves.one().ids());
        }
        assertTrue(drawn.size() > 6, drawn::toString);
    }
}
