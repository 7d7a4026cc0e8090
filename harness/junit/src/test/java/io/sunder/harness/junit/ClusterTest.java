package io.sunder.harness.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterTest {
    @Test
    void rejectsAnUnknownPartitionAndListsTheKnownOnes() {
        List<String> keys = List.of("orders-0", "orders-1");

        assertEquals("orders-1", Cluster.known("orders-1", keys));
        Exception error = assertThrows(IllegalArgumentException.class, () -> Cluster.known("orders-7", keys));
        assertEquals("there is no partition 'orders-7'; the run has orders-0, orders-1", error.getMessage());
    }
}
