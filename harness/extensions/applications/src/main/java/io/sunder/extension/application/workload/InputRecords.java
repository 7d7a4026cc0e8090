package io.sunder.extension.application.workload;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.TextFile;
import io.sunder.workloads.application.StoredRecord;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The input of an application. Records are numbered from 1, and the topics take turns. A record depends only on the
 * seed and its number. These placeholders are replaced in its key, value and headers:
 *
 * <ul>
 * <li>{@code {id}}: the number, which is unique among all topics
 * <li>{@code {uuid}}: a UUID that stands for the number
 * <li>{@code {sequence}}: the position in its topic, from 1
 * <li>{@code {key}}: a random number from 1 to {@code keys}; equal for equal sequences, so that joins find partners
 * <li>{@code {random}}: a random number from 0 to 999
 * </ul>
 *
 * <p>Thread-safe.
 */
public final class InputRecords {
    private static final int MAX_FILE_BYTES = 1 << 30;

    private static final int RANDOM_BOUND = 1_000;

    private static final int PERCENT = 100;
    /** Stands for {@code {id}} while a template is parsed. */
    private static final String ID_MARK = "9876543210123";
    /** A repeat has the content of one of this many preceding records of its topic. */
    private static final int MAX_REPEAT_DISTANCE = 5;

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(id|uuid|sequence|key|random)}");
    /** A word of a template with the number in it, such as {@code ORD-{id}}. */
    private static final Pattern ID_WORD = Pattern.compile("(?:[^\\s\"',{}\\[\\]]|\\{[a-z]+})*");

    private final List<Input> inputs;
    private final Map<Integer, List<TextRecord>> files = new HashMap<>();
    private final Map<String, Long> numberByOwnId = new ConcurrentHashMap<>();
    private final List<Pattern> renderedIds = new ArrayList<>();
    private final long salt;
    private final String uuidPrefix;
    private final Pattern uuid;

    /**
     * An input record.
     *
     * @param original the number whose content and id it has; lower than its own if it is a repeat
     * @param sequence its position in its topic, from 1
     * @param aborted whether it is written in a transaction that is aborted
     */
    public record Numbered(
            long number, long original, long sequence, Input input, TextRecord content, boolean aborted) {
        /** Returns the line that the command of {@code expected} gets for this input, if it was sent. */
        public String json() {
            return content.addTo(JsonText.MAPPER.createObjectNode().put("id", original))
                    .toString();
        }

        /** Returns the line that the command of {@code expected} gets for this input, given its record in a topic. */
        public String json(StoredRecord stored) {
            ObjectNode json = JsonText.MAPPER
                    .createObjectNode()
                    .put("id", original)
                    .put("topic", stored.message().topic())
                    .put("partition", stored.message().partition())
                    .put("offset", stored.message().offset())
                    .put("timestamp", stored.message().timestamp());
            return content.addTo(json).toString();
        }
    }

    /**
     * Reads the input files, if there are any.
     *
     * @param ownId where the records of a file have their ids by default; empty if no result is matched with its input
     * @throws IllegalArgumentException with a message for the user, if a file is unreadable or malformed
     */
    public InputRecords(List<Input> inputs, Path directory, Optional<IdLocation> ownId, long seed) {
        this.inputs = List.copyOf(inputs);
        this.salt = (long) Clock.hash(seed, Integer.MAX_VALUE) << Integer.SIZE;
        this.uuidPrefix = String.format(Locale.ROOT, "%08x-5d3e-4a71-8000-", salt >>> Integer.SIZE);
        this.uuid = Pattern.compile(uuidPrefix + "([0-9]{12})", Pattern.CASE_INSENSITIVE);

        for (int index = 0; index < inputs.size(); index++) {
            Input input = inputs.get(index);
            if (input.source() instanceof Input.File file) {
                Path path = directory.resolve(file.path());
                files.put(index, read(path, file.format()));
                if (ownId.isPresent() && !isAssigned(input)) {
                    indexOwnIds(index, path, input.id().orElse(ownId.get()));
                }
            } else if (input.source() instanceof Input.Template template) {
                Stream.concat(Stream.of(template.key(), template.value()), template.headers().values().stream())
                        .forEach(this::addRenderedIds);
            }
        }
        // The plain number comes last, because a template such as 1000{id} renders another number.
        renderedIds.add(Pattern.compile("([1-9][0-9]{0,17})"));
    }

    /** Returns the input of an application. Throws like the constructor. */
    public static InputRecords of(ApplicationSpec application, long seed) {
        Optional<IdLocation> id = application.outputs().stream()
                .filter(Output::isOnePerInput)
                .map(Output::id)
                .findFirst();
        return new InputRecords(application.inputs(), application.directory(), id, seed);
    }

    /** Returns whether the application assigns the ids, so that only its responses show them. */
    private static boolean isAssigned(Input input) {
        return input.topic().isEmpty() && input.id().isPresent();
    }

    /** An id may be the word around the placeholder, or the entire string that has it. */
    private void addRenderedIds(String template) {
        Stream.concat(ID_WORD.matcher(template).results().map(MatchResult::group), Stream.of(template.split("\"", -1)))
                .filter(text -> text.contains("{id}") && !text.equals("{id}"))
                .map(text -> PLACEHOLDER
                        .matcher(Pattern.quote(text))
                        .replaceAll(found -> Matcher.quoteReplacement(
                                switch (found.group(1)) {
                                    case "id" -> "\\E([1-9][0-9]{0,17})\\Q";
                                    case "uuid" -> "\\E[0-9a-f-]+\\Q";
                                    default -> "\\E[0-9]+\\Q";
                                })))
                .forEach(regex -> renderedIds.add(Pattern.compile(regex)));
    }

    private static List<TextRecord> read(Path file, Input.Format format) {
        List<String> lines;
        try {
            lines = TextFile.read(file, MAX_FILE_BYTES).lines().toList();
        } catch (HistoryException e) {
            throw new IllegalArgumentException("the input file cannot be read: " + e.getMessage(), e);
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

    private List<TextRecord> fileRecords(int topicIndex) {
        return Objects.requireNonNull(files.get(topicIndex));
    }

    /** A record without an id of its own is identified by its number. */
    private void indexOwnIds(int topicIndex, Path file, IdLocation location) {
        for (int i = 0; i < fileRecords(topicIndex).size(); i++) {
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

    /** Returns the record with a number, or empty if its file has ended. */
    public Optional<Numbered> get(long number) {
        int index = indexOf(number);
        Input input = inputs.get(index);
        long sequence = sequenceOf(number);
        TextRecord template;
        if (input.source() instanceof Input.Template given) {
            template = new TextRecord(
                    Optional.of(given.key()).filter(key -> !key.isEmpty()),
                    Optional.of(given.value()),
                    given.headers());
        } else if (sequence <= fileRecords(index).size()) {
            template = fileRecords(index).get((int) sequence - 1);
        } else {
            return Optional.empty();
        }
        long original = originalOf(number);
        boolean aborted = draw(number, 1, PERCENT)
                < input.topic().map(Input.Topic::abortedPercent).orElse(0);
        return Optional.of(new Numbered(
                number, original, sequence, input, template.replacing(text -> render(text, original)), aborted));
    }

    /** Replaces the placeholders in a text as in the record with a number. */
    public String render(String text, long number) {
        int keys = inputs.get(indexOf(number)).source() instanceof Input.Template given
                ? given.keys()
                : Input.Template.DEFAULT.keys();
        return PLACEHOLDER.matcher(text).replaceAll(found -> switch (found.group(1)) {
            case "id" -> Long.toString(number);
            case "uuid" -> uuidPrefix + String.format(Locale.ROOT, "%012d", number);
            case "sequence" -> Long.toString(sequenceOf(number));
            case "key" -> Integer.toString(Clock.hash(salt + sequenceOf(number), keys) + 1);
            default -> Integer.toString(Clock.hash(~salt - number, RANDOM_BOUND));
        });
    }

    /** Returns the number of the first record with the content of a given one. */
    public long originalOf(long number) {
        long original = number;
        while (sequenceOf(original) > MAX_REPEAT_DISTANCE
                && draw(original, 2, PERCENT) < inputs.get(indexOf(number)).repeatedPercent()) {
            original -= (1L + draw(original, 3, MAX_REPEAT_DISTANCE)) * inputs.size();
        }
        return original;
    }

    private int draw(long number, long purpose, int bound) {
        return Clock.hash(salt + (purpose << 28) + number, bound);
    }

    private int indexOf(long number) {
        return (int) ((number - 1) % inputs.size());
    }

    private long sequenceOf(long number) {
        return (number - 1) / inputs.size() + 1;
    }

    /** Returns where the records of an input have their ids: as its setting says, or where its template has one. */
    List<IdLocation> placesOfId(Input input) {
        if (!(input.source() instanceof Input.Template template) || input.id().isPresent()) {
            return input.id().stream().toList();
        }
        Optional<JsonNode> document = JsonText.parse(PLACEHOLDER
                .matcher(template.value())
                .replaceAll(found -> found.group(1).equals("id") ? ID_MARK : "1"));
        if (document.filter(JsonNode::isObject).isEmpty()) {
            return template.value().contains("{id}") ? List.of(new IdLocation.Value()) : List.of();
        }
        return document.get().properties().stream()
                .filter(field -> field.getValue().isValueNode()
                        && field.getValue().toString().contains(ID_MARK))
                .filter(field -> field.getKey().matches("[^']+"))
                .map(field -> IdLocation.parse("$['" + field.getKey() + "']"))
                .toList();
    }

    /** Notes the id that the application has given to an input. */
    public void assign(String id, long number) {
        numberByOwnId.putIfAbsent(id, originalOf(number));
    }

    /** Returns the number of the input that an id in a result refers to, if there can be such an input. */
    public Optional<Long> numberOf(String id) {
        return Optional.ofNullable(numberByOwnId.get(id))
                .or(() -> numberOfUuidIn(id))
                .or(() -> renderedIds.stream()
                        .map(rendered -> rendered.matcher(id))
                        .filter(Matcher::matches)
                        .map(found -> Long.valueOf(found.group(1)))
                        .filter(number ->
                                !files.containsKey(indexOf(number)) && !isAssigned(inputs.get(indexOf(number))))
                        .findFirst());
    }

    /** Returns the number of the input whose {@code {uuid}} a text contains. */
    Optional<Long> numberOfUuidIn(String text) {
        return uuid.matcher(text)
                .results()
                .map(found -> Long.valueOf(found.group(1)))
                .findFirst();
    }
}
