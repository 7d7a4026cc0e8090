package io.sunder.histories.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeltaDebuggingTest {
    private static final int ANY = Integer.MAX_VALUE;
    private static final List<Integer> THOUSAND =
            IntStream.range(0, 1_000).boxed().toList();
    private static final List<Integer> TWENTY = THOUSAND.subList(0, 20);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void findsTheFewUnitsThatMatter(long seed) {
        SplittableRandom chance = new SplittableRandom(seed);
        TreeSet<Integer> needed = new TreeSet<>();
        for (int i = 0; i < 1 + seed % 4; i++) {
            needed.add(chance.nextInt(1_000));
        }

        assertEquals(List.copyOf(needed), DeltaDebugging.minimal(THOUSAND, left -> left.containsAll(needed), 1_000));
    }

    @Test
    void removesAllUnitsIfNoneMattersAndNoneIfAllDo() {
        assertEquals(List.of(), DeltaDebugging.minimal(THOUSAND, left -> true, 1_000));
        assertEquals(List.of(), DeltaDebugging.minimal(List.of(), left -> true, 1_000));
        assertEquals(TWENTY, DeltaDebugging.minimal(TWENTY, left -> left.size() == 20, ANY));
    }

    @Test
    void findsAMinimalSubsetIfSeveralHold() {
        List<Integer> least = DeltaDebugging.minimal(TWENTY, DeltaDebuggingTest::hasTwoThatAddUp, ANY);

        assertTrue(hasTwoThatAddUp(least));
        for (Integer one : least) {
            List<Integer> without = new ArrayList<>(least);
            without.remove(/* element */ one);
            assertFalse(hasTwoThatAddUp(without), least + " without " + one);
        }
    }

    private static boolean hasTwoThatAddUp(List<Integer> part) {
        return part.stream().anyMatch(a -> part.stream().anyMatch(b -> a + b == 21 && !a.equals(b)));
    }

    @Test
    void fewTestsFail() {
        AtomicInteger failed = new AtomicInteger();

        DeltaDebugging.minimal(
                TWENTY,
                part -> {
                    boolean holds = part.containsAll(List.of(3, 17));
                    failed.addAndGet(holds ? 0 : 1);
                    return holds;
                },
                ANY);

        assertTrue(failed.get() <= 10, failed::toString);
    }

    @Test
    void respectsTheTestBudget() {
        AtomicInteger asked = new AtomicInteger();
        List<Integer> needed = List.of(1, 999);

        List<Integer> left = DeltaDebugging.minimal(
                THOUSAND,
                fewer -> {
                    asked.incrementAndGet();
                    return fewer.containsAll(needed);
                },
                10);

        assertTrue(asked.get() <= 10, asked::toString);
        assertTrue(left.containsAll(needed) && left.size() < 1_000, left::toString);
    }
}
