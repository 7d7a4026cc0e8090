package io.sunder.broker.server;

import static io.sunder.broker.server.Clients.send;
import static io.sunder.broker.server.Clients.soon;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.broker.TargetBroker;
import io.sunder.broker.junit.WithBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a single-node broker, as used in other projects' unit tests. */
@Timeout(120)
@WithBroker("num.partitions=2")
@Tag("integration")
class StandaloneIT {
    @TempDir
    Path directory;

    /**
     * A stream thread dies with results in an open transaction. Its successor restores the counts from the changelog.
     */
    @Test
    void kafkaStreamsCountsExactlyOnce(EmbeddedBroker broker) throws Exception {
        Clients clients = new Clients(broker.bootstrapServers());
        try (Admin admin = clients.admin()) {
            admin.createTopics(List.of(new NewTopic("words", 2, (short) 1), new NewTopic("counts", 1, (short) 1)))
                    .all()
                    .get();
        }
        AtomicBoolean died = new AtomicBoolean();
        StreamsBuilder topology = new StreamsBuilder();
        topology.<String, String>stream("words")
                .groupBy((key, word) -> word)
                .count(Materialized.<String, Long>as(Stores.inMemoryKeyValueStore("n"))
                        .withCachingDisabled())
                .toStream()
                .mapValues(count -> {
                    if (count == 4 && !died.getAndSet(true)) {
                        soon().until(() -> written(clients) >= 3);
                        throw new IllegalStateException("dies on purpose");
                    }
                    return count.toString();
                })
                .to("counts");
        StreamsConfig config = new StreamsConfig(Map.of(
                "application.id",
                "count",
                "bootstrap.servers",
                broker.bootstrapServers(),
                "processing.guarantee",
                "exactly_once_v2",
                "state.dir",
                directory.toString(),
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class,
                "session.timeout.ms",
                3000,
                "heartbeat.interval.ms",
                300));
        try (KafkaStreams streams = new KafkaStreams(topology.build(), config);
                var producer = clients.producer(Map.of())) {
            streams.setUncaughtExceptionHandler(failure -> StreamThreadExceptionResponse.REPLACE_THREAD);
            streams.start();
            send(producer, "words", "1=x", "2=x");
            soon().untilAsserted(() -> assertEquals(List.of("x=1", "x=2"), clients.read("counts")));
            send(producer, "words", "3=x", "4=x", "5=x");
            soon().untilAsserted(
                            () -> assertEquals(List.of("x=1", "x=2", "x=3", "x=4", "x=5"), clients.read("counts")));
        }
        assertTrue(died.get());
    }

    private static int written(Clients clients) {
        try (var consumer = clients.consumer(Map.of("isolation.level", "read_uncommitted"))) {
            consumer.assign(List.of(new TopicPartition("counts", 0)));
            return consumer.poll(Duration.ofSeconds(5)).count();
        }
    }

    @Test
    @WithBroker("num.partitions=5")
    void aMethodHasABrokerOfItsOwn(EmbeddedBroker broker) {
        try (var producer = new Clients(broker.bootstrapServers()).producer(Map.of())) {
            assertEquals(5, producer.partitionsFor("words").size());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BROKER, 1, log.retention.ms, 5",
        "BROKER, 1, leader.replication.throttled.rate, fast",
        "TOPIC, a, compression.type, gzip",
        "TOPIC, b, cleanup.policy, shrink"
    })
    void aChangeThatWouldBeIgnoredIsRefused(
            ConfigResource.Type type, String name, String key, String value, EmbeddedBroker broker) throws Exception {
        try (Admin admin = new Clients(broker.bootstrapServers()).admin()) {
            if (type == ConfigResource.Type.TOPIC) {
                admin.createTopics(
                                List.of(new NewTopic(name, 1, (short) 1).configs(Map.of("cleanup.policy", "compact"))))
                        .all()
                        .get();
            }
            var change = admin.incrementalAlterConfigs(Map.of(
                    new ConfigResource(type, name),
                    List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))));
            String message = assertThrows(
                            ExecutionException.class, () -> change.all().get())
                    .getMessage();
            assertTrue(message.contains("InvalidConfiguration") && message.contains(key), message);
        }
    }

    /** The file has the same listeners as Kafka's default configuration. */
    @Test
    void theCommandUsesFreePortsKeepsItsDataAndTimestampsEveryLine() throws Exception {
        Path file = Files.writeString(directory.resolve("server.properties"), """
                process.roles=broker,controller
                node.id=1
                controller.quorum.bootstrap.servers=localhost:9093
                listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
                advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL
                """);
        Path log = directory.resolve("log");
        for (int incarnation = 1; incarnation <= 2; incarnation++) {
            Process process = new ProcessBuilder(command(
                            "--port", "0", file.toString(), "--override", "log.dirs=" + directory.resolve("data")))
                    .redirectError(log.toFile())
                    .start();
            try {
                String reported = String.valueOf(process.inputReader().readLine());
                assertTrue(reported.matches("bootstrap.servers=localhost:\\d{5}"), reported + Files.readString(log));
                Clients clients = new Clients(reported.split("=", 2)[1]);
                try (var producer = clients.producer(Map.of())) {
                    send(producer, "kept", "a=1");
                }
                assertEquals(incarnation, clients.read("kept").size());
                process.destroy();
                process.waitFor();
            } finally {
                process.destroyForcibly();
            }
            assertTrue(Files.readString(log).contains("broker 1 has stopped"));
            Files.readAllLines(log).forEach(line -> assertTrue(line.matches("\\[20\\S+T\\S+] [A-Z]+ .*"), line));
        }
        var refused = OwnProcess.run("", command("--override", "listeners=SSL://:0,CONTROLLER://:0"));
        assertEquals(254, refused.code());
        assertTrue(refused.text().contains("the listener SSL has the protocol SSL"), refused.text());
    }

    private static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                "target/broker/lib/*",
                TargetBroker.class.getName()));
        command.addAll(List.of(arguments));
        return command;
    }
}
