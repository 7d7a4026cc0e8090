package io.sunder.histories.history.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.history.MalformedEventException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartitionIdsTest {
    @Test
    void theHeapLimitsThePartitions() {
        assertThat(withPartitions(100_000, 512L << 20).count()).isEqualTo(100_000);
        assertThatThrownBy(() -> withPartitions(100_000, 256L << 20))
                .isInstanceOf(MalformedEventException.class)
                .hasMessageContaining("-Xmx");
    }

    private static PartitionIds withPartitions(int count, long heapBytes) {
        PartitionIds ids = new PartitionIds(heapBytes);
        IntStream.range(0, count).forEach(number -> ids.id("orders-" + number));
        return ids;
    }
}
