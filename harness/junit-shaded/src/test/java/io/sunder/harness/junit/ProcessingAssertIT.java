package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests for which groups {@link ProcessingAssert#reachesExactlyOnce} waits. */
@Tag("applications")
@ResourceLock("Kafka clients of this JVM")
class ProcessingAssertIT {
    private static final Duration WAIT = Duration.ofSeconds(3);

    @Test
    @SunderTest(
            brokers = 1,
            clientTopics = {"in", "middle", "out"})
    void aLaterStageMustHaveCommittedToo(Cluster cluster, Run run) {
        Map<String, Object> address = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (var producer = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer())) {
            var _ = producer.send(new ProducerRecord<>("in", "order"));
            relay(cluster, producer, "first", "in", "middle", true);
            relay(cluster, producer, "second", "middle", "out", false);

            assertThatThrownBy(() ->
                            assertThat(run).everyRecordOf("in").within(WAIT).reachesExactlyOnce("out"))
                    .hasMessageContaining("the group second has committed nothing");
            assertThat(run).everyRecordOf("in").consumedBy("first").reachesExactlyOnce("middle");

            relay(cluster, producer, "second", "middle", "out", true);
            assertThatThrownBy(() -> assertThat(run).everyRecordOf("in").reachesExactlyOnce("out"))
                    .hasMessageContaining("1 of 2 records of out repeat an earlier result");
        }
    }

    @Test
    @SunderTest(
            brokers = 1,
            clientTopics = {"in", "out"})
    void inputsBehindAnOpenTransactionNeedResultsToo(Cluster cluster, Run run) {
        Map<String, Object> address = Map.of("bootstrap.servers", cluster.bootstrapServers());
        Map<String, Object> transactional =
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "transactional.id", "upstream");
        try (var plain = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer());
                var upstream = new KafkaProducer<>(transactional, new StringSerializer(), new StringSerializer())) {
            send(plain, "in", "first");
            send(plain, "out", "first");
            upstream.initTransactions();
            upstream.beginTransaction();
            send(upstream, "in", "unfinished");
            send(plain, "in", "hidden");
            assertThatThrownBy(() ->
                            assertThat(run).everyRecordOf("in").within(WAIT).reaches("out"))
                    .hasMessageContaining("offsets 1-2 of in-0 cannot be read");

            upstream.abortTransaction();
            send(plain, "out", "hidden");
            assertThat(run).everyRecordOf("in").reaches("out");
        }
    }

    private static void send(KafkaProducer<String, String> producer, String topic, String value) {
        var _ = producer.send(new ProducerRecord<>(topic, 0, null, value));
        producer.flush();
    }

    /** Starts a member of a group, which passes on one batch and ends. */
    private static void relay(
            Cluster cluster,
            KafkaProducer<String, String> producer,
            String group,
            String from,
            String to,
            boolean commits) {
        Map<String, Object> properties = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "group.id",
                group,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false);
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(from));
            var batch = await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .until(() -> consumer.poll(Duration.ofMillis(100)), records -> !records.isEmpty());
            for (var record : batch) {
                var _ = producer.send(new ProducerRecord<>(to, record.value()));
            }
            producer.flush();
            if (commits) {
                consumer.commitSync();
            }
        }
    }
}
