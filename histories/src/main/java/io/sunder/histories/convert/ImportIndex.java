package io.sunder.histories.convert;

import io.sunder.histories.convert.ImportListener.ReplicaDump;
import io.sunder.histories.convert.ImportedEvents.Polled;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.MalformedEventException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * An index of all logs of an import, built in a first pass. It is needed because logs mostly record completions, while
 * a history must contain the invocations first.
 */
final class ImportIndex implements ImportListener {
    /** The prefix of the placeholder value of a record for which only the offset is known. */
    static final String PLACEHOLDER = "offset ";

    private static final long MAX_POLL_RECORDS = 1_000_000;

    private final String topic;
    private final boolean keepsOffsets;
    private final ValueSets sent = new ValueSets();
    private final ValueSets started = new ValueSets();
    private final ValueSets foreign = new ValueSets();
    private final ValueSets read = new ValueSets();
    private final ValueSets failed = new ValueSets();
    private final Map<String, NavigableMap<Long, String>> valuesByOffset = new HashMap<>();
    private final List<Reads> logs = new ArrayList<>();
    private final Map<String, Boolean> dumpsHaveValues = new HashMap<>();
    private final Set<String> partitions = new TreeSet<>();
    private final Set<String> topics = new TreeSet<>();
    private final ObjectNode contractFields = JsonNodeFactory.instance.objectNode();
    private final Map<String, Long> notes = new TreeMap<>();
    /** The number of the log that records the start of sends, or -1 if there is none. */
    private int sender = -1;

    private boolean omitsTopic;
    private boolean omitsValues;

    /** Creates an empty index for the first pass. */
    ImportIndex() {
        this("topic", false);
    }

    private ImportIndex(String topic, boolean keepsOffsets) {
        this.topic = topic;
        this.keepsOffsets = keepsOffsets;
    }

    /**
     * Returns an empty index for another pass, if one is needed: when a log omits the topic that other logs name, or
     * has only offsets whose values other logs know.
     *
     * @throws MalformedEventException if the topic is ambiguous
     */
    Optional<ImportIndex> next() {
        boolean otherName = omitsTopic && !topics.isEmpty() && !topics.contains(topic);
        if (omitsTopic && topics.size() > 1) {
            throw new MalformedEventException(
                    "a log does not name its topic, and the other logs name several: " + String.join(", ", topics));
        }
        return otherName || (omitsValues && !keepsOffsets)
                ? Optional.of(new ImportIndex(otherName ? topics.iterator().next() : topic, omitsValues))
                : Optional.empty();
    }

    /** Starts the next log. */
    void startLog() {
        logs.add(new Reads());
    }

    /**
     * Returns whether a log's consumers form a separate group. That is assumed if most of their records were read
     * before, because redelivery within one group is rare.
     */
    boolean hasOwnGroup(int log) {
        Reads reads = logs.get(log);
        return log > 0 && 2 * reads.repeated > reads.all;
    }

    /** The number of records that a log's consumers read, and how many of them had been read before. */
    private static final class Reads {
        private long all;
        private long repeated;
    }

    /** Replaces the placeholder topic in a partition name with the actual topic. */
    String resolveTopic(String partition) {
        return partition.startsWith(UNNAMED_TOPIC) ? topic + partition.substring(UNNAMED_TOPIC.length()) : partition;
    }

    /** Returns whether any log records sends. */
    boolean hasSends() {
        return !sent.isEmpty() || !failed.isEmpty() || !started.isEmpty();
    }

    /** Returns the contract fields that follow from the tools' known behaviour. */
    ObjectNode contractFields() {
        return contractFields;
    }

    /** Returns the notes for the user, each with its number of occurrences. */
    Map<String, Long> notes() {
        return notes;
    }

    @Override
    public void contractField(String field, String value) {
        if (contractFields.path(field).asString("").equals("share")) {
            return; // a share group has weaker guarantees than any other consumer
        }
        if (value.equals("true") || value.equals("false")) {
            contractFields.put(field, value.equals("true"));
        } else {
            contractFields.put(field, value);
        }
    }

    @Override
    public void acknowledged(String partition, long offset, String value, String recordKey) {
        if (!add(sent, partition, value)) {
            throw new MalformedEventException("value " + value + " was sent to " + resolveTopic(partition)
                    + " before, but values must be unique; give each verifiable producer its own --value-prefix");
        }
        requireOneSender(topicOf(resolveTopic(partition)), value);
        rememberOffset(partition, offset, value);
    }

    @Override
    public void failed(String inTopic, String value, String recordKey, String error) {
        topics.add(inTopic);
        failed.add(inTopic, value);
        requireOneSender(inTopic, value);
    }

    /** A value that both failed and was acknowledged comes from two producers, so a read of it is ambiguous. */
    private void requireOneSender(String inTopic, String value) {
        if (failed.contains(inTopic, value)
                && partitionsOf(inTopic).anyMatch(partition -> sent.contains(partition, value))) {
            throw new MalformedEventException("value " + value + " of topic " + inTopic
                    + " both failed and was acknowledged; give each verifiable producer its own --value-prefix");
        }
    }

    private Stream<String> partitionsOf(String inTopic) {
        return partitions.stream().filter(partition -> topicOf(partition).equals(inTopic));
    }

    /** Returns the partition of a failed send: the one from which it was read, or else the topic's first partition. */
    String partitionOfFailed(String inTopic, String value) {
        return partitionsOf(inTopic)
                .filter(partition -> read.contains(partition, value))
                .findFirst()
                .or(() -> partitionsOf(inTopic).findFirst())
                .orElse(inTopic + "-0");
    }

    /**
     * Visits the values that were read without a logged send but are not phantoms: another producer sent them, or the
     * send was in flight at the end of a log that records only completions.
     */
    void forEachUnlogged(BiConsumer<String, String> action) {
        boolean onlyCompletions = !sent.isEmpty() || !failed.isEmpty();
        read.forEach((partition, value) -> {
            boolean logged = sent.contains(partition, value)
                    || started.contains(partition, value)
                    || (failed.contains(topicOf(partition), value)
                            && partitionOfFailed(topicOf(partition), value).equals(partition));
            if (!logged && (onlyCompletions || foreign.contains(partition, value))) {
                action.accept(partition, value);
            }
        });
    }

    /**
     * Reconstructs the records of a poll from its offset range and count. The result contains the first and last
     * offset, then offsets that were acknowledged or read elsewhere, then the lowest remaining offsets, up to
     * {@code count}.
     */
    List<Polled> received(String partition, long first, long last, long count) {
        NavigableMap<Long, String> known = valuesByOffset.getOrDefault(resolveTopic(partition), new TreeMap<>());
        NavigableMap<Long, String> between = known.subMap(first, true, last, true);
        TreeSet<Long> offsets = new TreeSet<>(List.of(first, last));
        for (long offset : between.keySet()) {
            if (offsets.size() < count) {
                offsets.add(offset);
            }
        }
        for (long offset = first; offsets.size() < count; offset++) {
            offsets.add(offset);
        }
        return offsets.stream()
                .map(offset -> new Polled(offset, known.getOrDefault(offset, PLACEHOLDER + offset)))
                .toList();
    }

    /** Returns whether a poll returned fewer records than are known to exist in its offset range. */
    boolean isShort(String partition, long first, long last, long count) {
        NavigableMap<Long, String> known = valuesByOffset.getOrDefault(resolveTopic(partition), new TreeMap<>());
        return known.subMap(first, true, last, true).size() > count;
    }

    @Override
    public void sending(String send, String partition, String value, int producer) {
        if (sender >= 0 && sender != logs.size() - 1) {
            throw new MalformedEventException(
                    "another log also records when sends started; their clocks differ, so the order of the"
                            + " sends would be unknown: import one at a time");
        }
        sender = logs.size() - 1;
        add(started, partition, value);
    }

    @Override
    public void foreign(String partition, String value) {
        add(foreign, partition, value);
    }

    @Override
    public void assigned(String consumer, List<String> found) {
        found.forEach(this::register);
    }

    @Override
    public void read(String consumer, String partition, long offset, String value) {
        Reads reads = logs.get(logs.size() - 1);
        reads.all++;
        reads.repeated += add(read, partition, value) ? 0 : 1;
        rememberOffset(partition, offset, value);
    }

    @Override
    public void read(String consumer, String partition, long first, long last, long count) {
        if (first < 0 || last < first || count < 1 || count - 1 > last - first || count > MAX_POLL_RECORDS) {
            throw new MalformedEventException(
                    "there cannot be " + count + " records from offset " + first + " to " + last);
        }
        register(partition);
        omitsValues = true;
    }

    @Override
    public void processed(String consumer, String partition, long offset, String value, EventType outcome) {
        add(read, partition, value);
    }

    @Override
    public void replica(ReplicaDump log) {
        register(log.partition());
        if (!log.records().isEmpty()
                && log.hasValues() != dumpsHaveValues.getOrDefault(log.partition(), log.hasValues())) {
            throw new MalformedEventException(
                    "one replica of " + log.partition() + " was dumped with --print-data-log and another without it");
        }
        dumpsHaveValues.put(log.partition(), log.hasValues());
    }

    @Override
    public void note(String note) {
        notes.merge(note, 1L, Long::sum);
    }

    private boolean add(ValueSets records, String partition, String value) {
        register(partition);
        return records.add(resolveTopic(partition), value);
    }

    private void register(String partition) {
        omitsTopic |= partition.startsWith(UNNAMED_TOPIC);
        if (partitions.add(resolveTopic(partition)) && !partition.startsWith(UNNAMED_TOPIC)) {
            topics.add(topicOf(partition));
        }
    }

    private static String topicOf(String partition) {
        return partition.substring(0, Math.max(0, partition.lastIndexOf('-')));
    }

    private void rememberOffset(String partition, long offset, String value) {
        if (keepsOffsets && offset != NO_OFFSET) {
            valuesByOffset
                    .computeIfAbsent(resolveTopic(partition), k -> new TreeMap<>())
                    .putIfAbsent(offset, value);
        }
    }
}
