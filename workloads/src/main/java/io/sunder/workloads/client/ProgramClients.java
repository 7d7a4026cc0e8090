package io.sunder.workloads.client;

import io.sunder.workloads.client.RecordedClients.ClientPair;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.ProducerConfig;
import tools.jackson.databind.JsonNode;

/**
 * Clients of any library: a program is started for each producer, consumer and transactor. The final read is left to Kafka's own
 * client, so that the library under test is not its own judge. Thread-safe.
 */
public final class ProgramClients implements KafkaClients, AutoCloseable {
    /** How much later than a request allows its answer may come; less than a run waits for sends in flight at its end. */
    public static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Duration OPENING = Duration.ofSeconds(30);

    /** A run may have so few of these that all fail for good reasons. */
    private static final Set<String> RARE = Set.of("close", "seek", "abort-transaction");

    /** Hears what a person should know. */
    public interface Notes {
        /** A program died, hung or talked nonsense, or some request never succeeded. */
        void problem(String words);

        /** A program says that it does not apply a property. */
        default void ignored(String property) {}
    }

    private final List<String> command;
    private final Path logs;
    private final Set<String> keys;
    private final Duration patience;
    private final Notes notes;
    private final Clock clock;
    private final List<ClientProgram> programs = new ArrayList<>();
    private final Set<String> succeeded = ConcurrentHashMap.newKeySet();
    private final Map<String, String> lastErrors = new ConcurrentHashMap<>();
    private final Queue<ClientProgram> prepared = new ConcurrentLinkedQueue<>();
    private boolean closed;

    /**
     * Starts none yet.
     *
     * @param logs a folder for the standard error of each program
     * @param keys all partitions that may be read
     */
    public ProgramClients(
            List<String> command, Path logs, Collection<String> keys, Duration patience, Notes notes, Clock clock) {
        this.command = List.copyOf(command);
        this.logs = logs;
        this.keys = Set.copyOf(keys);
        this.patience = patience;
        this.notes = notes;
        this.clock = clock;
    }

    /**
     * Sees to it that the program starts and answers at all; needs no cluster.
     *
     * @throws ProgramException if not
     */
    public void greet() {
        ClientProgram program = start("first-start");
        try {
            program.call("hello", Map.of(), Duration.ZERO);
        } finally {
            program.kill();
        }
    }

    /**
     * Starts programs for the next clients, and waits until they answer. A JVM takes seconds for that, in which a run's first faults
     * would meet no client.
     *
     * @throws ProgramException if one does not answer
     */
    public void prepare(int count) {
        IntStream.rangeClosed(1, count).forEach(n -> prepared.add(start("prepared-" + n)));
        prepared.forEach(program -> program.call("hello", Map.of(), OPENING));
    }

    @Override
    public ProducerClient producer(Map<String, Object> properties) {
        return producer(take(properties), properties);
    }

    private ProducerClient producer(ClientProgram program, Map<String, Object> properties) {
        open(program, "producer", EffectiveContract.spelledOut(properties));
        String deliveryMs = String.valueOf(properties.get(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG));
        return new ProgramProducer(program, Duration.ofMillis(Long.parseLong(deliveryMs.trim())));
    }

    @Override
    public ConsumerClient consumer(Map<String, Object> properties) {
        return consumer(take(properties), properties);
    }

    private ConsumerClient consumer(ClientProgram program, Map<String, Object> properties) {
        open(program, "consumer", properties);
        return new ProgramConsumer(
                program,
                properties.getOrDefault(ConsumerConfig.GROUP_ID_CONFIG, "").toString(),
                partition -> keys.contains(partition.toString()));
    }

    /** Both in one program: some libraries have one client for both, and others can't hand a member's identity to another process. */
    @Override
    public ClientPair transactor(Map<String, Object> producer, Map<String, Object> consumer) {
        ClientProgram program = take(producer);
        return new ClientPair(producer(program, producer), consumer(program, consumer));
    }

    @Override
    public ConsumerClient finalReader(Map<String, Object> properties) {
        return KafkaClients.network().consumer(properties);
    }

    @Override
    public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> properties) {
        throw new ProgramException("client programs have no share groups");
    }

    private ClientProgram take(Map<String, Object> properties) {
        String name = String.valueOf(properties.get(CommonClientConfigs.CLIENT_ID_CONFIG))
                .replace('/', '-');
        ClientProgram ready = prepared.poll();
        if (ready == null) {
            return start(name);
        }
        ready.moveLog(logs.resolve(name + ".log"));
        return ready;
    }

    synchronized ClientProgram start(String name) {
        if (closed) {
            throw new ProgramException.Fatal("the run is over");
        }
        ClientProgram.Conduct conduct = new ClientProgram.Conduct() {
            @Override
            public void answered(String verb, JsonNode answer) {
                if (answer.hasNonNull("error")) {
                    lastErrors.put(verb, answer.path("error").asString());
                } else if (verb.equals("poll") && answer.path("records").isEmpty()) {
                    lastErrors.putIfAbsent(verb, "it brought no record");
                } else {
                    succeeded.add(verb);
                }
            }

            @Override
            public void broke(Path log, String problem) {
                notes.problem(logs.getFileName() + "/" + log.getFileName() + ": " + problem);
            }
        };
        programs.removeIf(ClientProgram::isOver);
        ClientProgram program = new ClientProgram(command, logs.resolve(name + ".log"), patience, conduct, clock);
        programs.add(program);
        return program;
    }

    /**
     * What never worked has wrong properties, and is thrown. Later it may be a library that connects at once, during a fault:
     * then the first operation fails, and its worker opens another client.
     */
    private void open(ClientProgram program, String verb, Map<String, Object> properties) {
        Map<String, String> config = new TreeMap<>();
        properties.forEach((name, value) -> config.put(name, value.toString()));
        try {
            program.call(verb, Map.of("config", config), OPENING)
                    .path("ignored")
                    .forEach(name -> notes.ignored(name.asString("")));
        } catch (ProgramException e) {
            program.kill();
            if (!succeeded.contains(verb)) {
                throw new ProgramException("the client program can't open a " + verb + ": " + e.getMessage());
            }
        }
    }

    /** Kills what still runs, and tells of requests that never succeeded: the final read alone must not make a client valid. */
    @Override
    public synchronized void close() {
        closed = true;
        programs.forEach(ClientProgram::kill);
        new TreeMap<>(lastErrors).forEach((verb, error) -> {
            if (!succeeded.contains(verb) && !RARE.contains(verb)) {
                notes.problem("no '" + verb + "' of the client program succeeded: " + error);
            }
        });
        lastErrors.clear();
    }
}
