package io.sunder.extension.application.workload;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The definition of one stream of input: what its records contain, and how they reach the application.
 *
 * @param id where a record of a file has an id of its own, if not in the same place as a result; for input that is
 *     sent, where the response has the id that the application assigned
 * @param repeatedPercent the share of the records that repeat an earlier one, as after a retry of their sender
 */
public record Input(Source source, Destination destination, Optional<IdLocation> id, int repeatedPercent) {
    /** The content of the records. */
    public sealed interface Source {}

    /**
     * Any number of records that differ only in their placeholders; see {@link InputRecords}.
     *
     * @param key the key, or an empty string for records without one
     * @param keys the number of distinct values of the placeholder {@code {key}}
     */
    public record Template(String key, String value, Map<String, String> headers, int keys) implements Source {
        public static final Template DEFAULT = new Template("user-{key}", "{id}", Map.of(), 20);

        public Template {
            headers = Map.copyOf(headers);
        }
    }

    /** One record for each line of a file that is not blank. */
    public record File(String path, Format format) implements Source {}

    /** What a line of text stands for. */
    public enum Format {
        /** The value of a record without a key. */
        VALUES,
        /** A JSON object with {@code key}, {@code value} and {@code headers}. */
        RECORDS
    }

    /** How a record reaches the application. */
    public sealed interface Destination {}

    /**
     * Sunder writes the records to a topic.
     *
     * @param encode a shell command that converts the records to bytes; see {@link RecordCodec}
     * @param abortedPercent the share of the records that are written in a transaction, which is then aborted
     */
    public record Topic(String name, DataType keyType, DataType valueType, Optional<String> encode, int abortedPercent)
            implements Destination {}

    /** A shell command gets the value of each record as its standard input. */
    public record Command(String command) implements Destination {}

    /** The value of each record is the body of an HTTP request, which also has its headers. */
    public record Request(String method, String url) implements Destination {}

    /** The form of a key or a value in a topic, as Kafka's serializers write it. */
    public enum DataType {
        TEXT,
        INT,
        LONG;

        /** Throws {@link NumberFormatException} if a number is required, and the text is none. */
        byte[] serialize(String text) {
            return switch (this) {
                case TEXT -> text.getBytes(StandardCharsets.UTF_8);
                case INT ->
                    ByteBuffer.allocate(Integer.BYTES)
                            .putInt(Integer.parseInt(text.strip()))
                            .array();
                case LONG ->
                    ByteBuffer.allocate(Long.BYTES)
                            .putLong(Long.parseLong(text.strip()))
                            .array();
            };
        }
    }

    /** Returns an input that is written to a topic as text. */
    public static Input of(String topic, Source source) {
        return new Input(
                source, new Topic(topic, DataType.TEXT, DataType.TEXT, Optional.empty(), 0), Optional.empty(), 0);
    }

    /** Returns the topic, unless the input is sent. */
    public Optional<Topic> topic() {
        return destination instanceof Topic topic ? Optional.of(topic) : Optional.empty();
    }

    Input replacing(BiFunction<String, String, String> command, UnaryOperator<Map<String, String>> headers) {
        if (destination instanceof Topic topic) {
            Optional<String> encode = topic.encode.map(text -> command.apply("encode of " + topic.name, text));
            return new Input(
                    source,
                    new Topic(topic.name, topic.keyType, topic.valueType, encode, topic.abortedPercent),
                    id,
                    repeatedPercent);
        }
        return new Input(
                source instanceof Template given
                        ? new Template(given.key, given.value, headers.apply(given.headers), given.keys)
                        : source,
                destination instanceof Request request
                        ? new Request(request.method, command.apply("send", request.url))
                        : new Command(command.apply("send", ((Command) destination).command)),
                id,
                repeatedPercent);
    }
}
