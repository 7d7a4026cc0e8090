package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.client.RecordedClients.KafkaClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.junit.jupiter.api.Test;

class ClientDefaultsTest {
    /** Kafka's share consumer rejects properties that the broker controls. */
    @Test
    void aShareConsumerOpensDespiteOverridesForOtherConsumers() {
        Map<String, Object> properties =
                ClientDefaults.shareConsumer("127.0.0.1:1", "sharer", Map.of("isolation.level", "read_committed"));
        try (ShareConsumer<byte[], byte[]> consumer = KafkaClients.network().shareConsumer(properties)) {
            assertTrue(consumer.subscription().isEmpty());
        }
    }

    private static final String NOBODY = "127.0.0.1:1";

    @Test
    void anyPropertyCanBeOverridden() {
        Map<String, Object> producer = ClientDefaults.producer(
                NOBODY,
                "p",
                Map.of("delivery.timeout.ms", "9000", "acks", "1", "compression.type", "lz4"),
                Optional.empty());
        assertEquals("9000", producer.get("delivery.timeout.ms"));
        assertEquals("1", producer.get("acks"));
        assertEquals("lz4", producer.get("compression.type"));
        assertEquals("p", producer.get("client.id"));
        Map<String, Object> consumer = ClientDefaults.consumer(
                NOBODY, "c", Map.of("auto.offset.reset", "earliest", "client.rack", "b"), Optional.of("a"));
        assertEquals("earliest", consumer.get("auto.offset.reset"));
        assertEquals("b", consumer.get("client.rack"));
    }

    @Test
    void everyDefaultIsAPropertyThatTheClientKnows() {
        assertTrue(ProducerConfig.configNames()
                .containsAll(ClientDefaults.producer(NOBODY, "p", Map.of(), Optional.empty())
                        .keySet()));
        assertTrue(ConsumerConfig.configNames()
                .containsAll(ClientDefaults.consumer(NOBODY, "c", Map.of(), Optional.empty())
                        .keySet()));
    }

    @Test
    void realClientsAcceptTheDefaultsWithoutACluster() {
        KafkaClients clients = KafkaClients.network();
        assertDoesNotThrow(() -> clients.producer(ClientDefaults.producer(NOBODY, "p", Map.of(), Optional.empty()))
                .close(Duration.ZERO));
        assertDoesNotThrow(() -> clients.consumer(ClientDefaults.consumer(NOBODY, "c", Map.of(), Optional.empty()))
                .close(Duration.ZERO));
    }

    @Test
    void theFinalReaderTakesNoSettingThatCouldHideRecords() {
        Map<String, String> kept = Map.of(
                "security.protocol", "SASL_SSL",
                "sasl.jaas.config", "login",
                "ssl.truststore.location", "/trust",
                "max.partition.fetch.bytes", "400",
                "login.plugin.region", "north",
                "isolation.level", "read_uncommitted");
        Map<String, String> written = new HashMap<>(kept);
        written.putAll(Map.of(
                "auto.offset.reset", "latest",
                "client.rack", "b",
                "interceptor.classes", "a.Filter",
                "max.poll.records", "1"));

        assertEquals(
                ClientDefaults.consumer(NOBODY, "f", kept, Optional.empty()),
                ClientDefaults.finalReader(NOBODY, "f", written));
    }

    @Test
    void aDefaultMaximumDoesNotShortenAWrittenBackoff() {
        Map<String, String> written = Map.of("retry.backoff.ms", "900", "reconnect.backoff.ms", "10");

        Map<String, Object> producer = ClientDefaults.producer(NOBODY, "p", written, Optional.empty());

        assertEquals("900", producer.get("retry.backoff.max.ms"));
        assertEquals(500, producer.get("reconnect.backoff.max.ms"));
    }

    @Test
    void kafkasDefaultDeliveryTimeoutFitsOneRequest() {
        String delivery = "delivery.timeout.ms";
        Map<String, String> slow = Map.of("request.timeout.ms", "180000");
        Map<String, String> written = Map.of("request.timeout.ms", "180000", delivery, "9000");

        assertEquals(
                "180005", ClientDefaults.withKafkaProducerDefaults(slow, false).get(delivery));
        assertEquals(
                "120000",
                ClientDefaults.withKafkaProducerDefaults(Map.of(), true).get(delivery));
        assertEquals(
                "9000", ClientDefaults.withKafkaProducerDefaults(written, false).get(delivery));
    }
}
