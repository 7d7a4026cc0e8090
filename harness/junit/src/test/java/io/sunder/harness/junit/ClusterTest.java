package io.sunder.harness.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ClusterTest {
    @Test
    void theNamesOfApisAndErrorsAreKafkas() {
        Stream.of(Api.values())
                .forEach(api ->
                        assertEquals(api.name(), ApiKeys.valueOf(api.name()).name()));
        Stream.of(ErrorCode.values())
                .forEach(code ->
                        assertEquals(code.name(), Errors.valueOf(code.name()).name()));
    }

    @Test
    void rejectsAnUnknownPartitionAndListsTheKnownOnes() {
        List<String> keys = List.of("orders-0", "orders-1");

        assertEquals("orders-1", Cluster.known("orders-1", keys));
        Exception error = assertThrows(IllegalArgumentException.class, () -> Cluster.known("orders-7", keys));
        assertEquals("there is no partition 'orders-7'; the run has orders-0, orders-1", error.getMessage());
    }
}
