package io.sunder.harness.junit;

import io.sunder.harness.cluster.ClientAccess;
import io.sunder.workloads.application.ApplicationTopics;
import io.sunder.workloads.client.ClientDefaults;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
                        stored.content().key(),
                        stored.content().value(),
                        stored.content().headers()))
                .toList();
    }

    /**
     * Says why a result may still be repeated; empty once every group has committed all that it consumes. Any of them
     * may be a stage between the input and the output.
     *
     * @param only the groups of the application; if empty, all but those of Sunder's clients
     */
    Optional<String> backlog(String input, String output, List<String> only) {
        List<String> groups = only.isEmpty()
                ? topics.groups().stream()
                        .filter(group -> !ClientDefaults.isOwnGroup(group))
                        .toList()
                : only;
        String advice =
                only.isEmpty() ? "; if it is not the application's, name those that are with consumedBy(..)" : "";
        boolean consumed = false;
        for (String group : groups) {
            Map<TopicPartition, Long> offsets = topics.stableOffsets(group);
            // The group of an earlier test may have ended.
            Set<String> committed = offsets.entrySet().stream()
                    .filter(entry -> entry.getValue() > start.offset(entry.getKey()))
                    .map(entry -> entry.getKey().topic())
                    .collect(Collectors.toSet());
            Set<String> read = new TreeSet<>(committed);
            topics.assigned(group).forEach(partition -> read.add(partition.topic()));
            if (read.isEmpty() && offsets.isEmpty() && !start.groups().contains(group)) {
                return Optional.of(
                        "the group " + group + " has committed nothing, so it may still repeat results" + advice);
            }
            for (String topic : read) {
                if (!topic.equals(output) && hasUncommitted(topic, offsets)) {
                    return Optional.of("the group " + group + " has not committed all of " + topic
                            + ", so it may still repeat results" + advice);
                }
            }
            consumed |= committed.contains(input);
        }
        if (topics.partitions(output).stream().anyMatch(topics::hasOpenTransaction)) {
            return Optional.of("a transaction is still open in " + output);
        }
        return consumed
                ? Optional.empty()
                : Optional.of("no group has committed an offset of " + input + ", so results may still be repeated");
    }

    private boolean hasUncommitted(String topic, Map<TopicPartition, Long> offsets) {
        return topics.partitions(topic).stream()
                .anyMatch(one -> topics.hasRecordFrom(one, Math.max(start.offset(one), offsets.getOrDefault(one, 0L))));
    }

    @Override
    public void close() {
        topics.close();
    }
}
