package io.sunder.extension.kafka.admin;

import io.sunder.harness.broker.Node;
import io.sunder.histories.history.event.TransactionEntry;
import io.sunder.workloads.client.PartitionNames;
import io.sunder.workloads.client.ReplicaConnection;
import io.sunder.workloads.client.ReplicaConnection.FetchResult;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.apache.kafka.common.TopicPartition;

/**
 * Detects that a replica removes records, by fetching from the start of its log. Retention raises the log start offset,
 * and compaction leaves offsets without a record. A truncation does neither.
 */
final class RemovedRecords implements AutoCloseable {
    private final List<String> partitions;
    private final List<Integer> brokers;
    private final IntFunction<ReplicaConnection> connector;
    private final Map<Integer, ReplicaConnection> connections = new HashMap<>();
    private final Map<String, LogHead> firstSeen = new HashMap<>();
    private int polls;

    /** The log start offset, and the number of offsets without a record in the fetch that starts there. */
    private record LogHead(long startOffset, long emptyOffsets) {}

    RemovedRecords(List<String> partitions, List<Integer> brokers, IntFunction<ReplicaConnection> connector) {
        this.partitions = partitions;
        this.brokers = brokers;
        this.connector = connector;
    }

    /** Reads the next broker's replicas, and describes what one of them has removed since it was first read. */
    Optional<String> poll() {
        int broker = brokers.get(polls++ % brokers.size());
        ReplicaConnection connection = connections.computeIfAbsent(broker, connector::apply);
        try {
            for (String partition : partitions) {
                Optional<String> removal = head(connection, PartitionNames.parse(partition))
                        .flatMap(head -> removal(partition + " on " + Node.nameOf(broker), head));
                if (removal.isPresent()) {
                    return removal;
                }
            }
            return Optional.empty();
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    private static Optional<LogHead> head(ReplicaConnection connection, TopicPartition partition) throws IOException {
        long start = 0;
        FetchResult response = connection.fetch(partition, start);
        if (response.outOfRange()) {
            start = connection.logStartOffset(partition).orElse(0);
            response = connection.fetch(partition, start);
        }
        long entries = response.messages().size()
                + response.transactions().stream()
                        .filter(TransactionEntry::isMarker)
                        .count();
        return response.refusal().isPresent()
                ? Optional.empty()
                : Optional.of(new LogHead(start, response.next() - start - entries));
    }

    private Optional<String> removal(String replica, LogHead head) {
        LogHead first = firstSeen.computeIfAbsent(replica, _ -> head);
        if (head.emptyOffsets > first.emptyOffsets) {
            return Optional.of(
                    "compaction removed " + (head.emptyOffsets - first.emptyOffsets) + " record(s) of " + replica);
        }
        return head.startOffset > first.startOffset
                ? Optional.of("the log start offset of " + replica + " rose from " + first.startOffset + " to "
                        + head.startOffset)
                : Optional.empty();
    }

    @Override
    public void close() {
        connections.values().forEach(ReplicaConnection::close);
        connections.clear();
    }
}
