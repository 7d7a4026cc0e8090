package io.sunder.harness.run.recovery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.run.observe.ClusterView.PartitionView;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DownBrokersTest {
    /** Broker 1 has lost its replica of a-0, but not that of b-0. */
    private static final DownBrokers OUTAGE = new DownBrokers(Map.of(1, Set.of("b-0")));

    private static boolean hasRecovered(String partition, int leader, Integer... isr) {
        OptionalInt id = leader < 0 ? OptionalInt.empty() : OptionalInt.of(leader);
        return OUTAGE.hasRecovered(partition, new PartitionView(id, 0, List.of(isr), List.of(1, 2, 3)));
    }

    @Test
    void anOfflineReplicaMustLeaveTheIsr() {
        assertTrue(hasRecovered("a-0", 2, 2, 3));
        assertFalse(hasRecovered("a-0", 2, 1, 2, 3));
        assertFalse(hasRecovered("a-0", 1, 1, 2, 3));
        assertTrue(hasRecovered("b-0", 1, 1, 2, 3));
    }

    @Test
    void theReplicasOfTheOtherBrokersMustBeInSync() {
        assertFalse(hasRecovered("a-0", 2, 2));
    }

    @Test
    void aPartitionNeedsALeaderOnlyIfAnotherBrokerIsInSync() {
        assertTrue(hasRecovered("a-0", -1, 1));
        assertTrue(hasRecovered("a-0", -1));
        assertFalse(hasRecovered("a-0", -1, 1, 2));
    }
}
