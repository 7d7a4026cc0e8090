package io.sunder.extension.kafka.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.extension.kafka.admin.ReassignFault.Move;
import io.sunder.harness.fault.FaultException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ReassignFaultTest {
    private static List<Integer> place(Move move, List<Integer> now, int brokers, int seed) {
        List<Integer> all = List.of(1, 2, 3, 4, 5).subList(0, brokers);
        return move.from(now, all, new SplittableRandom(seed));
    }

    @Test
    void rotatesOverAllBrokers() {
        assertEquals(List.of(2, 3, 1), place(Move.ROTATE, List.of(1, 2, 3), 3, 1));
        assertEquals(List.of(4, 5, 1), place(Move.ROTATE, List.of(3, 4, 5), 5, 1));
    }

    @Test
    void drawsAsManyOthersAndNeverTheSame() {
        Set<List<Integer>> drawn = new HashSet<>();
        for (int seed = 0; seed < 200; seed++) {
            List<Integer> place = place(Move.RANDOM, List.of(1, 2, 3), 4, seed);
            assertEquals(3, Set.copyOf(place).size());
            assertNotEquals(List.of(1, 2, 3), place);
            drawn.add(place);
        }
        assertEquals(23, drawn.size(), "all but one of 4 * 3 * 2");
    }

    @Test
    void aPartitionOnTheOnlyBrokerStays() {
        assertThrows(FaultException.class, () -> place(Move.RANDOM, List.of(1), 1, 1));
    }
}
