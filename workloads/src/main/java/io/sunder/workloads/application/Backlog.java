package io.sunder.workloads.application;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/**
 * The work that an application has left at one moment. Offsets are obtained before the ends of the logs. If none is
 * behind, then no intermediate topic, such as a repartition topic of Kafka Streams, has an unprocessed record either.
 *
 * @param remaining describes each partition with unprocessed records or an open transaction; empty if there is none
 * @param offsets the offset that the application has reached in each input partition
 * @param committed whether all those offsets are committed ones, and not just the positions of fetches
 * @param progress grows when the application advances in any partition
 */
public record Backlog(List<String> remaining, Map<String, Long> offsets, boolean committed, long progress) {
    public Backlog {
        remaining = List.copyOf(remaining);
        offsets = Map.copyOf(offsets);
    }

    /** The logs and the group coordinators of a cluster. A method throws a {@code KafkaException} if it fails. */
    public interface Logs {
        /** Returns the partitions of a topic. */
        List<TopicPartition> partitions(String topic);

        /** Returns a group's committed offsets, without those that a transaction is about to replace. */
        Map<TopicPartition, Long> stableOffsets(String group);

        /** Returns whether the last stable offset is below the high watermark. */
        boolean hasOpenTransaction(TopicPartition partition);

        /** Returns whether a committed record is at or after an offset. Markers and aborted records do not count. */
        boolean hasRecordFrom(TopicPartition partition, long offset);
    }

    /**
     * Queries the backlog.
     *
     * @param groups the topics that each group consumes, for the groups that commit offsets
     * @param fetched the offset of the latest fetch by partition, which is used for input that no group consumes
     */
    public static Backlog of(
            Application application, Logs logs, Map<String, Set<String>> groups, Map<String, Long> fetched) {
        List<Position> positions = new ArrayList<>();
        Set<String> withoutGroup = new TreeSet<>(application.reads());
        new TreeMap<>(groups).forEach((group, topics) -> {
            Map<TopicPartition, Long> offsets = logs.stableOffsets(group);
            for (String topic : new TreeSet<>(topics)) {
                withoutGroup.remove(topic);
                logs.partitions(topic)
                        .forEach(partition -> positions.add(new Position(
                                partition, offsets.getOrDefault(partition, 0L), "group " + group + " has committed")));
            }
        });
        withoutGroup.stream()
                .flatMap(topic -> logs.partitions(topic).stream())
                .forEach(partition -> positions.add(new Position(
                        partition, fetched.getOrDefault(partition.toString(), 0L), "the application has fetched")));
        Map<String, Long> offsets = new TreeMap<>();
        positions.stream()
                .filter(position -> application.reads().contains(position.partition.topic()))
                .forEach(position -> offsets.merge(position.partition.toString(), position.offset, Math::min));
        long progress = positions.stream().mapToLong(Position::offset).sum();
        return new Backlog(remaining(positions, application.writes(), logs), offsets, withoutGroup.isEmpty(), progress);
    }

    private record Position(TopicPartition partition, long offset, String reader) {}

    private static List<String> remaining(List<Position> positions, List<String> writes, Logs logs) {
        Set<TopicPartition> written = new HashSet<>();
        writes.forEach(topic -> written.addAll(logs.partitions(topic)));
        positions.forEach(position -> written.add(position.partition));
        // A transaction that commits between the two queries is seen by the second.
        List<String> open = written.stream()
                .filter(logs::hasOpenTransaction)
                .map(partition -> partition + " has an open transaction")
                .sorted()
                .toList();
        List<String> remaining = new ArrayList<>();
        for (Position position : positions) {
            if (logs.hasRecordFrom(position.partition, position.offset)) {
                remaining.add(position.reader + " " + position.partition + " only up to offset " + position.offset);
            }
        }
        remaining.addAll(open);
        return remaining;
    }
}
