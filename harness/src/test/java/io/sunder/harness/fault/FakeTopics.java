package io.sunder.harness.fault;

import java.util.List;
import java.util.stream.IntStream;

/** The topic {@code orders} with two partitions, and clients that are prepared for four. */
final class FakeTopics implements RunningTopics {
    int count = 2;

    @Override
    public List<String> partitions(String topic) {
        return IntStream.range(0, count)
                .mapToObj(partition -> topic + "-" + partition)
                .toList();
    }

    @Override
    public int maxPartitions(String topic) {
        return 4;
    }

    @Override
    public void grown(String topic, int newCount) {
        count = newCount;
    }
}
