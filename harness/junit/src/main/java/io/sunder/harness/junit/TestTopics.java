package io.sunder.harness.junit;

import io.sunder.harness.cluster.ClientAccess;
import io.sunder.workloads.application.ApplicationTopics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads what the topics have received during one test. Methods throw a {@link org.apache.kafka.common.KafkaException}
 * if the cluster does not respond. Not thread-safe.
 */
final class TestTopics implements AutoCloseable {

    private final ApplicationTopics topics;
    private final Map<TopicPartition, Long> startOffsets;

    /** {@code startOffsets} are the end offsets from before the test, if it shares its cluster. */
    TestTopics(ClientAccess access, Map<TopicPartition, Long> startOffsets) {
        this.topics = RelocatingClassLoader.during(() -> new ApplicationTopics(new HashMap<>(access.properties())));
        this.startOffsets = startOffsets;
    }

    /** Returns the end offsets of all topics. */
    Map<TopicPartition, Long> endOffsets() {
        return topics.names().stream()
                .flatMap(topic -> topics.partitions(topic).stream())
                .collect(Collectors.toMap(partition -> partition, topics::endOffset));
    }

    List<TopicRecord> read(String topic) {
        return topics.readAll(List.of(topic)).stream()
                .filter(stored -> stored.message().offset() >= startOffsets.getOrDefault(stored.partition(), 0L))
                .map(stored -> new TopicRecord(
                        new Partition(topic, stored.partition().partition()),
                        stored.message().offset(),
                        stored.content().key(),
                        stored.content().value(),
                        stored.content().headers()))
                .toList();
    }

    /** Says why an input may still be processed again; empty once every group that consumes it has committed it all. */
    Optional<String> backlog(String input, String output) {
        List<TopicPartition> partitions = topics.partitions(input);
        boolean consumed = false;
        for (String group : topics.groups()) {
            Map<TopicPartition, Long> offsets = topics.stableOffsets(group);
            // The group of an earlier test may have ended.
            if (partitions.stream()
                    .anyMatch(one -> offsets.getOrDefault(one, 0L) > startOffsets.getOrDefault(one, 0L))) {
                consumed = true;
                if (partitions.stream().anyMatch(one -> topics.hasRecordFrom(one, offsets.getOrDefault(one, 0L)))) {
                    return Optional.of("the group " + group + " has not committed all of " + input
                            + ", so it may still repeat results");
                }
            }
        }
        if (topics.partitions(output).stream().anyMatch(topics::hasOpenTransaction)) {
            return Optional.of("a transaction is still open in " + output);
        }
        return consumed
                ? Optional.empty()
                : Optional.of("no group has committed an offset of " + input + ", so results may still be repeated");
    }

    @Override
    public void close() {
        topics.close();
    }
}
