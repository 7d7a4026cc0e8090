package io.sunder.workloads.client;

import io.sunder.histories.history.event.TransactionEntry;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;

/**
 * Fetches from one broker's local replica, whether leader or follower (KIP-392). Requests carry the broker's own rack,
 * so a leader does not redirect them. The broker responds immediately with records below its own high watermark. After
 * an {@link IOException}, the next request reconnects. One thread fetches; any thread may close the connection.
 *
 * <p>Tests simulate a broker by overriding {@link #fetch}.
 */
public class ReplicaConnection implements Closeable {
    /**
     * Has topic names and a rack, but no tagged fields. Several brokers wrongly write later versions' tags into version
     * 12.
     */
    private static final short VERSION = 11;

    private static final short LIST_OFFSETS_VERSION = 4;

    private static final int PARTITION_BYTES = 1024 * 1024;

    private final BrokerConnection connection;
    private final String rack;

    /**
     * A broker's response to a fetch of one partition.
     *
     * @param refusal the error, or empty on success
     * @param outOfRange whether the error is OFFSET_OUT_OF_RANGE
     * @param start the log start offset, or 0 if the broker does not report it; undefined after an error
     * @param highWatermark the replica's high watermark; undefined after an error
     * @param messages the data records from the fetch offset, in order and below the high watermark
     * @param epochs the leader epoch and base offset of each batch, including control batches
     * @param transactions the transactional records and the markers, from the fetch offset
     * @param next the next fetch offset
     */
    public record FetchResult(
            Optional<String> refusal,
            boolean outOfRange,
            long start,
            long highWatermark,
            List<Message> messages,
            List<BatchEpoch> epochs,
            List<TransactionEntry> transactions,
            long next) {
        public FetchResult {
            messages = List.copyOf(messages);
            epochs = List.copyOf(epochs);
            transactions = List.copyOf(transactions);
        }

        /** Returns an error response. */
        public static FetchResult refused(String error, boolean outOfRange, long fetchOffset) {
            return new FetchResult(Optional.of(error), outOfRange, 0, -1, List.of(), List.of(), List.of(), fetchOffset);
        }
    }

    /** One record of a replica's log. {@code value} is the payload, also that in a header. */
    public record Message(long offset, Optional<ByteBuffer> value, boolean stamped) {}

    /** A batch's leader epoch and first offset. */
    public record BatchEpoch(int epoch, long start) {}

    /**
     * Creates a connection that the first fetch opens. {@code rack} is the broker's rack, or an empty string, and
     * {@code timeout} applies to connecting and to each response.
     */
    public ReplicaConnection(BrokerEndpoint broker, String rack, Duration timeout) {
        this.connection = new BrokerConnection(broker, "sunder-replica-reader", timeout);
        this.rack = rack;
    }

    /** Fetches from an offset. Throws {@link IOException} if the request times out or the response is malformed. */
    public FetchResult fetch(TopicPartition partition, long offset) throws IOException {
        try {
            return result(connection.send(request(partition, offset), FetchResponse.class), partition, offset);
        } catch (RuntimeException e) { // corrupt records are the broker's fault
            throw new IOException("malformed response: " + e, e);
        }
    }

    /**
     * Returns the replica's log start offset, or empty if the broker refuses. The debugging id makes a follower
     * respond.
     */
    public OptionalLong logStartOffset(TopicPartition partition) throws IOException {
        var query = new ListOffsetsPartition()
                .setPartitionIndex(partition.partition())
                .setTimestamp(ListOffsetsRequest.EARLIEST_TIMESTAMP);
        var request = ListOffsetsRequest.Builder.forReplica(
                        LIST_OFFSETS_VERSION, ListOffsetsRequest.DEBUGGING_REPLICA_ID)
                .setTargetTimes(List.of(
                        new ListOffsetsTopic().setName(partition.topic()).setPartitions(List.of(query))));
        return connection.send(request, ListOffsetsResponse.class).topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(result -> result.errorCode() == Errors.NONE.code() && result.offset() >= 0)
                .mapToLong(ListOffsetsPartitionResponse::offset)
                .findFirst();
    }

    private FetchRequest.Builder request(TopicPartition partition, long offset) {
        var data = new FetchRequest.PartitionData(Uuid.ZERO_UUID, offset, -1, PARTITION_BYTES, Optional.empty());
        return FetchRequest.Builder.forConsumer(VERSION, 0, 0, Map.of(partition, data))
                .setMaxBytes(PARTITION_BYTES)
                .rackId(rack);
    }

    private static FetchResult result(FetchResponse response, TopicPartition partition, long fetchOffset)
            throws IOException {
        if (response.error() != Errors.NONE) {
            return FetchResult.refused(response.error().name(), false, fetchOffset);
        }
        FetchResponseData.PartitionData data =
                response.responseData(Map.of(), VERSION).get(partition);
        if (data == null) {
            throw new IOException("the response does not contain " + partition);
        }
        Errors error = Errors.forCode(data.errorCode());
        if (error != Errors.NONE) {
            return FetchResult.refused(error.name(), error == Errors.OFFSET_OUT_OF_RANGE, fetchOffset);
        }
        List<Message> messages = new ArrayList<>();
        List<BatchEpoch> epochs = new ArrayList<>();
        List<TransactionEntry> transactions = new ArrayList<>();
        long next = fetchOffset;
        for (RecordBatch batch : FetchResponse.recordsOrFail(data).batches()) {
            if (!epochs.isEmpty() && batch.baseOffset() < next) {
                throw new IOException(
                        "the batches of the response go backwards from offset " + next + " to " + batch.baseOffset());
            }
            epochs.add(new BatchEpoch(batch.partitionLeaderEpoch(), batch.baseOffset()));
            next = batch.nextOffset();
            for (Record message : batch) {
                if (message.offset() < fetchOffset) {
                    continue;
                }
                if (!batch.isControlBatch()) {
                    messages.add(new Message(
                            message.offset(),
                            payload(message),
                            InputStamp.isOn(
                                    message.headers(),
                                    message.value(),
                                    message.timestamp(),
                                    batch.timestampType().name)));
                }
                entryType(batch, message)
                        .ifPresent(type ->
                                transactions.add(new TransactionEntry(message.offset(), batch.producerId(), type)));
            }
        }
        long start = Math.max(0, data.logStartOffset());
        return new FetchResult(
                Optional.empty(), false, start, data.highWatermark(), messages, epochs, transactions, next);
    }

    private static Optional<ByteBuffer> payload(Record message) {
        return Optional.ofNullable(WorkloadRecords.headerPayload(message.headers(), message.hasValue()))
                .map(ByteBuffer::wrap)
                .or(() -> Optional.ofNullable(message.value()));
    }

    /** Returns the part of a record in a transaction. Control records other than markers have none. */
    private static Optional<TransactionEntry.Type> entryType(RecordBatch batch, Record message) {
        if (!batch.isControlBatch()) {
            return batch.isTransactional() ? Optional.of(TransactionEntry.Type.RECORD) : Optional.empty();
        }
        return switch (ControlRecordType.parse(message.key())) {
            case COMMIT -> Optional.of(TransactionEntry.Type.COMMIT);
            case ABORT -> Optional.of(TransactionEntry.Type.ABORT);
            default -> Optional.empty();
        };
    }

    @Override
    public void close() {
        connection.close();
    }
}
