package io.sunder.extension.application.workload;

import io.sunder.workloads.application.TopicLogs;
import java.util.ArrayList;
import java.util.Collections;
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
 * @param state what kind of work remains
 * @param offsets the offset that the application has reached in each input partition
 * @param committed whether all those offsets are committed ones, and not just the positions of fetches
 * @param uncommitted the partitions of which the application has fetched records that it has not committed
 * @param progress grows when the application advances in any partition
 */
public record Backlog(
        List<String> remaining,
        State state,
        Map<String, Long> offsets,
        boolean committed,
        List<String> uncommitted,
        long progress) {
    /** A kind of backlog. The last one that applies to any partition is that of the application. */
    public enum State {
        FINISHED,
        /** Only the last record is not committed, as if the application committed its offset instead of the next. */
        ONE_BEHIND,
        /** All records are fetched, and several are not committed. */
        UNCOMMITTED,
        UNFETCHED,
        /** The application may be waiting for the cluster: a transaction is open, or offsets cannot be read. */
        BLOCKED
    }

    public Backlog {
        remaining = List.copyOf(remaining);
        offsets = Map.copyOf(offsets);
        uncommitted = List.copyOf(uncommitted);
    }

    /**
     * Queries the backlog.
     *
     * @param groups the topics that each group consumes, for the groups that commit offsets
     * @param fetched the offset of the latest fetch by partition, which is used for input that no group consumes
     */
    public static Backlog of(
            ApplicationSpec application, TopicLogs logs, Map<String, Set<String>> groups, Map<String, Long> fetched) {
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
        // A transaction that commits between these queries and the following ones is seen by the latter.
        List<String> open = openTransactions(positions, application.writes(), logs);
        State state = open.isEmpty() ? State.FINISHED : State.BLOCKED;
        List<String> remaining = new ArrayList<>();
        Set<String> uncommitted = new TreeSet<>();
        Map<String, Long> offsets = new TreeMap<>();
        for (Position position : positions) {
            String name = position.partition.toString();
            long reached = fetched.getOrDefault(name, 0L);
            State own = position.state(reached, logs);
            state = Collections.max(List.of(state, own));
            if (own != State.FINISHED) {
                remaining.add(position.reader + " " + name + " only up to offset " + position.offset);
            }
            boolean behind = own == State.ONE_BEHIND || own == State.UNCOMMITTED;
            if (behind) {
                uncommitted.add(name);
            }
            if (application.reads().contains(position.partition.topic())) {
                offsets.merge(name, behind ? reached : position.offset, Math::min);
            }
        }
        remaining.addAll(open);
        long progress = positions.stream().mapToLong(Position::offset).sum();
        boolean committed = withoutGroup.isEmpty() && !application.reads().isEmpty();
        return new Backlog(remaining, state, offsets, committed, List.copyOf(uncommitted), progress);
    }

    private record Position(TopicPartition partition, long offset, String reader) {
        State state(long fetched, TopicLogs logs) {
            if (!logs.hasRecordFrom(partition, offset)) {
                return State.FINISHED;
            }
            if (logs.hasRecordFrom(partition, Math.max(offset, fetched))) {
                return State.UNFETCHED;
            }
            return logs.hasRecordFrom(partition, offset + 1) ? State.UNCOMMITTED : State.ONE_BEHIND;
        }
    }

    private static List<String> openTransactions(List<Position> positions, List<String> writes, TopicLogs logs) {
        Set<TopicPartition> written = new HashSet<>();
        writes.forEach(topic -> written.addAll(logs.partitions(topic)));
        positions.forEach(position -> written.add(position.partition));
        return written.stream()
                .filter(logs::hasOpenTransaction)
                .map(partition -> partition + " has an open transaction")
                .sorted()
                .toList();
    }
}
