package io.sunder.extension.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import io.sunder.workloads.client.ReplicaConnection;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class RemovedRecordsTest {
    private long start;
    private List<Long> offsets = List.of(0L, 2L, 3L);

    private final RemovedRecords removed = new RemovedRecords(List.of("orders-0"), List.of(2), broker -> new Log());

    private final class Log extends ReplicaConnection {
        Log() {
            super(BrokerEndpoint.plain(InetSocketAddress.createUnresolved("unreachable", 1)), "", Duration.ZERO);
        }

        @Override
        public FetchResult fetch(TopicPartition partition, long offset) {
            List<Message> messages = offsets.stream()
                    .map(at -> new Message(at, Optional.empty(), false))
                    .toList();
            long end = offsets.getLast() + 1;
            return offset < start
                    ? FetchResult.refused("OFFSET_OUT_OF_RANGE", true, offset)
                    : new FetchResult(Optional.empty(), false, start, end, messages, List.of(), List.of(), end);
        }

        @Override
        public OptionalLong logStartOffset(TopicPartition partition) {
            return OptionalLong.of(start);
        }
    }

    @Test
    void anEarlierCompactionAnAppendAndATruncationAreNoWitness() {
        assertThat(removed.poll()).isEmpty();
        offsets = List.of(0L, 2L, 3L, 4L);
        assertThat(removed.poll()).isEmpty();
        offsets = List.of(0L, 2L);
        assertThat(removed.poll()).isEmpty();
    }

    @Test
    void compactionLeavesOffsetsWithoutARecord() {
        assertThat(removed.poll()).isEmpty();
        offsets = List.of(3L, 4L);
        assertThat(removed.poll()).contains("compaction removed 2 record(s) of orders-0 on broker-2");
    }

    @Test
    void retentionRaisesTheLogStartOffset() {
        assertThat(removed.poll()).isEmpty();
        start = 3;
        offsets = List.of(3L);
        assertThat(removed.poll()).contains("the log start offset of orders-0 on broker-2 rose from 0 to 3");
    }
}
