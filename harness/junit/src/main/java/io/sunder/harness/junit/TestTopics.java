package io.sunder.harness.junit;

import io.sunder.harness.cluster.ClientAccess;
import io.sunder.workloads.application.ApplicationTopics;
import io.sunder.workloads.client.ClientDefaults;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Reads what the topics have received during one test. Methods throw a {@link KafkaException}
 * if the cluster does not respond. Not thread-safe.
 */
final class TestTopics implements AutoCloseable {

    private final ApplicationTopics topics;
    private final Start start;

    /** The end offsets and the groups from before a test, if it shares its cluster. */
    record Start(Map<TopicPartition, Long> offsets, Set<String> groups) {
        static final Start EMPTY = new Start(Map.of(), Set.of());

        long offset(TopicPartition partition) {
            return offsets.getOrDefault(partition, 0L);
        }
    }

    TestTopics(ClientAccess access, Start start) {
        this.topics = RelocatingClassLoader.during(() -> new ApplicationTopics(new HashMap<>(access.properties())));
        this.start = start;
    }

    /** Returns the start of a test that begins now. */
    Start now() {
        return new Start(
                topics.names().stream()
                        .flatMap(topic -> topics.partitions(topic).stream())
                        .collect(Collectors.toMap(partition -> partition, topics::endOffset)),
                earlierGroups());
    }

    /** The built-in broker cannot list groups. Knowing none only makes {@link #backlog} stricter. */
    private Set<String> earlierGroups() {
        try {
            return Set.copyOf(topics.groups());
        } catch (KafkaException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                return Set.of();
            }
            throw e;
        }
    }

    List<TopicRecord> read(String topic) {
        return topics.readAll(List.of(topic)).stream()
                .filter(stored -> stored.message().offset() >= start.offset(stored.partition()))
                .map(stored -> new TopicRecord(
                        new Partition(topic, stored.partition().partition()),
                        stored.message().offset(),
                        stored.key(),
                        stored.value(),
                        stored.headers()))
                .toList();
    }

    /**
     * Returns the offsets of each partition of a topic.
     *
     * @param logEnds requests the log end offsets by partition. A broker other than Kafka may not report them
     */
    List<PartitionOffsets> offsets(String topic, Function<List<String>, Map<String, Long>> logEnds) {
        List<TopicPartition> partitions = topics.partitions(topic);
        Map<String, Long> ends =
                logEnds.apply(partitions.stream().map(TopicPartition::toString).toList());
        List<PartitionOffsets> offsets = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            long highWatermark = topics.endOffset(partition);
            offsets.add(new PartitionOffsets(
                    partition,
                    start.offset(partition),
                    topics.startOffset(partition),
                    topics.stableOffset(partition),
                    highWatermark,
                    Math.max(highWatermark, ends.getOrDefault(partition.toString(), 0L))));
        }
        return offsets;
    }

    /** Returns the backlog of some groups or, if none is named, of all but those of Sunder's clients. */
    GroupBacklog backlog(List<String> named) {
        List<String> groups = named.isEmpty()
                ? topics.groups().stream()
                        .filter(group -> !ClientDefaults.isOwnGroup(group))
                        .toList()
                : named;
        SortedMap<String, Set<TopicPartition>> assigned = new TreeMap<>();
        groups.forEach(group -> assigned.put(group, topics.assigned(group)));
        return new GroupBacklog(topics, start, assigned, !named.isEmpty());
    }

    @Override
    public void close() {
        topics.close();
    }
}
