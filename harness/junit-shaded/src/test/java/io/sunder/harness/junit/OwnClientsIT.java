package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.ClientCoverage.Reason;
import io.sunder.histories.verdict.ClientCoverage.Unchecked;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests the check of a test's own clients. */
@Tag("applications")
@ResourceLock("Kafka clients of this JVM")
class OwnClientsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** The broker compresses the batches of the topic, so that only their leader epochs identify them. */
    @Test
    @SunderTest(settings = """
            properties: {replica.lag.time.max.ms: 120000}
            workload: {producers: 1, consumers: 1, rate: 20}
            min-acknowledged: 1
            require: contract
            """)
    void onlyTheLostRecordOfACreatedTopicIsReported(Cluster cluster, Links links, Nemesis nemesis, Run run)
            throws InterruptedException, ExecutionException {
        run.awaitAcknowledged(1, LIMIT);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
                var plain = producer(cluster, Map.of("acks", "1", "client.id", "sunder-producer-0"));
                var safe = producer(cluster, Map.of("enable.idempotence", "false"));
                var transactional = producer(cluster, Map.of("transactional.id", "mine"))) {
            admin.createTopics(List.of(
                            new NewTopic("zipped", Map.of(0, List.of(1, 2)))
                                    .configs(Map.of("compression.type", "gzip")),
                            new NewTopic("trimmed", Map.of(0, List.of(2))),
                            new NewTopic("deleted", Map.of(0, List.of(2)))))
                    .all()
                    .get();
            transactional.initTransactions();
            transactional.beginTransaction();
            send(transactional, "trimmed");
            transactional.commitTransaction();
            transactional.beginTransaction();
            send(transactional, "trimmed");
            transactional.abortTransaction();
            transactional.beginTransaction();
            send(transactional, "trimmed");
            transactional.commitTransaction();
            admin.deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            send(safe, "deleted");
            admin.deleteTopics(List.of("deleted")).all().get();

            send(safe, "zipped");
            links.cut(new Broker(2).linkTo(new Broker(1))).awaitEffect();
            send(plain, "zipped");
            nemesis.kill(new Broker(1));
            send(safe, "zipped");
        }

        ClientCoverage coverage = run.history().verdict().clients().orElseThrow();
        assertThat(run.history()).isValid().has(AnomalyKind.LEGAL_LOSS);
        assertThatThrownBy(() -> assertThat(run.history()).hasNoLostWrites())
                .hasMessageContaining("client sunder-producer-0 wrote offset 1 of zipped-0 with acks=1; broker 1");
        assertEquals(1, coverage.lost());
        assertEquals(Map.of("trimmed", 1L, "zipped", 3L), coverage.checked());
        assertEquals(
                Map.of(
                        Reason.NOT_COMMITTED, Map.of("trimmed", 1L),
                        Reason.DELETED, Map.of("trimmed", 1L, "deleted", 1L)),
                coverage.unchecked().stream().collect(Collectors.toMap(Unchecked::reason, Unchecked::records)));
    }

    @Test
    @SunderTest(target = "target-broker", brokers = 1, clientTopics = "metrics")
    void writesThatCannotBeCheckedFailTheTest(Cluster cluster, Run run)
            throws InterruptedException, ExecutionException {
        try (var careless = producer(cluster, Map.of("acks", "0"))) {
            send(careless, "metrics");
        }

        assertThatThrownBy(() -> assertThat(run.history()).isValid()).isInstanceOf(AssertionError.class);
        assertEquals(
                Map.of(Reason.ACKS_0, Map.of("metrics", 1L)),
                run.history().verdict().clients().orElseThrow().unchecked().stream()
                        .collect(Collectors.toMap(Unchecked::reason, Unchecked::records)));
        assertThat(run.history()).isUnknown();
    }

    private static KafkaProducer<String, String> producer(Cluster cluster, Map<String, String> settings)
            throws InterruptedException {
        Map<String, Object> properties = new HashMap<>(settings);
        properties.put("bootstrap.servers", cluster.bootstrapServers());
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    private static void send(KafkaProducer<String, String> producer, String topic)
            throws InterruptedException, ExecutionException {
        producer.send(new ProducerRecord<>(topic, 0, "key", "value")).get();
    }
}
