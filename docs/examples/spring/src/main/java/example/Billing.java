package example;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;

/** A service that writes an invoice for each order. Its properties are {@code bootstrap.servers} and {@code acks}. */
@Configuration
@EnableKafka
public class Billing {
    /** Consumes the orders. */
    public static class Listener {
        private final KafkaTemplate<String, String> kafka;
        private final Set<String> invoiced = ConcurrentHashMap.newKeySet();

        Listener(KafkaTemplate<String, String> kafka) {
            this.kafka = kafka;
        }

        /** Returns once the invoice is acknowledged, so that the order's offset is not committed before that. */
        @KafkaListener(topics = "orders", groupId = "billing")
        public void bill(String order) {
            kafka.send("invoices", order, "invoice for " + order).join();
            invoiced.add(order);
        }

        /** Returns whether Kafka has acknowledged the invoice for an order. */
        public boolean hasInvoiced(String order) {
            return invoiced.contains(order);
        }
    }

    @Bean
    Listener listener(KafkaTemplate<String, String> kafka) {
        return new Listener(kafka);
    }

    @Bean
    DefaultKafkaProducerFactory<String, String> producers(
            @Value("${bootstrap.servers}") String servers, @Value("${acks}") String acks) {
        return new DefaultKafkaProducerFactory<>(
                Map.of("bootstrap.servers", servers, "client.id", "billing", "acks", acks, "request.timeout.ms", 3000),
                new StringSerializer(),
                new StringSerializer());
    }

    @Bean
    KafkaTemplate<String, String> kafka(DefaultKafkaProducerFactory<String, String> producers) {
        return new KafkaTemplate<>(producers);
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
            @Value("${bootstrap.servers}") String servers) {
        var containers = new ConcurrentKafkaListenerContainerFactory<String, String>();
        containers.setConsumerFactory(new DefaultKafkaConsumerFactory<>(
                Map.of("bootstrap.servers", servers, "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer()));
        // Orders are processed also while the group's coordinator cannot replicate a commit.
        containers.getContainerProperties().setSyncCommits(false);
        return containers;
    }
}
