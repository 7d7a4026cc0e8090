package example;

import java.time.Duration;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.state.Stores;

/**
 * Adds up the order numbers of each user in RocksDB. After a repartitioning, it counts the orders by their last digit
 * in memory, and copies them. The arguments are those of {@link Billing}.
 */
public final class Totals {
    public static void main(String[] args) {
        StreamsBuilder builder = new StreamsBuilder();
        Produced<String, String> text = Produced.with(Serdes.String(), Serdes.String());
        KStream<String, String> orders = builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()));
        orders.groupByKey()
                .reduce((sum, order) -> Long.toString(Long.parseLong(sum) + Long.parseLong(order)))
                .toStream()
                .to("sums", text);
        KStream<String, String> byDigit = orders.selectKey((user, order) -> order.substring(order.length() - 1))
                .repartition(Repartitioned.with(Serdes.String(), Serdes.String()));
        byDigit.to("copies", text);
        byDigit.groupByKey()
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream()
                .mapValues(count -> count.toString())
                .to("counts", text);

        KafkaStreams streams = new KafkaStreams(builder.build(), Billing.settings(args));
        streams.setUncaughtExceptionHandler(error -> StreamThreadExceptionResponse.REPLACE_THREAD);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> streams.close(Duration.ofSeconds(10))));
        streams.start();
    }
}
