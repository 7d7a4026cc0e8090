package io.sunder.harness.cli;

import io.sunder.histories.history.EventType;
import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.ClientErrors.Attempts;
import io.sunder.workloads.client.PartitionNames;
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

/** A client program that needs nothing but the class path of the tests. */
public final class JavaAdapter implements ConsumerRebalanceListener {
    private static final JsonMapper JSON = new JsonMapper();

    private final Set<Long> pending = ConcurrentHashMap.newKeySet();
    private Optional<Producer<byte[], byte[]>> producer = Optional.empty();
    private Optional<Consumer<byte[], byte[]>> consumer = Optional.empty();

    private JavaAdapter() {}

    /** Serves requests until the end of standard input. */
    public static void main(String[] arguments) {
        JavaAdapter adapter = new JavaAdapter();
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(line -> adapter.serve(JSON.readTree(line)));
    }

    private void serve(JsonNode request) {
        String verb = request.path("do").asString();
        pending.add(request.path("id").asLong());
        try {
            if (verb.equals("send")) {
                send(request);
            } else {
                Duration timeout = Duration.ofMillis(request.path("ms").asLong());
                respond(request, perform(verb, request, timeout));
            }
        } catch (CommitFailedException | RebalanceInProgressException e) {
            failed(request, e, verb.equals("commit"), false);
        } catch (RuntimeException e) {
            failed(request, e, false, verb.equals("send") || ClientErrors.isFatalForProducer(e));
        }
    }

    private void send(JsonNode request) {
        TopicPartition to = partition(request.path("key"));
        byte[] key = request.has("record-key") ? request.path("record-key").binaryValue() : null;
        byte[] value = request.path("value").binaryValue();
        Thread caller = Thread.currentThread();
        var _ = producer().send(new ProducerRecord<>(to.topic(), to.partition(), key, value), (result, error) -> {
            if (error == null) {
                respond(request, Map.of("offset", result.offset()));
            } else {
                Attempts attempts = Thread.currentThread() == caller ? Attempts.NONE : Attempts.SEVERAL;
                boolean definite = ClientErrors.sendOutcome(error, attempts) == EventType.FAIL;
                failed(request, error, definite, ClientErrors.isFatalForProducer(error));
            }
        });
    }

    private Map<String, ?> perform(String verb, JsonNode request, Duration timeout) {
        List<TopicPartition> partitions =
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
                consumer().assign(partitions);
                consumer().seekToBeginning(partitions);
            }
            case "subscribe" -> consumer().subscribe(strings(request.path("topics")), this);
            case "poll" -> {
                return Map.of("records", poll(timeout));
            }
            case "end-offsets" -> {
                return Map.of("offsets", consumer().endOffsets(partitions, timeout));
            }
            case "commit" -> consumer().commitSync(offsets(request), timeout);
            case "seek" -> {
                long offset = request.path("offset").asLong();
                consumer().seek(partition(request.path("key")), offset);
            }
            case "init-transactions" -> producer().initTransactions();
            case "begin" -> producer().beginTransaction();
            case "send-offsets" ->
                producer().sendOffsetsToTransaction(offsets(request), consumer().groupMetadata());
            case "commit-transaction" -> producer().commitTransaction();
            case "abort-transaction" -> producer().abortTransaction();
            case "close" -> {
                producer.ifPresent(open -> open.close(timeout));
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

    private JsonNode poll(Duration timeout) {
        ArrayNode records = JSON.createArrayNode();
        consumer()
                .poll(timeout)
                .forEach(one -> records.addArray()
                        .add(one.topic() + "-" + one.partition())
                        .add(one.offset())
                        .add(one.value()));
        return records;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        reportRebalance("assigned", partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        reportRebalance("revoked", partitions);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        reportRebalance("lost", partitions);
    }

    private static void reportRebalance(String kind, Collection<TopicPartition> partitions) {
        writeLine(Map.of(kind, partitions.stream().map(TopicPartition::toString).toList()));
    }

    private static List<String> strings(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    private static TopicPartition partition(JsonNode name) {
        return PartitionNames.parse(name.asString());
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
                        (key, next) -> offsets.put(PartitionNames.parse(key), new OffsetAndMetadata(next.asLong())));
        return offsets;
    }

    private void failed(JsonNode request, Exception error, boolean definite, boolean fatal) {
        respond(request, Map.of("error", ClientErrors.text(error), "definite", definite, "fatal", fatal));
    }

    /** Responds at most once per request: kafka-clients may both throw from {@code send()} and invoke the callback. */
    private void respond(JsonNode request, Map<String, ?> fields) {
        long id = request.path("id").asLong();
        if (pending.remove(id)) {
            Map<String, Object> response = new HashMap<>(fields);
            response.put("id", id);
            writeLine(response);
        }
    }

    private static void writeLine(Map<String, ?> line) {
        System.out.writeBytes((JSON.writeValueAsString(line) + "\n").getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }
}
