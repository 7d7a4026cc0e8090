package io.sunder.workloads.application;

import io.sunder.workloads.client.InputStamp;
import io.sunder.workloads.client.WorkloadRecords;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A committed record of a topic, whose parts can be read as text. */
public record StoredRecord(ConsumerRecord<byte[], byte[]> message) {
    public TopicPartition partition() {
        return new TopicPartition(message.topic(), message.partition());
    }

    public Optional<String> key() {
        return text(message.key());
    }

    /** Returns the value; empty for a tombstone. */
    public Optional<String> value() {
        return text(message.value());
    }

    /** Returns the headers that have a value, in their order. */
    public Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        message.headers().forEach(header -> text(header.value()).ifPresent(text -> headers.put(header.key(), text)));
        return headers;
    }

    /** Returns the number of an input record, or empty if Sunder did not write this record. */
    public Optional<Long> number() {
        return Optional.of(headers().getOrDefault(WorkloadRecords.NUMBER_HEADER, ""))
                .filter(text -> InputStamp.isOn(message) && text.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }

    /**
     * Returns text as it is. Other data of four or eight bytes is a number, as Kafka's serializers write it, and the
     * rest is hexadecimal.
     */
    private static Optional<String> text(byte @Nullable [] bytes) {
        if (bytes == null) {
            return Optional.empty();
        }
        return printable(bytes)
                .or(() -> Optional.of(
                        switch (bytes.length) {
                            case Integer.BYTES ->
                                Integer.toString(ByteBuffer.wrap(bytes).getInt());
                            case Long.BYTES ->
                                Long.toString(ByteBuffer.wrap(bytes).getLong());
                            default -> "0x" + HexFormat.of().formatHex(bytes);
                        }));
    }

    private static Optional<String> printable(byte[] bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(bytes))
                            .toString())
                    .filter(text -> text.chars().noneMatch(c -> c < ' ' && "\t\r\n".indexOf(c) < 0));
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
