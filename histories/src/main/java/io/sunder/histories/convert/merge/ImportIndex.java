package io.sunder.histories.convert.merge;

import io.sunder.histories.convert.merge.DumpedReplica.Content;
import io.sunder.histories.convert.merge.DumpedReplica.DumpedRecord;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.MissingEvidence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * An index of all logs of an import, built in a first pass. It is needed because logs mostly record completions, while
 * a history must contain the invocations first, and because one log supplies the partitions and values that another
 * omits.
 */
public final class ImportIndex implements ImportListener {
    private static final long MAX_POLL_RECORDS = 1_000_000;

    private final Predicate<String> compacted;
    private final String topic;
    private final boolean keepsOffsets;
    private final LoggedSends sends = new LoggedSends();
    private final LoggedReads reads = new LoggedReads();
    private final ValueSets foreign = new ValueSets();
    private final ValueSets aborted = new ValueSets();
    private final ObservedRecords observed = new ObservedRecords();
    private final RecordsByOffset byOffset = new RecordsByOffset();
    private final Map<String, ListedReads.Match> sendsInFlight = new HashMap<>();
    private final DumpedReplicas segments = new DumpedReplicas();
    private final Map<String, DumpedPartition> dumps = new TreeMap<>();
    private final SortedSet<String> partitions = new TreeSet<>();
    private final Set<String> ofClients = new HashSet<>();
    private final Set<String> registered = new HashSet<>();
    private final Map<String, String> resolvedNames = new HashMap<>();
    /** The processes of the unacknowledged sends that have been invoked, but not completed. */
    private final Map<ListedReads.Match, Long> openAttempts = new HashMap<>();

    private final Map<String, Long> consumedEndOffsets = new HashMap<>();
    private final SortedSet<String> topics = new TreeSet<>();
    private final ObjectNode contractFields = JsonNodeFactory.instance.objectNode();
    private final ImportNotes notes = new ImportNotes();
    private String logName = "";
    /** The number of the log that records the start of sends, or -1 if there is none. */
    private int sender = -1;

    private boolean omitsTopic;
    private boolean omitsValues;
    private final Set<String> failedRepeatedly = new HashSet<>();
    private boolean hasClientRecords;
    /** Whether all logs identify records by their payloads, as dumps do. */
    private boolean logsPayloads = true;

    private Optional<String> listedTwice = Optional.empty();

    /** Creates an empty index for the first pass. Record keys are kept only for the compacted topics. */
    public ImportIndex(Predicate<String> compacted) {
        this(compacted, "topic", false);
    }

    private ImportIndex(Predicate<String> compacted, String topic, boolean keepsOffsets) {
        this.compacted = compacted;
        this.topic = topic;
        this.keepsOffsets = keepsOffsets;
    }

    /**
     * Starts the next log. It has {@code payloads} if its values are those of the records, and may be a {@code dump} of
     * segments.
     */
    public void startLog(String name, boolean payloads, boolean dump) {
        reads.startLog();
        logName = name;
        logsPayloads &= payloads;
        if (dump) {
            segments.startFile(name);
        }
    }

    /**
     * Ends the pass. Returns an empty index for another one, if that is needed: when a log omits the topic that other
     * logs name, or has only offsets whose values other logs know.
     *
     * @throws MalformedEventException if the topic or a listed value is ambiguous
     */
    public Optional<ImportIndex> endPass() {
        if (omitsTopic && topics.size() > 1) {
            throw new MalformedEventException(
                    "a log does not name its topic, and the other logs name several: " + String.join(", ", topics));
        }
        segments.assemble(this::isCompacted).forEach(this::addDumps);
        if (listedTwice.isPresent() && !observed.isEmpty()) {
            throw new MalformedEventException("value " + listedTwice.get() + " is listed as acknowledged twice; values"
                    + " must be unique to be matched with records that have offsets");
        }
        if (sends.unacknowledged().stream().anyMatch(this::hasSeveralAttempts)) {
            note("a value with several attempts may have duplicates; --contract idempotence=true forbids them");
        }
        boolean otherName = omitsTopic && !topics.isEmpty() && !topics.contains(topic);
        return otherName || (omitsValues && !keepsOffsets)
                ? Optional.of(
                        new ImportIndex(compacted, otherName ? topics.iterator().next() : topic, omitsValues))
                : Optional.empty();
    }

    private void addDumps(DumpedPartition dumped) {
        String partition = dumped.name();
        dumps.put(partition, dumped);
        dumped.records().forEach(record -> {
            recordKey(partition, record.offset(), record.recordKey());
            if (!isComparable(record)) {
                omitsValues = true;
                missing(
                        MissingEvidence.of(
                                "the values of " + partition,
                                "the dump does not show them as the clients log them, so only its offsets are compared with theirs"));
                return;
            }
            observed.add(partition, record.offset(), record.value());
            if (keepsOffsets && dumped.isAborted(record)) {
                byOffset.addAborted(partition, record.offset(), record.value());
            } else {
                rememberOffset(partition, record.offset(), record.value());
            }
        });
    }

    private boolean isComparable(DumpedRecord record) {
        return !hasClientRecords || (logsPayloads && record.content() == Content.PAYLOAD);
    }

    /**
     * Returns the history's value for a dumped record. If the dump and the clients show values differently, the record
     * of the most recent log is assumed to be the one that the clients logged at its offset.
     */
    String valueOf(DumpedPartition dumped, DumpedRecord record) {
        boolean assumed = !isComparable(record)
                && dumped.recordAt(record.offset())
                        .map(reference -> reference.value().equals(record.value()))
                        .orElse(true);
        String value = assumed ? byOffset.valueAt(dumped.name(), record.offset()) : record.value();
        return uniqueValue(dumped.name(), record.offset(), value);
    }

    /**
     * Returns the history's value for a record that was observed. Equal payloads are a duplicate only if a log shows
     * that they were sent once; otherwise the offset is appended. It is also appended to an aborted attempt of a value
     * that is listed as acknowledged.
     */
    String uniqueValue(String partition, long offset, String value) {
        boolean listed = sends.timesListed(value) > 0;
        if (listed && isAbortedInDump(partition, offset, value)) {
            return value + "@" + offset;
        }
        if (offset == NO_OFFSET
                || !observed.isRepeated(partition, value)
                || listed
                || sends.unacknowledged().contains(value)
                || isForeign(partition, value)
                || hasLoggedSend(partition, value)) {
            return value;
        }
        if (hasClientRecords && !isWrittenOnceInDump(partition, offset, value)) {
            warnNotUnique(value);
        }
        return value + "@" + offset;
    }

    /** Returns whether a dump shows that this copy of a value has aborted, or that all its other copies have. */
    private boolean isWrittenOnceInDump(String partition, long offset, String value) {
        DumpedPartition dumped = dumps.get(partition);
        return isAbortedInDump(partition, offset, value) || (dumped != null && dumped.hasOnlyCopyAt(offset, value));
    }

    private boolean isAbortedInDump(String partition, long offset, String value) {
        DumpedPartition dumped = dumps.get(partition);
        return dumped != null && dumped.isAborted(new DumpedRecord(offset, value, Content.PAYLOAD, ""));
    }

    void warnNotUnique(String value) {
        missing(MissingEvidence.of(
                "duplicates",
                "values are not unique, for example '" + ImportNotes.excerpt(value) + "'; equal values are treated as"
                        + " different records, because no log shows that they were sent only once",
                Guarantee.NO_DUPLICATES));
    }

    /** Replaces the placeholder topic in a partition name with the actual topic. */
    String resolveTopic(String partition) {
        String resolved = resolvedNames.get(partition);
        if (resolved == null) {
            resolved = partition.startsWith(UNNAMED_TOPIC)
                    ? topic + partition.substring(UNNAMED_TOPIC.length())
                    : partition;
            resolvedNames.put(partition, resolved);
        }
        return resolved;
    }

    /** Returns the partitions for which a log names any record, or else the one that is assumed. */
    public List<String> partitions() {
        return partitions.isEmpty() ? List.of(firstPartition()) : List.copyOf(partitions);
    }

    private String firstPartition() {
        return partitions.isEmpty()
                ? (topics.isEmpty() ? resolveTopic(UNNAMED_TOPIC + "-0") : topics.first() + "-0")
                : partitions.first();
    }

    /** Returns the partition for a value of a plain list: the one in which it was observed, or else the first. */
    String partitionOf(String value) {
        List<String> observedIn = observed.partitionsWith(value);
        return observedIn.isEmpty() ? firstPartition() : observedIn.get(0);
    }

    /** Returns the history's name for the next acknowledgement of a listed value. {@code before} counts the others. */
    String listedName(String value, ValueCounts before) {
        return listedTwice.isEmpty() ? value : ValueCounts.name(value, before.add(value));
    }

    /** Returns the record of an unacknowledged attempt, whose partition may be empty. */
    ListedReads.Match attempt(String partition, String value) {
        return new ListedReads.Match(partition.isEmpty() ? partitionOf(value) : resolveTopic(partition), value);
    }

    /** Returns whether another attempt for a value was acknowledged. The partition may be empty. */
    boolean isAcknowledged(String partition, String value) {
        return sends.timesListed(value) > 0
                || (partition.isEmpty()
                        ? !partitionsOfSends(value).isEmpty()
                        : hasLoggedSend(resolveTopic(partition), value));
    }

    public boolean hasSeveralAttempts(String value) {
        return sends.unacknowledged().contains(value)
                && (failedRepeatedly.contains(value) || isAcknowledged("", value));
    }

    Map<ListedReads.Match, Long> openAttempts() {
        return openAttempts;
    }

    /** Returns the partition of a failed send: the one from which it was read, or else the topic's first partition. */
    String partitionOfFailed(String inTopic, String value) {
        return Stream.concat(observed.partitionsWith(value).stream(), partitions.stream())
                .filter(partition -> PartitionName.topicOf(partition).equals(inTopic))
                .findFirst()
                .orElse(inTopic + "-0");
    }

    /** Returns whether a producer's log, and not only a plain list, has a send of the value to the partition. */
    boolean hasLoggedSend(String partition, String value) {
        if (sends.contains(partition, value)) {
            return true;
        }
        return sends.hasFailures()
                && sends.hasFailed(PartitionName.topicOf(partition), value)
                && partitionOfFailed(PartitionName.topicOf(partition), value).equals(partition);
    }

    /** Returns the partitions for which {@link #hasLoggedSend} is true. */
    List<String> partitionsOfSends(String value) {
        if (!sends.hasTopics()) {
            return List.of();
        }
        List<String> found = new ArrayList<>(1);
        for (String partition : partitions.isEmpty() ? partitions() : partitions) {
            if (hasLoggedSend(partition, value)) {
                found.add(partition);
            }
        }
        return found;
    }

    boolean isCompacted(String partition) {
        return compacted.test(PartitionName.topicOf(resolveTopic(partition)));
    }

    boolean isForeign(String partition, String value) {
        return foreign.contains(partition, value);
    }

    /** Returns whether a consumer's log shows that the value belongs to an aborted transaction. */
    boolean isAborted(String partition, String value) {
        return aborted.contains(partition, value);
    }

    /** Declares that clients have looked for records, even if they have found none. */
    public void expectRecords() {
        hasClientRecords = true;
    }

    /** Returns whether any file has a send of a value. */
    boolean hasSend(String value) {
        return sends.unacknowledged().contains(value) || isAcknowledged("", value);
    }

    /** Returns whether any log other than a dump has a record. */
    boolean hasClientRecords() {
        return hasClientRecords;
    }

    /** Returns whether clients have logged records of a partition, or have listed values of any partition. */
    boolean comparesWithClients(String partition) {
        return hasClientRecords && (ofClients.isEmpty() || ofClients.contains(partition));
    }

    /** Returns the offset after the last one that a consumer has read or reached in a partition, or 0. */
    long consumedEndOffset(String partition) {
        return consumedEndOffsets.getOrDefault(partition, 0L);
    }

    public LoggedSends sends() {
        return sends;
    }

    public LoggedReads reads() {
        return reads;
    }

    ObservedRecords observed() {
        return observed;
    }

    RecordsByOffset byOffset() {
        return byOffset;
    }

    public Collection<DumpedPartition> dumps() {
        return dumps.values();
    }

    /** Returns the contract fields that follow from the tools' known behaviour. */
    public ObjectNode contractFields() {
        return contractFields;
    }

    public ImportNotes notes() {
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
        sends.acknowledged(clientPartition(partition), value);
        rememberOffset(resolveTopic(partition), offset, value);
    }

    @Override
    public void unacknowledged(String partition, String value, String outcome) {
        hasClientRecords = true;
        if (!partition.isEmpty()) {
            clientPartition(partition);
        }
        if (!sends.unacknowledged(value)) {
            failedRepeatedly.add(value);
        }
    }

    @Override
    public void listedAsAcknowledged(String value) {
        hasClientRecords = true;
        if (sends.listed(value) > 1) {
            listedTwice = Optional.of(value);
            note("a value is listed as acknowledged again; only the number of equal values is checked");
        }
    }

    @Override
    public void listedAsRead(String consumer, String value) {
        hasClientRecords = true;
    }

    @Override
    public void failed(String inTopic, String value, String recordKey, String error) {
        topics.add(inTopic);
        sends.failed(inTopic, value);
    }

    @Override
    public void sending(String send, String partition, String value, int producer) {
        if (sender >= 0 && sender != reads.lastLog()) {
            throw new MalformedEventException(
                    "another log also records when sends started; their clocks differ, so the order of the"
                            + " sends would be unknown: import one at a time");
        }
        sender = reads.lastLog();
        sends.started(clientPartition(partition), value);
        sendsInFlight.put(send, new ListedReads.Match(resolveTopic(partition), value));
    }

    @Override
    public void sent(String send, EventType outcome, long offset, String error) {
        ListedReads.Match record = sendsInFlight.remove(send);
        if (record != null) {
            rememberOffset(record.partition(), offset, record.value());
        }
    }

    @Override
    public void foreign(String partition, String value) {
        foreign.add(clientPartition(partition), value);
    }

    @Override
    public void aborted(String partition, String value) {
        aborted.add(clientPartition(partition), value);
    }

    @Override
    public void assigned(String consumer, List<String> found) {
        reads.assigned();
        found.forEach(this::register);
    }

    @Override
    public void read(String consumer, String partition, long offset, String value) {
        String resolved = clientPartition(partition);
        boolean again = !observed.add(resolved, offset, value) && !observed.isRepeated(resolved, value);
        reads.add(consumer, resolved, offset, again);
        rememberOffset(resolved, offset, value);
        endOffset(partition, offset + 1);
    }

    @Override
    public void read(String consumer, String partition, long first, long last, long count) {
        if (first < 0 || last < first || count < 1 || count - 1 > last - first || count > MAX_POLL_RECORDS) {
            throw new MalformedEventException(
                    "there cannot be " + count + " records from offset " + first + " to " + last);
        }
        clientPartition(partition);
        omitsValues = true;
        endOffset(partition, last + 1);
    }

    @Override
    public void endOffset(String partition, long endOffset) {
        consumedEndOffsets.merge(resolveTopic(partition), endOffset, Math::max);
    }

    @Override
    public void recordKey(String partition, long offset, String recordKey) {
        if (!recordKey.isEmpty() && isCompacted(partition)) {
            observed.addRecordKey(resolveTopic(partition), offset, recordKey);
        }
    }

    @Override
    public void processed(String consumer, String partition, long offset, String value, EventType outcome) {
        observed.add(clientPartition(partition), offset, value);
    }

    @Override
    public void segment(DumpedReplica segment) {
        register(segment.partition());
        segments.add(segment);
    }

    @Override
    public void alarm(String text) {
        notes.alarm(logName, text);
    }

    @Override
    public void missing(MissingEvidence missing) {
        notes.missing(missing);
    }

    @Override
    public void note(String note) {
        notes.note(note);
    }

    /** Registers a partition for which a client logged a record, and returns its resolved name. */
    private String clientPartition(String partition) {
        hasClientRecords = true;
        String resolved = resolveTopic(partition);
        if (registered.add(partition)) {
            register(partition);
            ofClients.add(resolved);
        }
        return resolved;
    }

    private void register(String partition) {
        omitsTopic |= partition.startsWith(UNNAMED_TOPIC);
        partitions.add(resolveTopic(partition));
        if (!partition.startsWith(UNNAMED_TOPIC)) {
            topics.add(PartitionName.topicOf(partition));
        }
    }

    private void rememberOffset(String partition, long offset, String value) {
        if (keepsOffsets && offset != NO_OFFSET) {
            byOffset.add(partition, offset, value);
        }
    }
}
