package io.sunder.workloads.adapter;

import io.sunder.workloads.client.ConsumerClient;
import io.sunder.workloads.client.EffectiveContract;
import io.sunder.workloads.client.ProducerClient;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.client.RecordedClients.ClientPair;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import io.sunder.workloads.time.Clock;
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
 * Clients implemented by external programs, with one process for each producer, consumer and transactor. The final read
 * uses Kafka's Java client, so that the library under test does not verify itself. Thread-safe.
 */
public final class ProgramClients implements KafkaClients, AutoCloseable {
    /** The grace period for a response after the request's own timeout. It is shorter than a run's drain timeout. */
    public static final Duration GRACE_PERIOD = Duration.ofSeconds(20);

    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(30);

    /** Requests that are so rare that all of them may legitimately fail in a run. */
    private static final Set<String> RARE_REQUESTS = Set.of("close", "seek", "abort-transaction");

    /** Receives messages for the user. */
    public interface Notes {
        /** Called if a program exited, hung or violated the protocol, or if a request type never succeeded. */
        void problem(String message);

        /** Called if a program reports that it ignores a property. */
        default void ignored(String property) {}
    }

    private final List<String> command;
    private final Path logs;
    private final Set<String> partitions;
    private final Duration gracePeriod;
    private final Notes notes;
    private final Clock clock;
    private final List<ClientProgram> programs = new ArrayList<>();
    private final Set<String> succeeded = ConcurrentHashMap.newKeySet();
    private final Map<String, String> lastErrors = new ConcurrentHashMap<>();
    private final Queue<ClientProgram> prepared = new ConcurrentLinkedQueue<>();
    private boolean closed;

    /**
     * Creates the factory without starting a program.
     *
     * @param logs the directory for the standard error of each program
     * @param partitions all partitions that may be read
     */
    public ProgramClients(
            List<String> command,
            Path logs,
            Collection<String> partitions,
            Duration gracePeriod,
            Notes notes,
            Clock clock) {
        this.command = List.copyOf(command);
        this.logs = logs;
        this.partitions = Set.copyOf(partitions);
        this.gracePeriod = gracePeriod;
        this.notes = notes;
        this.clock = clock;
    }

    /** Verifies, without a cluster, that the program starts and responds. Throws {@link ProgramException} if not. */
    public AdapterHello handshake() {
        ClientProgram program = start("first-start");
        try {
            return hello(program, Duration.ZERO);
        } finally {
            program.kill();
        }
    }

    /**
     * Starts programs for the next clients, and waits until they respond. A JVM takes seconds to start, during which
     * the first faults would otherwise affect no client.
     *
     * @param count the number of programs; at least one is started
     * @return the response of the first program
     * @throws ProgramException if a program does not respond
     */
    public AdapterHello prepare(int count) {
        IntStream.rangeClosed(1, Math.max(1, count)).forEach(n -> prepared.add(start("prepared-" + n)));
        List<AdapterHello> responses =
                prepared.stream().map(program -> hello(program, OPEN_TIMEOUT)).toList();
        return responses.get(0);
    }

    private static AdapterHello hello(ClientProgram program, Duration timeout) {
        return ClientProgram.await(program.send("hello", Map.of(), timeout, AdapterHello::parse));
    }

    @Override
    public ProducerClient producer(Map<String, Object> properties) {
        return producer(programFor(properties), properties);
    }

    ProducerClient producer(ClientProgram program, Map<String, Object> properties) {
        open(program, "producer", EffectiveContract.withExplicitGuarantees(properties));
        return new ProgramProducer(
                program,
                duration(properties, ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG),
                duration(properties, ProducerConfig.MAX_BLOCK_MS_CONFIG));
    }

    private static Duration duration(Map<String, Object> properties, String name) {
        return Duration.ofMillis(
                Long.parseLong(properties.getOrDefault(name, 0).toString().trim()));
    }

    @Override
    public ConsumerClient consumer(Map<String, Object> properties) {
        return consumer(programFor(properties), properties);
    }

    ConsumerClient consumer(ClientProgram program, Map<String, Object> properties) {
        open(program, "consumer", properties);
        return new ProgramConsumer(
                program,
                properties.getOrDefault(ConsumerConfig.GROUP_ID_CONFIG, "").toString(),
                partition -> partitions.contains(partition.toString()));
    }

    /** Uses one program for both: some libraries have a single client, and others cannot export group metadata. */
    @Override
    public ClientPair transactor(Map<String, Object> producer, Map<String, Object> consumer) {
        ClientProgram program = programFor(producer);
        return new ClientPair(producer(program, producer), consumer(program, consumer));
    }

    @Override
    public ConsumerClient finalReader(Map<String, Object> properties) {
        return KafkaClients.network().consumer(properties);
    }

    @Override
    public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> properties) {
        throw new ProgramException("client programs do not support share groups");
    }

    private ClientProgram programFor(Map<String, Object> properties) {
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
            throw new ProgramException.Fatal("the run has ended");
        }
        ClientProgram.Listener listener = new ClientProgram.Listener() {
            @Override
            public void responded(String verb, JsonNode response) {
                if (response.hasNonNull("error")) {
                    lastErrors.put(verb, response.path("error").asString());
                } else if (verb.equals("poll") && response.path("records").isEmpty()) {
                    lastErrors.putIfAbsent(verb, "it returned no records");
                } else {
                    succeeded.add(verb);
                }
            }

            @Override
            public void failed(Path log, String problem) {
                notes.problem(logs.getFileName() + "/" + log.getFileName() + ": " + problem);
            }
        };
        programs.removeIf(ClientProgram::isTerminated);
        ClientProgram program = new ClientProgram(command, logs.resolve(name + ".log"), gracePeriod, listener, clock);
        programs.add(program);
        return program;
    }

    /**
     * Opens a client. If no open has ever succeeded, a failure means invalid properties and is thrown. Otherwise the
     * library may have connected eagerly during a fault; the first operation then fails, and the worker opens a new
     * client.
     */
    private void open(ClientProgram program, String verb, Map<String, Object> properties) {
        Map<String, String> config = new TreeMap<>();
        properties.forEach((name, value) -> config.put(name, value.toString()));
        try {
            program.call(verb, Map.of("config", config), OPEN_TIMEOUT)
                    .path("ignored")
                    .forEach(name -> notes.ignored(name.asString("")));
        } catch (ProgramException e) {
            program.kill();
            if (!succeeded.contains(verb)) {
                throw new ProgramException("the client program cannot open a " + verb + ": " + e.getMessage());
            }
        }
    }

    /** Kills all programs. Reports request types that never succeeded, so that no client passes untested. */
    @Override
    public synchronized void close() {
        closed = true;
        programs.forEach(ClientProgram::kill);
        new TreeMap<>(lastErrors).forEach((verb, error) -> {
            if (!succeeded.contains(verb) && !RARE_REQUESTS.contains(verb)) {
                notes.problem("no '" + verb + "' of the client program succeeded: " + error);
            }
        });
        lastErrors.clear();
    }
}
