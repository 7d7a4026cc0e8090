package io.sunder.broker.server;

import static io.sunder.broker.server.Clients.send;
import static io.sunder.broker.server.Clients.soon;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests transactions, the consumer group protocol, record deletion and compaction on three brokers, one of which is
 * killed.
 */
@Timeout(120)
@Tag("integration")
class TransactionsIT {
    private static final TopicPartition OUT = new TopicPartition("out", 0);

    @TempDir
    Path directory;

    private TestCluster cluster;
    private Clients clients;
    private Admin admin;

    private void start(String defect, Map<String, String> topicSettings) throws Exception {
        cluster = new TestCluster(
                directory,
                3,
                Map.of(
                        "offsets.topic.num.partitions",
                        "1",
                        "transaction.state.log.num.partitions",
                        "1",
                        "group.consumer.heartbeat.interval.ms",
                        "100",
                        "log.cleaner.backoff.ms",
                        "100",
                        "sunder.defect",
                        defect));
        clients = new Clients(cluster.bootstrap());
        admin = clients.admin();
        admin.createTopics(List.of(
                        new NewTopic("out", Map.of(0, List.of(2, 1, 3), 1, List.of(1, 2, 3))).configs(topicSettings)))
                .all()
                .get();
        TestCluster.awaitTopics(admin, Set.of(1, 2, 3), Set.of("out"));
    }

    @AfterEach
    void end() {
        admin.close(Duration.ZERO);
        cluster.close();
    }

    /** With the defect, clients use transaction version 1, as all older clients do. */
    @ParameterizedTest
    @ValueSource(strings = {"", "KAFKA-17754"})
    @SuppressWarnings("removal") // creates group metadata without a consumer
    void anOpenTransactionSurvivesACoordinatorFailoverAndCommitsAtomically(String defect) throws Exception {
        start(defect, Map.of());
        try (var producer = clients.producer(Map.of("transactional.id", "pay"))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "out", "a=aborted");
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, "out", "b=1", "c=1");
            producer.sendOffsetsToTransaction(Map.of(OUT, new OffsetAndMetadata(17)), new ConsumerGroupMetadata("g"));
            assertEquals(List.of(), clients.read("out"));
            assertEquals(
                    Map.of(),
                    admin.listConsumerGroupOffsets("g")
                            .partitionsToOffsetAndMetadata()
                            .get());
            var writer = admin.describeProducers(List.of(OUT))
                    .partitionResult(OUT)
                    .get()
                    .activeProducers()
                    .get(0);
            assertEquals(OptionalLong.of(2), writer.currentTransactionStartOffset());
            assertEquals(defect.isEmpty() ? 1 : 0, writer.producerEpoch());
            assertEquals(
                    List.of(new TransactionListing("pay", writer.producerId(), TransactionState.ONGOING)),
                    List.copyOf(admin.listTransactions().all().get()));
            var open = admin.describeTransactions(List.of("pay"))
                    .description("pay")
                    .get();
            assertTrue(open.topicPartitions().contains(OUT));

            cluster.kill(open.coordinatorId());
            producer.commitTransaction();
        }
        try (var reader = clients.consumer(Map.of("group.id", "g"))) {
            assertEquals(17, reader.committed(Set.of(OUT)).get(OUT).offset());
        }
        soon().untilAsserted(() -> assertEquals(List.of("b=1", "c=1"), clients.read("out")));
    }

    @Test
    void consumerProtocolMembersSharePartitionsAcrossACoordinatorFailover() throws Exception {
        start("", Map.of());
        Map<String, Object> member = Map.of("group.id", "g", "group.protocol", "consumer", "enable.auto.commit", false);
        try (var stayer = clients.consumer(member)) {
            stayer.subscribe(List.of("out"));
            try (var leaver = clients.consumer(member)) {
                leaver.subscribe(new SubscriptionPattern("o.t"));
                soon().until(() -> List.of(share(stayer), share(leaver)).equals(List.of(1, 1)));
                var group =
                        admin.describeConsumerGroups(List.of("g")).all().get().get("g");
                assertEquals(GroupType.CONSUMER, group.type());
                assertEquals(2, group.members().size());
                cluster.kill(group.coordinator().id());
                leaver.commitSync(Map.of(leaver.assignment().iterator().next(), new OffsetAndMetadata(0, "left")));
            }
            soon().until(() -> share(stayer) == 2);
            assertTrue(stayer.committed(stayer.assignment()).containsValue(new OffsetAndMetadata(0, "left")));
        }
    }

    private static int share(KafkaConsumer<String, String> member) {
        member.poll(Duration.ofMillis(20));
        return member.assignment().size();
    }

    @Test
    void aFollowerCopiesALogThatBeginsWithinABatch() throws Exception {
        start("", Map.of());
        cluster.stop(3);
        try (var producer = clients.producer(Map.of("linger.ms", 300))) {
            send(producer, "out", "a=1");
            send(producer, "out", "b=1", "c=1", "d=1");
        }
        assertInstanceOf(
                OffsetOutOfRangeException.class,
                assertThrows(
                                ExecutionException.class,
                                () -> admin.deleteRecords(Map.of(OUT, RecordsToDelete.beforeOffset(5)))
                                        .all()
                                        .get())
                        .getCause());
        assertEquals(
                2,
                admin.deleteRecords(Map.of(OUT, RecordsToDelete.beforeOffset(2)))
                        .lowWatermarks()
                        .get(OUT)
                        .get()
                        .lowWatermark());
        assertEquals(List.of("c=1", "d=1"), clients.read("out"));
        leaveItToTheThird();
        assertEquals(List.of("c=1", "d=1"), clients.read("out"));
    }

    @Test
    void aFollowerCopiesALogThatWasCompactedWhileItWasAway() throws Exception {
        start("", Map.of("cleanup.policy", "compact", "segment.bytes", "100", "min.cleanable.dirty.ratio", "0"));
        cluster.stop(3);
        try (var producer = clients.producer(Map.of())) {
            for (String record : List.of("a=1", "b=1", "a=2", "a=3", "c=1")) {
                send(producer, "out", record);
            }
        }
        soon().untilAsserted(() -> assertEquals(List.of("b=1", "a=3", "c=1"), clients.read("out")));
        leaveItToTheThird();
        assertEquals(List.of("b=1", "a=3", "c=1"), clients.read("out"));
    }

    private void leaveItToTheThird() throws Exception {
        cluster.start(3);
        soon().until(() -> admin.describeTopics(List.of("out"))
                        .allTopicNames()
                        .get()
                        .get("out")
                        .partitions()
                        .get(0)
                        .isr()
                        .size()
                == 3);
        cluster.stop(1);
        cluster.stop(2);
    }
}
