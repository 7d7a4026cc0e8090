package io.sunder.workloads.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import tools.jackson.databind.JsonNode;

/**
 * The consumer of a client program. Rebalances reach the listener within a poll and before its records, as with Kafka's own.
 * Any error of a poll ends the consumer: nobody knows whether a library has moved past records that it did not hand out.
 */
final class ProgramConsumer implements ConsumerClient {
    private static final Duration STEP = Duration.ofSeconds(4);

    private record PollAnswer(List<ClientProgram.Rebalance> rebalances, ConsumerRecords<byte[], byte[]> records) {}

    private final ClientProgram program;
    private final String group;
    private final Predicate<TopicPartition> exists;
    private volatile List<String> topics = List.of();
    private volatile CompletableFuture<?> awaited = new CompletableFuture<>();
    private Optional<ConsumerRebalanceListener> listener = Optional.empty();

    ProgramConsumer(ClientProgram program, String group, Predicate<TopicPartition> exists) {
        this.program = program;
        this.group = group;
        this.exists = exists;
    }

    @Override
    public void assignFromBeginning(List<TopicPartition> partitions) {
        topics = partitions.stream().map(TopicPartition::topic).distinct().toList();
        program.call("assign", keys(partitions), STEP);
    }

    @Override
    public void subscribe(List<String> wanted, ConsumerRebalanceListener told) {
        topics = wanted;
        listener = Optional.of(told);
        program.call("subscribe", Map.of("topics", wanted), STEP);
    }

    @Override
    public String group() {
        return group;
    }

    @Override
    public Optional<ConsumerGroupMetadata> groupMetadata() {
        return Optional.empty();
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration limit) {
        PollAnswer answer = await(program.ask("poll", Map.of(), limit, this::polled));
        listener.ifPresent(told -> answer.rebalances().forEach(change -> {
            switch (change.kind()) {
                case "assigned" -> told.onPartitionsAssigned(change.partitions());
                case "revoked" -> told.onPartitionsRevoked(change.partitions());
                default -> told.onPartitionsLost(change.partitions());
            }
        }));
        return answer.records();
    }

    private PollAnswer polled(JsonNode answer) {
        ClientProgram.require(answer.path("records").isArray(), "a list of records, maybe an empty one,");
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> records = new LinkedHashMap<>();
        for (JsonNode one : answer.path("records")) {
            ClientProgram.require(
                    one.size() == 3 && (one.path(2).isString() || one.path(2).isNull()),
                    "[key, offset, value in base64]");
            TopicPartition from = ClientProgram.partition(one.path(0).asString(""));
            requireRead(from);
            byte[] value = one.path(2).isNull()
                    ? null
                    : Base64.getDecoder().decode(one.path(2).asString());
            records.computeIfAbsent(from, first -> new ArrayList<>())
                    .add(new ConsumerRecord<>(
                            from.topic(), from.partition(), ClientProgram.number(one.path(1), "offset"), null, value));
        }
        List<ClientProgram.Rebalance> rebalances = program.takeRebalances();
        rebalances.forEach(change -> change.partitions().forEach(this::requireRead));
        return new PollAnswer(rebalances, new ConsumerRecords<>(records, Map.of()));
    }

    private void requireRead(TopicPartition partition) {
        if (!topics.contains(partition.topic()) || !exists.test(partition)) {
            throw new IllegalArgumentException(partition + " is no partition of " + topics);
        }
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration limit) {
        await(program.ask("commit", offsets(offsets), limit, answer -> answer));
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        program.call("seek", Map.of("key", partition.toString(), "offset", offset), STEP);
    }

    @Override
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> seek(partition, 0));
    }

    /** Few libraries know it before they have fetched; the first record shows it. */
    @Override
    public OptionalLong position(TopicPartition partition, Duration limit) {
        return OptionalLong.empty();
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(List<TopicPartition> partitions, Duration limit) {
        try {
            return await(program.ask(
                    "end-offsets",
                    keys(partitions),
                    limit,
                    answer -> partitions.stream()
                            .collect(Collectors.toMap(
                                    key -> key,
                                    key -> ClientProgram.number(
                                            answer.path("offsets").path(key.toString()), "offsets." + key)))));
        } catch (ProgramException e) {
            // Retriable: the question moves no position, and only one process can see end offsets go back.
            throw e instanceof ProgramException.Fatal ? e : new TimeoutException(e.getMessage(), e);
        }
    }

    private <T> T await(CompletableFuture<T> answer) {
        CompletableFuture<T> wakeable = answer.copy();
        awaited = wakeable;
        return ClientProgram.await(wakeable);
    }

    @Override
    public void wakeup() {
        awaited.completeExceptionally(new WakeupException());
    }

    @Override
    public void close(Duration limit) {
        program.close(limit);
    }

    private static Map<String, ?> keys(List<TopicPartition> partitions) {
        return Map.of("keys", partitions.stream().map(TopicPartition::toString).toList());
    }

    static Map<String, ?> offsets(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<String, Long> byKey = new TreeMap<>();
        offsets.forEach((partition, next) -> byKey.put(partition.toString(), next.offset()));
        return Map.of("offsets", byKey);
    }
}
