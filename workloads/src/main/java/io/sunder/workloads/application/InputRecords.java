package io.sunder.workloads.application;

import io.sunder.histories.history.IoReason;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.WorkloadRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/**
 * The input of an application. Records are numbered from 1, and the topics take turns. A record depends only on the seed
 * and its number. These placeholders are replaced in its key, value and headers:
 *
 * <ul>
 * <li>{@code {id}}: the number, which is unique among all topics
 * <li>{@code {sequence}}: the position in its topic, from 1
 * <li>{@code {key}}: a random number from 1 to {@code keys}; equal for equal sequences, so that joins find partners
 * <li>{@code {random}}: a random number from 0 to 999
 * </ul>
 */
public final class InputRecords {
    private static final int RANDOM_BOUND = 1_000;

    private final List<Input> inputs;
    private final Map<String, List<TextRecord>> files = new HashMap<>();
    private final Map<String, Long> numberByOwnId = new HashMap<>();
    private final ToIntFunction<String> partitions;
    private final long salt;

    /** An input record, and the partition that it is sent to. */
    public record Numbered(long number, TopicPartition partition, TextRecord content) {
        /** Returns the record to send. An additional header identifies it in Sunder's own reads. */
        public ProducerRecord<byte[], byte[]> message() {
            ProducerRecord<byte[], byte[]> message = content.toMessage(partition);
            message.headers().add(WorkloadRecords.NUMBER_HEADER, Utils.utf8(Long.toString(number)));
            return message;
        }
    }

    /**
     * Reads the input files, if there are any.
     *
     * @param partitions returns the number of partitions of a topic
     * @throws IllegalArgumentException with a message for the user, if a file is unreadable or malformed
     */
    public InputRecords(Application application, ToIntFunction<String> partitions, long seed) {
        this.inputs = application.inputs();
        this.partitions = partitions;
        this.salt = (long) Clock.hash(seed, Integer.MAX_VALUE) << Integer.SIZE;
        for (int index = 0; index < inputs.size(); index++) {
            if (inputs.get(index) instanceof Input.File file) {
                Path path = application.program().directory().resolve(file.path());
                files.put(file.topic(), read(path, file.format()));
                if (application.expected() instanceof Application.Expected.OnePerInput) {
                    indexOwnIds(index, path, file.id().orElse(application.id()));
                }
            }
        }
    }

    private static List<TextRecord> read(Path file, Input.Format format) {
        List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("the input file " + file + " cannot be read: " + IoReason.of(e), e);
        }
        List<TextRecord> records = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String place = file + ":" + (i + 1);
            if (!lines.get(i).isBlank()) {
                records.add(TextRecord.parse(lines.get(i), format)
                        .orElseThrow(() -> new IllegalArgumentException(place + ": a JSON object with key, value or"
                                + " headers was expected; for lines that are values, remove 'format: records'")));
            }
        }
        if (records.isEmpty()) {
            throw new IllegalArgumentException("the input file " + file + " is empty");
        }
        return records;
    }

    /** A record without an id of its own is identified by its number. */
    private void indexOwnIds(int topicIndex, Path file, IdLocation location) {
        for (int i = 0; i < files.get(inputs.get(topicIndex).topic()).size(); i++) {
            long number = (long) i * inputs.size() + topicIndex + 1;
            String id = location.find(get(number).orElseThrow().content()).orElse(Long.toString(number));
            if (numberByOwnId.put(id, number) != null) {
                throw new IllegalArgumentException(file + ": record " + (i + 1) + " repeats the id '" + id + "' (id: "
                        + location.text() + "), so its result cannot be identified; make the ids unique, for example"
                        + " with {id}, or set 'expected'");
            }
        }
    }

    /** Returns the number of records, which is {@link Long#MAX_VALUE} if a topic has a template. */
    public long count() {
        return files.size() < inputs.size()
                ? Long.MAX_VALUE
                : files.values().stream().mapToLong(List::size).sum();
    }

    /** Returns the first record whose number is at least {@code number}, or empty if all files have ended. */
    public Optional<Numbered> next(long number) {
        for (long candidate = number; candidate < number + inputs.size(); candidate++) {
            Optional<Numbered> record = get(candidate);
            if (record.isPresent()) {
                return record;
            }
        }
        return Optional.empty();
    }

    private Optional<Numbered> get(long number) {
        Input input = inputOf(number);
        long sequence = (number - 1) / inputs.size() + 1;
        TextRecord template;
        int keys = Input.Template.DEFAULT_KEYS;
        if (input instanceof Input.Template given) {
            template = new TextRecord(
                    Optional.of(given.key()).filter(key -> !key.isEmpty()),
                    Optional.of(given.value()),
                    given.headers());
            keys = given.keys();
        } else if (sequence <= files.get(input.topic()).size()) {
            template = files.get(input.topic()).get((int) sequence - 1);
        } else {
            return Optional.empty();
        }
        String key = Integer.toString(Clock.hash(salt + sequence, keys) + 1);
        TextRecord content = template.replacing(text -> text.replace("{id}", Long.toString(number))
                .replace("{sequence}", Long.toString(sequence))
                .replace("{key}", key)
                .replace("{random}", Integer.toString(Clock.hash(~salt - number, RANDOM_BOUND))));
        return Optional.of(new Numbered(number, partition(input.topic(), content, sequence), content));
    }

    private Input inputOf(long number) {
        return inputs.get((int) ((number - 1) % inputs.size()));
    }

    /** Chooses as Kafka's default partitioner does. Records without a key go to each partition in turn. */
    private TopicPartition partition(String topic, TextRecord content, long sequence) {
        long hash = content.key().isPresent()
                ? Utils.toPositive(Utils.murmur2(Utils.utf8(content.key().get())))
                : sequence - 1;
        return new TopicPartition(topic, (int) (hash % partitions.applyAsInt(topic)));
    }

    /** Returns the number of the input that an id in a result refers to, if there can be such an input. */
    Optional<Long> numberOf(String id) {
        return Optional.ofNullable(numberByOwnId.get(id))
                .or(() -> Optional.of(id)
                        .filter(text -> text.matches("[1-9][0-9]{0,17}"))
                        .map(Long::valueOf)
                        .filter(number -> inputOf(number) instanceof Input.Template));
    }
}
