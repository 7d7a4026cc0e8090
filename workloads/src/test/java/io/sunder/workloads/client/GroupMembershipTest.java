package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupMembershipTest {
    @ParameterizedTest
    @CsvSource({"300000, 1000", "700, 350"})
    void theWaitForPositionsEndsWithinThePollInterval(long pollIntervalMs, long expectedMs, @TempDir Path folder) {
        List<Long> timeoutsMs = new ArrayList<>();
        MockConsumer<byte[], byte[]> withoutPositions = new MockConsumer<>("earliest") {
            @Override
            public synchronized long position(TopicPartition partition, Duration timeout) {
                timeoutsMs.add(timeout.toMillis());
                throw new TimeoutException("no position");
            }
        };
        WorkloadRecords records = ScriptedConsumer.records(2);
        try (RecordedRun run = new RecordedRun(folder)) {
            ConsumerClient consumer =
                    ConsumerClient.of(withoutPositions, Map.of("max.poll.interval.ms", pollIntervalMs));
            new GroupMembership(consumer, 1, run.recorder(), records, () -> {})
                    .onPartitionsAssigned(records.partitions());
        }

        assertEquals(List.of(expectedMs, 0L), timeoutsMs);
    }
}
