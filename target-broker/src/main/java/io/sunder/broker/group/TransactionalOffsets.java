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
 * A group's offsets in open transactions. If a partition has two commits, the later record in the log wins, not the one
 * with the later marker, because compaction retains the later record.
 */
final class TransactionalOffsets {
    private record PendingOffset(long position, long producerId, TopicPartition partition, CommittedOffset offset) {}

    private final List<PendingOffset> pending = new ArrayList<>();
    private long nextPosition;

    /** Returns a logical position that represents the current log end. */
    long position() {
        return nextPosition;
    }

    /** Adds offsets that were appended to the log. */
    void add(long producerId, Map<TopicPartition, CommittedOffset> offsets) {
        offsets.forEach(
                (partition, offset) -> pending.add(new PendingOffset(nextPosition++, producerId, partition, offset)));
    }

    /** Discards these partitions' pending offsets before a position, because a later record supersedes them. */
    void supersede(Collection<TopicPartition> partitions, long position) {
        pending.removeIf(each -> each.position() < position && partitions.contains(each.partition()));
    }

    /** Applies a transaction marker at a position, and returns the offsets that it commits. */
    Map<TopicPartition, CommittedOffset> end(RecordBatch marker, long position) {
        List<PendingOffset> ended = pending.stream()
                .filter(each -> each.producerId() == marker.producerId() && each.position() < position)
                .toList();
        pending.removeAll(ended);
        Map<TopicPartition, CommittedOffset> committed = new HashMap<>();
        if (ControlRecordType.parse(marker.iterator().next().key()) == ControlRecordType.COMMIT) {
            for (PendingOffset each : ended) {
                committed.put(each.partition(), each.offset());
                supersede(Set.of(each.partition()), each.position());
            }
        }
        return committed;
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    Set<TopicPartition> partitions() {
        return pending.stream().map(PendingOffset::partition).collect(Collectors.toSet());
    }
}
