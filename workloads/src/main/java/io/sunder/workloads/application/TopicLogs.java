package io.sunder.workloads.application;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The logs and the group coordinators of a cluster. A method throws a {@code KafkaException} if it fails. */
public interface TopicLogs {
    /** Returns the partitions of a topic. */
    List<TopicPartition> partitions(String topic);

    /** Returns a group's committed offsets, without those that a transaction is about to replace. */
    Map<TopicPartition, Long> stableOffsets(String group);

    /** Returns whether the last stable offset is below the high watermark. */
    boolean hasOpenTransaction(TopicPartition partition);

    /** Returns whether a committed record is at or after an offset. Markers and aborted records do not count. */
    boolean hasRecordFrom(TopicPartition partition, long offset);
}
