package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class PartitionNamesTest {
    @Test
    void splitsAtTheLastDash() {
        assertEquals(new TopicPartition("orders-2", 10), PartitionNames.parse("orders-2-10"));
    }
}
