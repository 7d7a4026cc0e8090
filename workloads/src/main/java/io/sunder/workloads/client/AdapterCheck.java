package io.sunder.workloads.client;

import io.sunder.workloads.client.RecordedClients.ClientPair;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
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
 * Tries a client program step by step on a healthy cluster, so that a mistake of an adapter is not taken for a bug of its library.
 * What the program says is compared with what Kafka's own client sees.
 */
public final class AdapterCheck implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int RECORDS = 6;
    private static final int MOST_BYTES = 2000;

    /** A workload sends again after a short wait; here a program that starts slowly on a busy machine would be blamed. */
    private static final String BLOCK_MS = "15000";

    /** What a step does; it throws what is wrong. */
    public interface Action {
        void run() throws IOException, InterruptedException, ExecutionException;
    }

    /**
     * One thing that an adapter has to do. It builds on the steps before it.
     *
     * @param workload the first workload that needs it
     */
    public record CheckStep(String workload, String claim, Action action) {}

    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final ProgramClients programs;
    private final Supplier<String> cluster;
    private final Clock clock;
    private final String topic;
    private final TopicPartition input;
    private final TopicPartition output;
    private final WorkloadRecords records;

    private Optional<Admin> admin = Optional.empty();

    /** The partitions that a member says it has. */
    private static final class Holdings implements ConsumerRebalanceListener {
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
     * Starts nothing yet.
     *
     * @param cluster tells the bootstrap address; not asked before a step needs it
     * @param name a fresh one, for the topics and the group
     */
    public AdapterCheck(List<String> command, Path logs, Supplier<String> cluster, String name, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
        this.topic = name;
        this.input = new TopicPartition(name, 1);
        this.output = new TopicPartition(name + "-out", 0);
        this.records = new WorkloadRecords(List.of(new TopicPartition(name, 0), input, output), RECORDS, Long.BYTES);
        this.programs =
                new ProgramClients(command, logs, records.names(), ProgramClients.PATIENCE, problems::add, clock);
    }

    /** In the order in which they have to be tried. */
    public List<CheckStep> steps() {
        return List.of(
                new CheckStep("log", "starts, and answers 'hello'", programs::greet),
                new CheckStep("log", "refuses an unknown request, and ends when its input ends", this::manners),
                new CheckStep("log", "sends records, and tells their offsets and errors", this::sends),
                new CheckStep("log", "reads from the beginning, and tells end offsets", this::reads),
                new CheckStep("group", "joins a group, commits, and tells of rebalances", this::joins),
                new CheckStep("txn", "aborts and commits transactions with their offsets", this::transacts));
    }

    /**
     * Tries a step; what the program did wrong, if anything.
     *
     * @throws IllegalArgumentException if the cluster does not serve
     */
    public Optional<String> attempt(CheckStep step) throws InterruptedException {
        try {
            step.action().run();
            return problems.stream().findFirst();
        } catch (ExecutionException e) {
            return Optional.of(ClientErrors.text(e.getCause()));
        } catch (IOException | KafkaException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void manners() throws IOException {
        ClientProgram program = programs.start("unknown-request");
        expect(
                fails(program.ask("dance", Map.of(), Duration.ZERO, answer -> answer)),
                "'dance' succeeded; answer with an error where you do nothing");
        expect(program.endsWithItsInput(), "it still runs after its standard input was closed");
    }

    private void makeTopics() throws InterruptedException {
        String bootstrap = cluster.get();
        try {
            admin = Optional.of(Admin.create(
                    Map.of("bootstrap.servers", bootstrap, "default.api.timeout.ms", (int) LIMIT.toMillis())));
            admin.get()
                    .createTopics(records.topics().stream()
                            .map(name -> new NewTopic(name, Optional.of(2), Optional.empty())
                                    .configs(Map.of("max.message.bytes", String.valueOf(MOST_BYTES))))
                            .toList())
                    .all()
                    .get();
            stored(input); // waits for the leader
        } catch (ExecutionException | KafkaException e) {
            throw new IllegalArgumentException(
                    "no topic can be made at " + bootstrap + " ("
                            + ClientErrors.text(Objects.requireNonNullElse(e.getCause(), e)) + "); check the address",
                    e);
        }
    }

    private void sends() throws InterruptedException, ExecutionException {
        makeTopics();
        ProducerClient producer = programs.producer(
                ClientDefaults.producer(cluster.get(), "producer", Map.of("max.block.ms", BLOCK_MS), Optional.empty()));
        List<Future<RecordMetadata>> answers = IntStream.range(0, RECORDS)
                .mapToObj(n -> producer.send(message(input, n), (answer, error) -> {}))
                .toList();
        for (int n = 0; n < RECORDS; n++) {
            same(
                    "the offset of send " + (n + 1) + " to the empty " + input,
                    (long) n,
                    answers.get(n).get().offset());
        }
        List<ConsumerRecord<byte[], byte[]>> stored = stored(input);
        same(
                "the values that the broker has in " + input,
                IntStream.range(0, RECORDS)
                        .mapToObj(n -> n + ":" + hex(message(input, n).value()))
                        .toList(),
                shown(stored));
        same(
                "the record-key that the broker has",
                hex(message(input, 0).key()),
                hex(stored.get(0).key()));
        byte[] large = new byte[2 * MOST_BYTES];
        clock.chance(0, 0).nextBytes(large);
        expect(
                fails(producer.send(new ProducerRecord<>(topic, 0, null, large), (answer, error) -> {})),
                "a record that is too large for the topic was acknowledged; answer only when the broker has");
        producer.close(LIMIT);
    }

    private void reads() {
        ConsumerClient consumer = programs.consumer(reader());
        consumer.assignFromBeginning(records.ofFirstTopic().partitions());
        same("the records of 'poll'", shown(stored(input)), shown(take(consumer, RECORDS)));
        same(
                "the number of records of a 'poll' at the end",
                0,
                consumer.poll(POLL).count());
        same("'end-offsets'", Map.of(input, (long) RECORDS), consumer.endOffsets(List.of(input), LIMIT));
        consumer.close(LIMIT);
    }

    private void joins() {
        ConsumerClient first = programs.consumer(member("member-1", topic));
        Holdings told = new Holdings();
        first.subscribe(List.of(topic), told);
        take(first, RECORDS);
        expect(told.owned.contains(input), "records came without a line {\"assigned\":[...]} before them");
        first.commitSync(Map.of(input, new OffsetAndMetadata(2)), LIMIT);
        same("the group's offset after 'commit'", "2", committed(topic));
        ConsumerClient second = programs.consumer(member("member-2", topic));
        second.subscribe(List.of(topic), new Holdings());
        until("a second member joined, but no line {\"revoked\":[...]} came", () -> {
            first.poll(POLL);
            second.poll(POLL);
            return told.owned.size() < 2;
        });
        first.close(POLL);
        second.close(POLL);
        same("the group's offset after 'close', which must not commit", "2", committed(topic));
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
        pair.consumer().subscribe(List.of(topic), new Holdings());
        process(pair, 0);
        pair.producer().abortTransaction();
        same("the group's offset after 'abort-transaction'", "none", committed(group));
        pair.consumer().seek(input, 0);
        long offset = process(pair, 1);
        pair.producer().commitTransaction();
        same("the group's offset after 'commit-transaction'", String.valueOf(RECORDS), committed(group));
        pair.producer().close(LIMIT);
        ConsumerClient consumer = programs.consumer(reader());
        consumer.assignFromBeginning(List.of(output));
        same(
                "what 'poll' shows of an aborted and a committed record (isolation.level)",
                List.of(offset + ":" + hex(message(output, 1).value())),
                shown(take(consumer, 1)));
        consumer.close(LIMIT);
    }

    /** A transaction up to its end; returns the offset of its record. */
    private long process(ClientPair pair, int n) throws InterruptedException, ExecutionException {
        pair.producer().beginTransaction();
        take(pair.consumer(), RECORDS);
        Future<RecordMetadata> sent = pair.producer().send(message(output, n), (answer, error) -> {});
        pair.producer().sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(RECORDS)), pair.consumer());
        return sent.get().offset();
    }

    /** Its bytes are no text, so that an adapter that takes them for text is found out. */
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
            return take(kafka, kafka.endOffsets(List.of(partition), LIMIT).get(partition));
        } finally {
            kafka.close(POLL);
        }
    }

    /** A consumer waits for the markers of a transaction before it tells. */
    private String committed(String group) {
        try (Consumer<byte[], byte[]> kafka = new KafkaConsumer<>(
                member("reference", group), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            OffsetAndMetadata next = kafka.committed(Set.of(input), LIMIT).get(input);
            return next == null ? "none" : String.valueOf(next.offset());
        }
    }

    private List<ConsumerRecord<byte[], byte[]>> take(ConsumerClient consumer, long count) {
        List<ConsumerRecord<byte[], byte[]>> taken = new ArrayList<>();
        until("'poll' did not bring the " + count + " record(s) from offset 0 on", () -> {
            consumer.poll(POLL).forEach(taken::add);
            return taken.size() >= count;
        });
        return taken;
    }

    private void until(String problem, BooleanSupplier done) {
        long begun = clock.nanoTime();
        while (!done.getAsBoolean()) {
            expect(clock.nanoTime() - begun < LIMIT.toNanos(), problem + " within " + LIMIT.toSeconds() + " s");
        }
    }

    private static boolean fails(Future<?> answer) {
        try {
            answer.get();
            return false;
        } catch (ExecutionException e) {
            return true;
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private static List<String> shown(List<ConsumerRecord<byte[], byte[]>> all) {
        return all.stream().map(one -> one.offset() + ":" + hex(one.value())).toList();
    }

    private static String hex(byte @Nullable [] bytes) {
        return bytes == null ? "none" : HexFormat.of().formatHex(bytes);
    }

    private static <T> void same(String what, T expected, T seen) {
        expect(expected.equals(seen), what + ": expected " + expected + ", got " + seen);
    }

    private static void expect(boolean holds, String problem) {
        if (!holds) {
            throw new ProgramException(problem);
        }
    }

    /** Ends the programs, and deletes its topics. */
    @Override
    public void close() {
        programs.close();
        admin.ifPresent(open -> {
            open.deleteTopics(records.topics());
            open.close(Duration.ofSeconds(3));
        });
    }
}
