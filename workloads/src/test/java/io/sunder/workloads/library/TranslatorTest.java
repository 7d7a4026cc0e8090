package io.sunder.workloads.library;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

/** Loads a second copy of Sunder's kafka-clients, and calls it. */
@SuppressWarnings("unchecked") // the views are raw
class TranslatorTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 1);
    private static final Map<TopicPartition, OffsetAndMetadata> DIVERGENT =
            Map.of(PARTITION, new OffsetAndMetadata(3, Optional.of(2), ""));
    private static final ClassLoader LIBRARY = LibraryClients.loader(Stream.<Class<?>>of(Consumer.class, Scripted.class)
            .map(type -> Path.of(URI.create(
                    type.getProtectionDomain().getCodeSource().getLocation().toString())))
            .toList());

    private final Translator translator = new Translator(LIBRARY);

    /** Returns one record, and then fails in two ways. */
    public static final class Scripted extends MockConsumer<byte[], byte[]> {
        public Scripted() {
            super("earliest");
            TopicPartition partition = new TopicPartition("orders", 1);
            assign(List.of(partition));
            seek(partition, 7);
            RecordHeaders headers = new RecordHeaders();
            headers.add("h", new byte[] {5});
            addRecord(new ConsumerRecord<>(
                    "orders",
                    1,
                    7,
                    9,
                    TimestampType.CREATE_TIME,
                    1,
                    -1,
                    new byte[] {4},
                    null,
                    headers,
                    Optional.of(2)));
            schedulePollTask(() -> {});
            schedulePollTask(() -> setPollException(new LogTruncationException(
                    Map.of(partition, 8L), Map.of(partition, new OffsetAndMetadata(3, Optional.of(2), "")))));
            schedulePollTask(() -> setPollException(new KafkaException("outer", new TimeoutException("inner"))));
        }
    }

    @Test
    void recordsAndErrorsKeepTheirContent() {
        Object source = translator.open(Scripted.class);
        Consumer<byte[], byte[]> consumer = translator.view(Consumer.class, source);
        assertNotEquals(Scripted.class, source.getClass());

        ConsumerRecord<byte[], byte[]> read =
                consumer.poll(Duration.ZERO).records(PARTITION).get(0);
        assertEquals(List.of(7L, 9L, Optional.of(2)), List.of(read.offset(), read.timestamp(), read.leaderEpoch()));
        assertArrayEquals(new byte[] {5}, read.headers().lastHeader("h").value());

        assertEquals(
                DIVERGENT,
                assertThrows(LogTruncationException.class, () -> consumer.poll(Duration.ZERO))
                        .divergentOffsets());
        assertInstanceOf(
                TimeoutException.class,
                assertThrows(KafkaException.class, () -> consumer.poll(Duration.ZERO))
                        .getCause());
        consumer.wakeup();
        assertThrows(WakeupException.class, () -> consumer.poll(Duration.ZERO));

        consumer.commitSync(DIVERGENT, Duration.ZERO);
        assertEquals(DIVERGENT, consumer.committed(DIVERGENT.keySet(), Duration.ZERO));
    }

    @Test
    void theCallbackAndTheFutureOfASendGetItsError() {
        String serializer = ByteArraySerializer.class.getName();
        Map<String, Object> properties = Map.of(
                "bootstrap.servers",
                "127.0.0.1:1",
                "max.block.ms",
                1,
                "key.serializer",
                serializer,
                "value.serializer",
                serializer);
        Producer<byte[], byte[]> producer =
                translator.view(Producer.class, translator.open(KafkaProducer.class, properties));
        List<Exception> errors = new ArrayList<>();

        Future<RecordMetadata> result =
                producer.send(new ProducerRecord<>("orders", new byte[1]), (metadata, error) -> errors.add(error));
        producer.close(Duration.ZERO);

        assertInstanceOf(TimeoutException.class, errors.get(0));
        assertInstanceOf(
                TimeoutException.class,
                assertThrows(ExecutionException.class, result::get).getCause());
        assertThrows(ConfigException.class, () -> translator.open(KafkaProducer.class, Map.of()));
    }
}
