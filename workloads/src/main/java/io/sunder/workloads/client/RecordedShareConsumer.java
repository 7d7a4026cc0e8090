package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/**
 * A member of a share group (KIP-932) and its logical process. It holds polled records until it accepts or releases
 * them, or the acquisition lock expires. Every poll and acknowledgement is recorded.
 */
public final class RecordedShareConsumer extends RecordedReader {

    private static final Duration ACKNOWLEDGE_TIMEOUT = Duration.ofSeconds(4);

    private final ShareConsumer<byte[], byte[]> consumer;
    private final String group;
    /** The records that were acquired and not yet acknowledged. */
    private final List<ConsumerRecord<byte[], byte[]>> acquired = new ArrayList<>();

    /** Takes ownership of a new consumer of {@code group}, which must be in explicit acknowledgement mode. */
    RecordedShareConsumer(ShareConsumer<byte[], byte[]> consumer, String group, Recording recording) {
        super(recording, recording.records());
        this.consumer = consumer;
        this.group = group;
    }

    /** Subscribes to all topics. */
    public void subscribe() {
        subscribe(group, false, () -> consumer.subscribe(records.topics()));
    }

    /** Polls the client. The records of the previous poll must have been acknowledged. */
    @Override
    ConsumerRecords<byte[], byte[]> receive(Duration timeout) {
        ConsumerRecords<byte[], byte[]> received = consumer.poll(timeout);
        received.forEach(acquired::add);
        return received;
    }

    /**
     * Accepts the acquired records that were processed, and releases the others for redelivery.
     *
     * @param processed called once with the offset of each record
     * @throws KafkaException if the outcome is unknown for all records; the process then ends
     */
    public void acknowledge(LongPredicate processed) {
        Map<String, List<Long>> accepted = new TreeMap<>();
        for (ConsumerRecord<byte[], byte[]> message : acquired) {
            boolean done = processed.test(message.offset());
            consumer.acknowledge(message, done ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
            if (done) {
                accepted.computeIfAbsent(records.name(partition(message)), key -> new ArrayList<>())
                        .add(message.offset());
            }
        }
        acquired.clear();
        history.acknowledge(EventType.INVOKE, process, accepted, null);
        Map<TopicIdPartition, Optional<KafkaException>> results;
        try {
            results = consumer.commitSync(ACKNOWLEDGE_TIMEOUT);
        } catch (RuntimeException e) {
            unknown(accepted, e);
            throw e;
        }
        complete(accepted, results);
    }

    /** Records the result. An error is indefinite, because it may come from a retry of a request that succeeded. */
    private void complete(Map<String, List<Long>> accepted, Map<TopicIdPartition, Optional<KafkaException>> results) {
        Map<String, List<Long>> confirmed = new TreeMap<>(accepted);
        Optional<KafkaException> error = Optional.empty();
        for (Map.Entry<TopicIdPartition, Optional<KafkaException>> result : results.entrySet()) {
            if (result.getValue().isPresent()) {
                confirmed.remove(records.name(result.getKey().topicPartition()));
                error = result.getValue();
            }
        }
        if (confirmed.isEmpty() && error.isPresent()) {
            unknown(accepted, error.get());
            throw new KafkaException("the outcome of the acknowledgements is unknown", error.get());
        }
        history.acknowledge(
                EventType.OK, process, confirmed, error.map(ClientErrors::text).orElse(null));
        recording.progress().requestCompleted(OperationKind.ACKNOWLEDGE, error.isEmpty());
    }

    private void unknown(Map<String, List<Long>> accepted, Exception error) {
        history.acknowledge(EventType.INFO, process, accepted, ClientErrors.text(error));
        recording.progress().requestCompleted(OperationKind.ACKNOWLEDGE, false);
        end();
    }

    private static TopicPartition partition(ConsumerRecord<byte[], byte[]> message) {
        return new TopicPartition(message.topic(), message.partition());
    }

    @Override
    public void wakeup() {
        consumer.wakeup();
    }

    @Override
    void close(Duration timeout) {
        consumer.close(timeout);
    }
}
