package example;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** Writes an invoice for each order. An argument of the form NAME=VALUE overrides a setting of Kafka Streams. */
public final class Billing {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int SHIPPING = 5;

    public static void main(String[] args) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .mapValues(Billing::invoice)
                .to("invoices", Produced.with(Serdes.String(), Serdes.String()));

        KafkaStreams streams = new KafkaStreams(builder.build(), settings(args));
        streams.setUncaughtExceptionHandler(error -> StreamThreadExceptionResponse.REPLACE_THREAD);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> streams.close(Duration.ofSeconds(10))));
        streams.start();
    }

    private static String invoice(String text) {
        try {
            JsonNode order = JSON.readTree(text);
            return JSON.createObjectNode()
                    .put("order", order.required("id").asLong())
                    .put("total", order.required("amount").asInt() + SHIPPING)
                    .toString();
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Properties settings(String[] args) {
        Properties settings = new Properties();
        settings.put("application.id", "billing");
        settings.put("bootstrap.servers", System.getenv().getOrDefault("KAFKA_BOOTSTRAP_SERVERS", "localhost:9092"));
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("commit.interval.ms", "500");
        // With the default of 45 s, the partitions of a crashed instance would wait that long.
        settings.put("session.timeout.ms", "6000");
        settings.put("heartbeat.interval.ms", "1000");
        for (String arg : args) {
            String[] setting = arg.split("=", 2);
            settings.put(setting[0], setting[1]);
        }
        return settings;
    }
}
