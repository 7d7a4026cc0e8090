package io.sunder.workloads.client;

import io.sunder.histories.history.HistoryRecorder;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import tools.jackson.databind.JsonNode;

/** The producer of a client program. */
final class ProgramProducer implements ProducerClient {
    /** For a step of a transaction, with the library's own retries: a commit is not asked for twice. */
    private static final Duration STEP = Duration.ofSeconds(15);

    private final ClientProgram program;
    private final Duration delivery;

    /** @param delivery how long a send may take */
    ProgramProducer(ClientProgram program, Duration delivery) {
        this.program = program;
        this.delivery = delivery;
    }

    @Override
    public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> message, Callback callback) {
        TopicPartition to = new TopicPartition(message.topic(), message.partition());
        Map<String, Object> fields = new TreeMap<>(Map.of("key", to.toString(), "value", message.value()));
        if (message.key() != null) {
            fields.put("record-key", message.key());
        }
        return program.ask(
                        "send",
                        fields,
                        delivery,
                        answer -> new RecordMetadata(to, offset(answer.path("offset")), 0, -1, -1, -1))
                .whenComplete((metadata, error) -> callback.onCompletion(metadata, (Exception) error));
    }

    /** Libraries say null or something negative where the broker told none, as with acks=0. */
    private static long offset(JsonNode told) {
        return told.isNull() || told.longValue(0) < 0
                ? HistoryRecorder.UNKNOWN_OFFSET
                : ClientProgram.number(told, "offset");
    }

    @Override
    public void initTransactions() {
        program.call("init-transactions", Map.of(), STEP);
    }

    @Override
    public void beginTransaction() {
        program.call("begin", Map.of(), STEP);
    }

    @Override
    public void sendOffsetsToTransaction(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerClient member) {
        program.call("send-offsets", ProgramConsumer.offsets(offsets), STEP);
    }

    @Override
    public void commitTransaction() {
        program.call("commit-transaction", Map.of(), STEP);
    }

    @Override
    public void abortTransaction() {
        program.call("abort-transaction", Map.of(), STEP);
    }

    @Override
    public void close(Duration limit) {
        program.close(limit);
    }
}
