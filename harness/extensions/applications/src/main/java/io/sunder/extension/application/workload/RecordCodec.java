package io.sunder.extension.application.workload;

import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.workload.InputRecords.Numbered;
import io.sunder.workloads.application.StoredRecord;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts between text and the bytes in topics. A user's command can take part: it reads one JSON object for each
 * record, with {@code topic}, {@code key}, {@code value} and {@code headers}, and prints one with the {@code key} or
 * the {@code value} that it has converted. Bytes are in Base64.
 */
public final class RecordCodec {
    private RecordCodec() {}

    /** Returns the line that the command of {@code encode} gets. */
    public static String toEncode(Numbered record) {
        return record.content()
                .addTo(withTopic(record.input().topic().orElseThrow().name()))
                .toString();
    }

    /**
     * Returns the record to write, in the partition that Kafka's default partitioner chooses. Records without a key go
     * to each partition in turn. It has neither a timestamp nor a stamp.
     *
     * @param printed what the command of {@code encode} has printed for it, if there is one
     * @throws IllegalArgumentException with a message for the user, if the text or that line is malformed
     */
    public static ProducerRecord<byte[], byte[]> encode(Numbered record, Optional<String> printed, int partitions) {
        Input.Topic topic = record.input().topic().orElseThrow();
        JsonNode given = printed.map(line -> parse("encode", line)).orElseGet(JsonText.MAPPER::createObjectNode);
        Optional<byte[]> key = bytes(given, "key", record.content().key(), topic.keyType());
        long hash =
                key.map(bytes -> (long) Utils.toPositive(Utils.murmur2(bytes))).orElse(record.sequence() - 1);
        ProducerRecord<byte[], byte[]> message = new ProducerRecord<>(
                topic.name(),
                (int) (hash % partitions),
                key.orElse(null),
                bytes(given, "value", record.content().value(), topic.valueType())
                        .orElse(null));
        record.content().headers().forEach((name, text) -> message.headers().add(name, Utils.utf8(text)));
        return message;
    }

    private static Optional<byte[]> bytes(JsonNode encoded, String part, Optional<String> text, Input.DataType type) {
        try {
            return encoded.has(part)
                    ? TextRecord.field(encoded.get(part)).map(Base64.getDecoder()::decode)
                    : text.map(type::serialize);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "the input's " + part + " '" + text.orElse("") + "' is not a number of its '" + part + "-type'", e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the command of 'encode' printed a " + part + " that is not in Base64: " + encoded.get(part), e);
        }
    }

    /** Returns the line that the command of {@code decode} gets. */
    public static String toDecode(StoredRecord record) {
        Function<byte[], String> base64 = Base64.getEncoder()::encodeToString;
        return new TextRecord(
                        Optional.ofNullable(record.message().key()).map(base64),
                        Optional.ofNullable(record.message().value()).map(base64),
                        record.headers())
                .addTo(withTopic(record.message().topic()))
                .toString();
    }

    /** Returns a record with the parts that the command of {@code decode} has printed. Throws like {@link #encode}. */
    public static TextRecord decode(StoredRecord record, String printed) {
        JsonNode given = parse("decode", printed);
        TextRecord plain = TextRecord.of(record);
        return new TextRecord(
                given.has("key") ? TextRecord.field(given.get("key")) : plain.key(),
                given.has("value") ? TextRecord.field(given.get("value")) : plain.value(),
                plain.headers());
    }

    private static ObjectNode withTopic(String topic) {
        return JsonText.MAPPER.createObjectNode().put("topic", topic);
    }

    private static JsonNode parse(String setting, String line) {
        return JsonText.parse(line)
                .filter(json -> json.has("key") || json.has("value"))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the command of '" + setting + "' must print a JSON object with a key or a value, but printed: "
                                + ApplicationResult.shortForm(line)));
    }
}
