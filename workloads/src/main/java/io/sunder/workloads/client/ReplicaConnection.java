package io.sunder.workloads.client;

import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Fetches from one broker as a consumer that names a rack does, so that a follower serves, too (KIP-392). The rack is the
 * broker's own: a leader then keeps the consumer and sends it nowhere else. Answers at once, with what lies below the
 * broker's own high watermark. One thread asks; any may close. After an {@link IOException} the next question connects anew.
 *
 * <p>Tests answer in a broker's place by overriding {@link #fetch}.
 */
public class ReplicaConnection implements Closeable {
    /** Names topics, has a rack, and no tagged fields: several brokers write those of later versions into version 12. */
    private static final short VERSION = 11;

    private static final int PARTITION_BYTES = 1024 * 1024;

    private final BrokerConnection connection;
    private final String rack;

    /**
     * What a broker answered to one fetch of a partition.
     *
     * @param refusal why there is nothing; empty where the broker served
     * @param outOfRange whether the refusal says that the log does not have the offset
     * @param start the log's first offset, 0 where the broker does not tell; meaningless in a refusal
     * @param highWatermark the replica's high watermark; meaningless in a refusal
     * @param messages data records from the offset asked for, in their order, those beyond the high watermark left out by the broker
     * @param epochs leader epoch and base offset of each batch, control batches included
     * @param next the offset to go on from
     */
    public record LogPart(
            Optional<String> refusal,
            boolean outOfRange,
            long start,
            long highWatermark,
            List<Message> messages,
            List<BatchEpoch> epochs,
            long next) {
        public LogPart {
            messages = List.copyOf(messages);
            epochs = List.copyOf(epochs);
        }

        /** The answer of a broker that gives nothing. */
        public static LogPart refused(String why, boolean outOfRange, long asked) {
            return new LogPart(Optional.of(why), outOfRange, 0, -1, List.of(), List.of(), asked);
        }
    }

    /**
     * One record of a replica's log.
     *
     * @param value its value; empty where it has none
     */
    public record Message(long offset, Optional<ByteBuffer> value) {}

    /** A batch's leader epoch and first offset. */
    public record BatchEpoch(int epoch, long start) {}

    /**
     * Connects with the first question.
     *
     * @param broker where the broker listens
     * @param rack the broker's rack; empty for none
     * @param deadline longest wait for a connection, and then for each answer
     */
    public ReplicaConnection(BrokerEndpoint broker, String rack, Duration deadline) {
        this.connection = new BrokerConnection(broker, "sunder-replica-reader", deadline);
        this.rack = rack;
    }

    /**
     * Fetches some records.
     *
     * @param offset where to begin
     * @throws IOException if there was no answer in time, or none that could be understood
     */
    public LogPart fetch(TopicPartition partition, long offset) throws IOException {
        try {
            return part(connection.ask(request(partition, offset), FetchResponse.class), partition, offset);
        } catch (RuntimeException e) { // damaged records are no failure of ours

            throw new IOException("an answer that can't be understood: " + e, e);
        }
    }

    private FetchRequest.Builder request(TopicPartition partition, long offset) {
        return FetchRequest.Builder.forConsumer(
                        VERSION,
                        0,
                        0,
                        Map.of(
                                partition,
                                new FetchRequest.PartitionData(
                                        Uuid.ZERO_UUID, offset, -1, PARTITION_BYTES, Optional.empty())))
                .setMaxBytes(PARTITION_BYTES)
                .rackId(rack);
    }

    private static LogPart part(FetchResponse response, TopicPartition partition, long asked) throws IOException {
        if (response.error() != Errors.NONE) {
            return LogPart.refused(response.error().name(), false, asked);
        }
        FetchResponseData.PartitionData answer =
                response.responseData(Map.of(), VERSION).get(partition);
        if (answer == null) {
            throw new IOException("an answer without " + partition);
        }
        Errors error = Errors.forCode(answer.errorCode());
        if (error != Errors.NONE) {
            return LogPart.refused(error.name(), error == Errors.OFFSET_OUT_OF_RANGE, asked);
        }
        List<Message> messages = new ArrayList<>();
        List<BatchEpoch> epochs = new ArrayList<>();
        long next = asked;
        for (RecordBatch batch : FetchResponse.recordsOrFail(answer).batches()) {
            if (!epochs.isEmpty() && batch.baseOffset() < next) {
                throw new IOException(
                        "an answer whose batches go back from offset " + next + " to " + batch.baseOffset());
            }
            epochs.add(new BatchEpoch(batch.partitionLeaderEpoch(), batch.baseOffset()));
            next = batch.nextOffset();
            if (!batch.isControlBatch()) {
                for (Record message : batch) {
                    if (message.offset() >= asked) {
                        messages.add(new Message(message.offset(), Optional.ofNullable(message.value())));
                    }
                }
            }
        }
        long start = Math.max(0, answer.logStartOffset());
        return new LogPart(Optional.empty(), false, start, answer.highWatermark(), messages, epochs, next);
    }

    @Override
    public void close() {
        connection.close();
    }
}
