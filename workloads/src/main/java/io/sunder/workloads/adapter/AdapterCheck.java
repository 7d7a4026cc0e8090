package io.sunder.workloads.adapter;

import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.ConsumerClient;
import io.sunder.workloads.client.ProducerClient;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.client.RecordedClients.ClientPair;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import io.sunder.workloads.client.TemporaryTopics;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Tests a client program step by step against a healthy cluster, so that an adapter's mistake is not reported as a bug
 * in its library. The program's responses are compared with what Kafka's Java client sees.
 */
public final class AdapterCheck implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
    private static final int RECORDS = 6;
    private static final int MAX_MESSAGE_BYTES = 2000;

    /** Longer than in a workload, which retries sends. Here a slow start on a busy machine would fail the check. */
    private static final String BLOCK_MS = "15000";

    /** The body of a step. It throws if the program misbehaves. */
    public interface Action {
        void run() throws IOException, InterruptedException, ExecutionException;
    }

    /**
     * One requirement on an adapter. Each step depends on the previous steps of the workload {@code log}.
     *
     * @param workload the first workload that needs this step
     * @param optionalRequests the requests of this step that an adapter for other workloads need not implement
     */
    public record CheckStep(String workload, String claim, List<String> optionalRequests, Action action) {
        CheckStep(String workload, String claim, Action action) {
            this(workload, claim, List.of(), action);
        }
    }

    /** The result of a step. {@code detail} is empty if the step passed. */
    public record StepResult(Status status, String detail) {
        /** Whether the adapter met the requirement. */
        public enum Status {
            PASSED,
            FAILED,
            NOT_IMPLEMENTED
        }
    }

    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final ProgramClients programs;
    private final Supplier<String> cluster;
    private final Clock clock;
    private final String topic;
    private final TopicPartition input;
    private final TopicPartition output;
    private final WorkloadRecords records;

    private final UnknownRequests unknownRequests;
    private final TemporaryTopics topics = new TemporaryTopics(TIMEOUT);
    private Optional<AdapterHello> hello = Optional.empty();

    /** Tracks the partitions that a group member reports as assigned. */
    private static final class AssignmentTracker implements ConsumerRebalanceListener {
        private final Set<TopicPartition> owned = new HashSet<>();

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            owned.addAll(partitions);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            owned.removeAll(partitions);
        }
    }

    /**
     * Creates the check without starting anything.
     *
     * @param cluster supplies the bootstrap address; not called until a step needs the cluster
     * @param name an unused name for the topics and the group
     */
    public AdapterCheck(List<String> command, Path logs, Supplier<String> cluster, String name, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
        this.topic = name;
        this.input = new TopicPartition(name, 1);
        this.output = new TopicPartition(name + "-out", 0);
        this.records = new WorkloadRecords(List.of(new TopicPartition(name, 0), input, output), RECORDS, Long.BYTES);
        this.programs =
                new ProgramClients(command, logs, records.names(), ProgramClients.GRACE_PERIOD, problems::add, clock);
        this.unknownRequests = new UnknownRequests(command, logs, clock);
    }

    /** Returns the steps in the order in which they must run. */
    public List<CheckStep> steps() {
        return List.of(
                new CheckStep(
                        "log", "starts, and responds to 'hello'", () -> hello = Optional.of(programs.handshake())),
                new CheckStep(
                        "log",
                        "rejects an unknown request, and exits at the end of its input",
                        this::checkUnknownRequestAndExit),
                new CheckStep("log", "sends records, and reports their offsets and errors", this::sends),
                new CheckStep("log", "reads from the beginning, and reports end offsets", this::reads),
                new CheckStep(
                        "group",
                        "joins a group, commits, and reports rebalances",
                        List.of("subscribe", "commit"),
                        this::joins),
                new CheckStep(
                        "txn",
                        "aborts and commits transactions with their offsets",
                        List.of("init-transactions", "subscribe"),
                        this::transacts));
    }

    /**
     * Runs a step. It is not implemented if the program's list of workloads says so. Without such a list, it is not
     * implemented if it fails, and the program treats one of its optional requests as unknown.
     *
     * @throws IllegalArgumentException if the cluster is unavailable
     */
    public StepResult attempt(CheckStep step) throws InterruptedException {
        if (hello.filter(declared -> declared.lacks(step.workload())).isPresent()) {
            return new StepResult(StepResult.Status.NOT_IMPLEMENTED, "'hello' does not list " + step.workload());
        }
        Optional<String> failure = failureOf(step);
        if (failure.isEmpty()) {
            return new StepResult(StepResult.Status.PASSED, "");
        }
        boolean declared = hello.flatMap(AdapterHello::workloads).isPresent();
        Optional<String> unknown = step.optionalRequests().stream()
                .filter(request -> !declared && unknownRequests.includes(request, cluster.get(), topic))
                .findFirst();
        problems.clear();
        return unknown.map(request -> new StepResult(StepResult.Status.NOT_IMPLEMENTED, "'" + request + "' is unknown"))
                .orElseGet(() -> new StepResult(StepResult.Status.FAILED, failure.get()));
    }

    private Optional<String> failureOf(CheckStep step) throws InterruptedException {
        try {
            step.action().run();
            return problems.stream().findFirst();
        } catch (ExecutionException e) {
            return Optional.of(ClientErrors.text(Objects.requireNonNull(e.getCause())));
        } catch (IOException | KafkaException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void checkUnknownRequestAndExit() throws IOException {
        ClientProgram program = programs.start("unknown-request");
        expect(
                fails(program.send(UnknownRequests.EXAMPLE, Map.of(), Duration.ZERO, response -> response)),
                "'dance' succeeded; respond to unknown requests with an error");
        expect(program.exitsAtEndOfInput(), "the program is still running after its standard input was closed");
    }

    private void createTopics() throws InterruptedException {
        String bootstrap = cluster.get();
        try {
            topics.create(bootstrap, records.topics(), Map.of("max.message.bytes", String.valueOf(MAX_MESSAGE_BYTES)));
            stored(input); // waits for the leader
        } catch (ExecutionException | KafkaException e) {
            throw new IllegalArgumentException(
                    "cannot create a topic at " + bootstrap + " ("
                            + ClientErrors.text(Objects.requireNonNullElse(e.getCause(), e)) + "); check the address",
                    e);
        }
    }

    private void sends() throws InterruptedException, ExecutionException {
        createTopics();
        ProducerClient producer = programs.producer(
                ClientDefaults.producer(cluster.get(), "producer", Map.of("max.block.ms", BLOCK_MS), Optional.empty()));
        List<Future<RecordMetadata>> responses = IntStream.range(0, RECORDS)
                .mapToObj(n -> producer.send(message(input, n), (response, error) -> {}))
                .toList();
        for (int n = 0; n < RECORDS; n++) {
            expectEqual(
                    "the offset of send " + (n + 1) + " to the empty " + input,
                    (long) n,
                    responses.get(n).get().offset());
        }
        List<ConsumerRecord<byte[], byte[]>> stored = stored(input);
        expectEqual(
                "the values stored in " + input,
                IntStream.range(0, RECORDS)
                        .mapToObj(n -> n + ":" + hex(message(input, n).value()))
                        .toList(),
                format(stored));
        expectEqual(
                "the stored record-key",
                hex(message(input, 0).key()),
                hex(stored.get(0).key()));
        byte[] large = new byte[2 * MAX_MESSAGE_BYTES];
        clock.random(0, 0).nextBytes(large);
        expect(
                fails(producer.send(new ProducerRecord<>(topic, 0, null, large), (response, error) -> {})),
                "a record that is too large for the topic was acknowledged; respond only after the broker has");
        producer.close(TIMEOUT);
    }

    private void reads() {
        ConsumerClient consumer = programs.consumer(reader());
        consumer.assignFromBeginning(records.ofFirstTopic().partitions());
        expectEqual("the records of 'poll'", format(stored(input)), format(pollAtLeast(consumer, RECORDS)));
        expectEqual(
                "the number of records from a 'poll' at the end of the log",
                0,
                consumer.poll(POLL_TIMEOUT).count());
        expectEqual("'end-offsets'", Map.of(input, (long) RECORDS), consumer.endOffsets(List.of(input), TIMEOUT));
        consumer.close(TIMEOUT);
    }

    private void joins() {
        ConsumerClient first = programs.consumer(member("member-1", topic));
        AssignmentTracker tracker = new AssignmentTracker();
        first.subscribe(List.of(topic), tracker);
        pollAtLeast(first, RECORDS);
        expect(tracker.owned.contains(input), "records arrived without a preceding line {\"assigned\":[...]}");
        first.commitSync(Map.of(input, new OffsetAndMetadata(2)), TIMEOUT);
        expectEqual("the group's offset after 'commit'", "2", committed(topic));
        ConsumerClient second = programs.consumer(member("member-2", topic));
        second.subscribe(List.of(topic), new AssignmentTracker());
        until("a second member joined, but no line {\"revoked\":[...]} arrived", () -> {
            first.poll(POLL_TIMEOUT);
            second.poll(POLL_TIMEOUT);
            return tracker.owned.size() < 2;
        });
        first.close(POLL_TIMEOUT);
        second.close(POLL_TIMEOUT);
        expectEqual("the group's offset after 'close', which must not commit", "2", committed(topic));
    }

    private void transacts() throws InterruptedException, ExecutionException {
        String group = output.topic();
        ClientPair pair = programs.transactor(
                ClientDefaults.transactional(
                        cluster.get(),
                        "transactor",
                        topic,
                        Map.of("max.block.ms", BLOCK_MS, "transaction.timeout.ms", "60000")),
                member("transactor", group));
        pair.producer().initTransactions();
        pair.consumer().subscribe(List.of(topic), new AssignmentTracker());
        process(pair, 0);
        pair.producer().abortTransaction();
        expectEqual("the group's offset after 'abort-transaction'", "none", committed(group));
        pair.consumer().seek(input, 0);
        long offset = process(pair, 1);
        pair.producer().commitTransaction();
        expectEqual("the group's offset after 'commit-transaction'", String.valueOf(RECORDS), committed(group));
        pair.producer().close(TIMEOUT);
        ConsumerClient consumer = programs.consumer(reader());
        consumer.assignFromBeginning(List.of(output));
        expectEqual(
                "the records of 'poll' after an aborted and a committed transaction (isolation.level)",
                List.of(offset + ":" + hex(message(output, 1).value())),
                format(pollAtLeast(consumer, 1)));
        consumer.close(TIMEOUT);
    }

    /** Runs a transaction up to its commit or abort, and returns the offset of its record. */
    private long process(ClientPair pair, int n) throws InterruptedException, ExecutionException {
        pair.producer().beginTransaction();
        pollAtLeast(pair.consumer(), RECORDS);
        Future<RecordMetadata> sent = pair.producer().send(message(output, n), (response, error) -> {});
        pair.producer().sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(RECORDS)), pair.consumer());
        return sent.get().offset();
    }

    /** Returns a record whose value is not valid text, to expose adapters that decode values as strings. */
    private ProducerRecord<byte[], byte[]> message(TopicPartition to, int n) {
        return records.message(records.partitions().indexOf(to), 0xFFFEFB00L + n);
    }

    private Map<String, Object> reader() {
        return ClientDefaults.consumer(cluster.get(), "consumer", Map.of(), Optional.empty());
    }

    private Map<String, Object> member(String id, String group) {
        return ClientDefaults.member(cluster.get(), id, Map.of("group.id", group));
    }

    private List<ConsumerRecord<byte[], byte[]>> stored(TopicPartition partition) {
        ConsumerClient kafka = KafkaClients.network().consumer(reader());
        try {
            kafka.assignFromBeginning(List.of(partition));
            return pollAtLeast(
                    kafka,
                    Objects.requireNonNull(
                            kafka.endOffsets(List.of(partition), TIMEOUT).get(partition)));
        } finally {
            kafka.close(POLL_TIMEOUT);
        }
    }

    /** Returns the group's committed offset. The consumer waits for pending transaction markers first. */
    private String committed(String group) {
        try (Consumer<byte[], byte[]> kafka = new KafkaConsumer<>(
                member("reference", group), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            OffsetAndMetadata next = kafka.committed(Set.of(input), TIMEOUT).get(input);
            return next == null ? "none" : String.valueOf(next.offset());
        }
    }

    private List<ConsumerRecord<byte[], byte[]>> pollAtLeast(ConsumerClient consumer, long count) {
        List<ConsumerRecord<byte[], byte[]>> polled = new ArrayList<>();
        until("'poll' did not return the " + count + " record(s) starting at offset 0", () -> {
            consumer.poll(POLL_TIMEOUT).forEach(polled::add);
            return polled.size() >= count;
        });
        return polled;
    }

    private void until(String problem, BooleanSupplier done) {
        long start = clock.nanoTime();
        while (!done.getAsBoolean()) {
            expect(clock.nanoTime() - start < TIMEOUT.toNanos(), problem + " within " + TIMEOUT.toSeconds() + " s");
        }
    }

    private static boolean fails(Future<?> response) {
        try {
            response.get();
            return false;
        } catch (ExecutionException e) {
            return true;
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private static List<String> format(List<ConsumerRecord<byte[], byte[]>> all) {
        return all.stream().map(one -> one.offset() + ":" + hex(one.value())).toList();
    }

    private static String hex(byte @Nullable [] bytes) {
        return bytes == null ? "none" : HexFormat.of().formatHex(bytes);
    }

    private static <T> void expectEqual(String what, T expected, T actual) {
        expect(expected.equals(actual), what + ": expected " + expected + ", got " + actual);
    }

    private static void expect(boolean holds, String problem) {
        if (!holds) {
            throw new ProgramException(problem);
        }
    }

    /** Kills the programs and deletes the topics. */
    @Override
    public void close() {
        programs.close();
        topics.close();
    }
}
