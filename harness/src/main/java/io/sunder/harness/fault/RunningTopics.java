package io.sunder.harness.fault;

import java.util.List;

/** The topics of a run, as its clients and observers know them. Faults that change a topic keep them informed. Thread-safe. */
public interface RunningTopics {
    /** Returns the partitions of a topic that exist now, in order. */
    List<String> partitions(String topic);

    /** Returns the number of partitions of a topic that the clients are prepared for. */
    int maxPartitions(String topic);

    /** Lets the clients use the first {@code count} partitions of a topic. */
    void grown(String topic, int count);
}
