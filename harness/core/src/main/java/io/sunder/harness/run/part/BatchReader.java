package io.sunder.harness.run.part;

import io.sunder.harness.link.trace.MessageFields;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.client.PartitionNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;

/** Reads the batch headers of one partition from its leader, including those of aborted and open transactions. */
final class BatchReader {
    private static final short FETCH_VERSION = 11;
    private static final short LIST_OFFSETS_VERSION = 4;
    private static final int FETCH_BYTES = 4 << 20;
    private static final int FETCH_WAIT_MS = 100;

    private final BrokerConnection leader;
    private final TopicPartition partition;
    private final List<TracedBatch> batches = new ArrayList<>();

    /** The first offset of each producer's open transaction. */
    private final Map<Long, Long> openTransactions = new HashMap<>();

    private final long targetOffset;
    private long startOffset;
    private long position;

    /** Requests the bounds of the log. The read starts at {@code fromOffset}, unless the log starts later. */
    BatchReader(BrokerConnection leader, String partition, long fromOffset) throws IOException {
        this.leader = leader;
        this.partition = PartitionNames.parse(partition);
        // Only a leader responds to a consumer, and a new one only once its high watermark has caught up.
        long highWatermark = offset(ListOffsetsRequest.CONSUMER_REPLICA_ID, ListOffsetsRequest.LATEST_TIMESTAMP)
                .orElseThrow(this::refused);
        // Records with acks=1 may still be above the high watermark.
        this.targetOffset = Math.max(
                highWatermark,
                offset(ListOffsetsRequest.DEBUGGING_REPLICA_ID, ListOffsetsRequest.LATEST_TIMESTAMP)
                        .orElse(highWatermark));
        this.startOffset = logStartOffset();
        this.position = Math.min(targetOffset, Math.max(startOffset, fromOffset));
    }

    private IOException refused() {
        return new IOException("the broker does not serve " + partition);
    }

    private long logStartOffset() throws IOException {
        return offset(ListOffsetsRequest.CONSUMER_REPLICA_ID, ListOffsetsRequest.EARLIEST_TIMESTAMP)
                .orElseThrow(this::refused);
    }

    private Optional<Long> offset(int replicaId, long timestamp) throws IOException {
        var query = new ListOffsetsPartition()
                .setPartitionIndex(partition.partition())
                .setTimestamp(timestamp);
        var request = ListOffsetsRequest.Builder.forReplica(LIST_OFFSETS_VERSION, replicaId)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(Map.of(partition, query)));
        return leader.send(request, ListOffsetsResponse.class).topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(result -> result.errorCode() == 0 && result.offset() >= 0)
                .map(result -> result.offset())
                .findFirst();
    }

    /** Fetches once, and returns whether the read has advanced. */
    boolean fetch() throws IOException {
        var wanted = new FetchRequest.PartitionData(Uuid.ZERO_UUID, position, -1, FETCH_BYTES, Optional.empty());
        var request = FetchRequest.Builder.forConsumer(FETCH_VERSION, FETCH_WAIT_MS, 1, Map.of(partition, wanted));
        FetchResponseData.PartitionData data = leader.send(request, FetchResponse.class)
                .responseData(Map.of(), FETCH_VERSION)
                .get(partition);
        if (data == null || data.errorCode() != 0) {
            throw refused();
        }
        long before = position;
        startOffset = Math.max(startOffset, data.logStartOffset());
        for (TracedBatch batch : MessageFields.batches(data.records())) {
            if (batch.lastOffset() >= position) {
                batches.add(batch);
                position = batch.lastOffset() + 1;
                if (batch.kind() == TracedBatch.Kind.TRANSACTIONAL) {
                    openTransactions.putIfAbsent(batch.producerId(), batch.baseOffset());
                } else {
                    openTransactions.remove(batch.producerId());
                }
            }
        }
        return position > before;
    }

    /** Returns whether the read has reached the offset at which the log ended when the read began. */
    boolean isComplete() {
        return position >= targetOffset;
    }

    /** Returns whether a transaction that had written before the read began has no marker yet. */
    boolean awaitsMarker() {
        return openTransactions.values().stream().anyMatch(first -> first < targetOffset);
    }

    List<TracedBatch> batches() {
        return batches;
    }

    long startOffset() {
        return startOffset;
    }

    long position() {
        return position;
    }
}
