package io.sunder.extension.application;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** An application that copies each value of the topic {@code in} to the field {@code n} of a record in {@code out}. */
public final class CopyApplication {
    private CopyApplication() {}

    /** Omits the values that end with the argument. */
    public static void main(String[] arguments) {
        Map<String, Object> properties = new HashMap<>(Map.of(
                "bootstrap.servers",
                System.getenv("SUNDER_BOOTSTRAP"),
                "group.id",
                "copy",
                "enable.auto.commit",
                "false"));
        for (String name : List.of(
                "security.protocol",
                "sasl.mechanism",
                "sasl.jaas.config",
                "ssl.truststore.type",
                "ssl.truststore.certificates")) {
            Optional.ofNullable(System.getenv(
                            "SUNDER_" + name.toUpperCase(Locale.ROOT).replace('.', '_')))
                    .ifPresent(value -> properties.put(name, value));
        }
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
                var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            consumer.subscribe(List.of("in"));
            while (true) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    if (!record.value().endsWith(arguments[0])) {
                        var _ = producer.send(new ProducerRecord<>("out", "{\"n\": " + record.value() + "}"));
                    }
                }
                producer.flush();
                consumer.commitSync();
            }
        }
    }
}
