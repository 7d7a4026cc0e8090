package findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An automatic commit must cover only the records of earlier polls. See kafka-commit-within-poll.md.
 * The consumer is used only through its public API, so the bug is a race here, and each poll is one attempt.
 */
class CommitWithinPollTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final int RECORDS = 100;

    private static KafkaRaftServer server;
    private static Map<String, Object> client;

    @Test
    void theConsumerProtocol() throws Exception {
        readTheBacklog("consumer");
    }

    @Test
    @Tag("control")
    void theClassicProtocol() throws Exception {
        readTheBacklog("classic");
    }

    private static void readTheBacklog(String protocol) throws Exception {
        Map<String, Object> config = new HashMap<>(client);
        config.putAll(Map.of("group.id", protocol, "group.protocol", protocol, "auto.offset.reset", "earliest"));
        // These two settings only provide more attempts.
        config.putAll(Map.of("auto.commit.interval.ms", 10, "max.poll.records", 1));
        long committed = 0;
        List<String> early = new ArrayList<>();
        try (Admin admin = Admin.create(client);
                var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(PARTITION.topic()));
            for (int poll = 0; poll < RECORDS; poll++) {
                long unprocessed = consumer.poll(Duration.ofMinutes(1)).iterator().next().offset();
                // The application is still working on the record. If it crashed now, the group would resume at the
                // commit.
                Thread.sleep(20);
                OffsetAndMetadata stored = admin.listConsumerGroupOffsets(protocol).partitionsToOffsetAndMetadata().get().get(PARTITION);
                committed = stored == null ? 0 : stored.offset();
                if (committed > unprocessed) {
                    early.add(committed + " > " + unprocessed);
                }
            }
        }
        if (committed == 0) {
            throw new IllegalStateException("the consumer has committed nothing");
        }
        assertEquals(0, early.size(), "the polls after which the committed offset was beyond the unprocessed record, such as " + early.stream().limit(3).toList());
    }

    @BeforeAll
    static void startABrokerWithABacklog(@TempDir Path directory) throws Exception {
        String broker;
        String controller;
        try (ServerSocket first = new ServerSocket(0);
                ServerSocket second = new ServerSocket(0)) {
            broker = "127.0.0.1:" + first.getLocalPort();
            controller = "127.0.0.1:" + second.getLocalPort();
        }
        String file = Files.writeString(directory.resolve("server.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://%1$s,CONTROLLER://%2$s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@%2$s
                log.dirs=%3$s
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                group.initial.rebalance.delay.ms=0
                """.formatted(broker, controller, directory.resolve("data"))).toString();
        StorageTool.execute(new String[] {"format", "-c", file, "-t", new Uuid(1, 1).toString()}, System.out);
        server = new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(file)), Time.SYSTEM);
        server.startup();

        client = Map.of("bootstrap.servers", broker);
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            for (int record = 0; record < RECORDS; record++) {
                producer.send(new ProducerRecord<>(PARTITION.topic(), "value")).get();
            }
        }
    }

    @AfterAll
    static void stopTheBroker() {
        server.shutdown();
    }
}
