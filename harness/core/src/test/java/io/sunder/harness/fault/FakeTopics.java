package io.sunder.harness.fault;

import io.sunder.histories.history.TopicIncarnations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/** The topic {@code orders} with two partitions, and clients that are prepared for four. */
public final class FakeTopics implements RunningTopics {
    public int count = 2;
    public int incarnation = 1;
    public final List<String> steps = new ArrayList<>();
    public boolean timesOut;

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

    @Override
    public String historyName(String partition) {
        return TopicIncarnations.partition(partition, incarnation);
    }

    @Override
    public Recreation recreation(String topic) {
        return new Recreation() {
            @Override
            public Uuid delete() {
                steps.add("delete");
                if (timesOut) {
                    throw new AdminException("no response");
                }
                return new Uuid(7, incarnation);
            }

            @Override
            public Uuid create() {
                steps.add("create");
                incarnation++;
                return new Uuid(7, incarnation);
            }
        };
    }

    @Override
    public boolean isReadyToGrow() {
        return true;
    }

    @Override
    public void prepareToGrow() {
        steps.add("prepare");
    }
}
