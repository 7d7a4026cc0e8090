package io.sunder.broker.server;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;

/** Creates Kafka clients with string keys and values. */
record Clients(String bootstrap) {
    Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    private Map<String, Object> with(Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(Map.of(
                "bootstrap.servers",
                bootstrap,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "metadata.max.age.ms",
                500,
                "fetch.max.wait.ms",
                50));
        all.putAll(more);
        return all;
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        return new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(Map<String, Object> more) {
        return new KafkaConsumer<>(with(more), new StringDeserializer(), new StringDeserializer());
    }

    /** Sends {@code key=value} records to partition 0 and waits for all acknowledgements. */
    static void send(KafkaProducer<String, String> producer, String topic, String... records) throws Exception {
        List<Future<RecordMetadata>> sent = Arrays.stream(records)
                .map(text -> text.split("=", 2))
                .map(pair -> producer.send(new ProducerRecord<>(topic, 0, pair[0], pair[1])))
                .toList();
        for (Future<RecordMetadata> one : sent) {
            one.get();
        }
    }

    /** Reads all committed records of partition 0 as {@code key=value}. */
    List<String> read(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> found = new ArrayList<>();
        try (var consumer = consumer(Map.of())) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            soon().until(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> found.add(record.key() + "=" + record.value()));
                return consumer.position(partition) >= end;
            });
        }
        return found;
    }

    static ConditionFactory soon() {
        return await().pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(60));
    }
}
