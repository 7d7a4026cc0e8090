package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.workloads.client.ClientErrors.Attempts;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * The client program behind {@code client: java:VERSION}. It runs with another release of kafka-clients on its class path, so it
 * uses only what that has had since 2.8.
 */
public final class JavaAdapter implements ConsumerRebalanceListener {
    private static final JsonMapper JSON = new JsonMapper();

    private final Set<Long> unanswered = ConcurrentHashMap.newKeySet();
    private Optional<Producer<byte[], byte[]>> producer = Optional.empty();
    private Optional<Consumer<byte[], byte[]>> consumer = Optional.empty();

    private JavaAdapter() {}

    /** Answers requests until its input ends. */
    public static void main(String[] arguments) {
        JavaAdapter adapter = new JavaAdapter();
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(line -> adapter.serve(JSON.readTree(line)));
    }

    private void serve(JsonNode request) {
        String verb = request.path("do").asString();
        unanswered.add(request.path("id").asLong());
        try {
            if (verb.equals("send")) {
                send(request);
            } else {
                answer(
                        request,
                        perform(
                                verb,
                                request,
                                Duration.ofMillis(request.path("ms").asLong())));
            }
        } catch (CommitFailedException | RebalanceInProgressException e) {
            failed(request, e, verb.equals("commit"), false);
        } catch (RuntimeException e) {
            failed(request, e, false, verb.equals("send") || ClientErrors.endsProducer(e));
        }
    }

    private void send(JsonNode request) {
        TopicPartition to = partition(request.path("key"));
        byte[] key = request.has("record-key") ? request.path("record-key").binaryValue() : null;
        Thread caller = Thread.currentThread();
        var unused = producer()
                .send(
                        new ProducerRecord<>(
                                to.topic(),
                                to.partition(),
                                key,
                                request.path("value").binaryValue()),
                        (metadata, error) -> {
                            if (error == null) {
                                answer(request, Map.of("offset", metadata.offset()));
                            } else {
                                Attempts attempts = Thread.currentThread() == caller ? Attempts.NONE : Attempts.SEVERAL;
                                failed(
                                        request,
                                        error,
                                        ClientErrors.endOfSend(error, attempts) == EventType.FAIL,
                                        ClientErrors.endsProducer(error));
                            }
                        });
    }

    private Map<String, ?> perform(String verb, JsonNode request, Duration limit) {
        List<TopicPartition> keys =
                request.path("keys").valueStream().map(JavaAdapter::partition).toList();
        switch (verb) {
            case "hello" -> {}
            case "producer" ->
                producer = Optional.of(
                        new KafkaProducer<>(config(request), new ByteArraySerializer(), new ByteArraySerializer()));
            case "consumer" ->
                consumer = Optional.of(
                        new KafkaConsumer<>(config(request), new ByteArrayDeserializer(), new ByteArrayDeserializer()));
            case "assign" -> {
                consumer().assign(keys);
                consumer().seekToBeginning(keys);
            }
            case "subscribe" ->
                consumer()
                        .subscribe(
                                request.path("topics")
                                        .valueStream()
                                        .map(JsonNode::asString)
                                        .toList(),
                                this);
            case "poll" -> {
                return Map.of("records", poll(limit));
            }
            case "end-offsets" -> {
                return Map.of("offsets", consumer().endOffsets(keys, limit));
            }
            case "commit" -> consumer().commitSync(offsets(request), limit);
            case "seek" ->
                consumer()
                        .seek(
                                partition(request.path("key")),
                                request.path("offset").asLong());
            case "init-transactions" -> producer().initTransactions();
            case "begin" -> producer().beginTransaction();
            case "send-offsets" ->
                producer().sendOffsetsToTransaction(offsets(request), consumer().groupMetadata());
            case "commit-transaction" -> producer().commitTransaction();
            case "abort-transaction" -> producer().abortTransaction();
            case "close" -> {
                producer.ifPresent(open -> open.close(limit));
                consumer.ifPresent(Consumer::close);
            }
            default -> throw new IllegalArgumentException("unknown request " + verb);
        }
        return Map.of();
    }

    private Producer<byte[], byte[]> producer() {
        return producer.orElseThrow();
    }

    private Consumer<byte[], byte[]> consumer() {
        return consumer.orElseThrow();
    }

    private JsonNode poll(Duration limit) {
        ArrayNode records = JSON.createArrayNode();
        consumer()
                .poll(limit)
                .forEach(one -> records.addArray()
                        .add(one.topic() + "-" + one.partition())
                        .add(one.offset())
                        .add(one.value()));
        return records;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        tell("assigned", partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        tell("revoked", partitions);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        tell("lost", partitions);
    }

    private static void tell(String kind, Collection<TopicPartition> partitions) {
        say(Map.of(kind, partitions.stream().map(TopicPartition::toString).toList()));
    }

    private static TopicPartition partition(JsonNode key) {
        return ClientProgram.partition(key.asString());
    }

    private static Map<String, Object> config(JsonNode request) {
        Map<String, Object> config = new HashMap<>();
        request.path("config").forEachEntry((name, value) -> config.put(name, value.asString()));
        return config;
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(JsonNode request) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        request.path("offsets")
                .forEachEntry(
                        (key, next) -> offsets.put(ClientProgram.partition(key), new OffsetAndMetadata(next.asLong())));
        return offsets;
    }

    private void failed(JsonNode request, Exception error, boolean sure, boolean fatal) {
        answer(request, Map.of("error", ClientErrors.text(error), "sure", sure, "fatal", fatal));
    }

    /** Once: kafka-clients may throw from {@code send()}, and call back as well when it discards the record. */
    private void answer(JsonNode request, Map<String, ?> fields) {
        long id = request.path("id").asLong();
        if (unanswered.remove(id)) {
            Map<String, Object> answer = new HashMap<>(fields);
            answer.put("id", id);
            say(answer);
        }
    }

    private static void say(Map<String, ?> line) {
        System.out.writeBytes((JSON.writeValueAsString(line) + "\n").getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }
}
