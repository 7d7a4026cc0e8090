package io.sunder.broker.group;

import io.sunder.broker.group.GroupCoordinator.CommittedOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * A group's offsets that wait for the end of their transaction. Of two commits for one partition the later record in the log wins,
 * not the later marker: that is the one which compaction leaves.
 */
final class TransactionalOffsets {
    private record Undecided(long place, long producerId, TopicPartition partition, CommittedOffset offset) {}

    private final List<Undecided> waiting = new ArrayList<>();
    private long nextPlace;

    /** Stands for the log's end at this moment. */
    long place() {
        return nextPlace;
    }

    /** They are in the log now. */
    void add(long producerId, Map<TopicPartition, CommittedOffset> offsets) {
        offsets.forEach((partition, offset) -> waiting.add(new Undecided(nextPlace++, producerId, partition, offset)));
    }

    /** A record at that place counts for these partitions; those before it never will. */
    void supersede(Collection<TopicPartition> partitions, long place) {
        waiting.removeIf(each -> each.place() < place && partitions.contains(each.partition()));
    }

    /** Takes a marker at that place, and gives the offsets that count by it. */
    Map<TopicPartition, CommittedOffset> end(RecordBatch marker, long place) {
        List<Undecided> ended = waiting.stream()
                .filter(each -> each.producerId() == marker.producerId() && each.place() < place)
                .toList();
        waiting.removeAll(ended);
        Map<TopicPartition, CommittedOffset> committed = new HashMap<>();
        if (ControlRecordType.parse(marker.iterator().next().key()) == ControlRecordType.COMMIT) {
            for (Undecided each : ended) {
                committed.put(each.partition(), each.offset());
                supersede(Set.of(each.partition()), each.place());
            }
        }
        return committed;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    Set<TopicPartition> partitions() {
        return waiting.stream().map(Undecided::partition).collect(Collectors.toSet());
    }
}
