package io.sunder.broker.server;

import static io.sunder.broker.server.Clients.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.broker.TargetBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a single-node broker. */
@Timeout(120)
@Tag("integration")
class StandaloneIT {
    @TempDir
    Path directory;

    private static EmbeddedBroker broker;

    @BeforeAll
    static void start() {
        broker = EmbeddedBroker.start(Map.of("num.partitions", "5"));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void aTopicIsCreatedOnFirstUse() {
        try (var producer = new Clients(broker.bootstrapServers()).producer(Map.of())) {
            assertEquals(5, producer.partitionsFor("words").size());
        }
    }

    @Test
    void theProducersOfAPartitionAreDescribed() throws Exception {
        Clients clients = new Clients(broker.bootstrapServers());
        TopicPartition partition = new TopicPartition("described", 0);
        try (var producer = clients.producer(Map.of());
                Admin admin = clients.admin()) {
            send(producer, partition.topic(), "a=1", "b=1");
            var writer = admin.describeProducers(List.of(partition))
                    .partitionResult(partition)
                    .get()
                    .activeProducers()
                    .get(0);
            assertEquals(1, writer.lastSequence());
            assertTrue(writer.currentTransactionStartOffset().isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource({"classic", "consumer"})
    void aGroupMemberFailsInsteadOfWaiting(String protocol) {
        try (var consumer = new Clients(broker.bootstrapServers())
                .consumer(Map.of("group.id", "readers", "group.protocol", protocol))) {
            consumer.subscribe(List.of("words"));
            assertThrows(UnsupportedVersionException.class, () -> consumer.poll(Duration.ofSeconds(20)));
        }
    }

    @Test
    void aTransactionalProducerFailsInsteadOfWaiting() {
        try (var producer = new Clients(broker.bootstrapServers()).producer(Map.of("transactional.id", "writer"))) {
            assertThrows(UnsupportedVersionException.class, producer::initTransactions);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BROKER, 1, log.retention.ms, 5",
        "BROKER, 1, leader.replication.throttled.rate, fast",
        "TOPIC, a, compression.type, gzip",
        "TOPIC, b, cleanup.policy, shrink"
    })
    void aChangeThatWouldBeIgnoredIsRefused(ConfigResource.Type type, String name, String key, String value)
            throws Exception {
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
