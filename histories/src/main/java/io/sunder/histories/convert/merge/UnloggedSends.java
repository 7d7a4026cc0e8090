package io.sunder.histories.convert.merge;

import static io.sunder.histories.convert.merge.ImportedEvents.NODES;

import io.sunder.histories.convert.merge.ImportedEvents.Polled;
import io.sunder.histories.convert.merge.ListedReads.Match;
import io.sunder.histories.history.EventType;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Writes the invocations of sends whose start is not logged. They come first in the history, each with its own process,
 * so that they imply no order. Processes are numbered in order of completion, which is how {@link EventWriter} finds
 * them. The sends that no log mentions follow, as far as consumers and dumps show that they happened.
 */
public final class UnloggedSends implements ImportListener {
    private static final String UNKNOWN_PRODUCER = "an unknown producer";

    private final ImportIndex index;
    private final ImportedEvents out;
    private final Predicate<String> mayBeDuplicated;
    private final ValueCounts listed = new ValueCounts();
    private final ValueSets invoked = new ValueSets();
    private final ValueSets unmentioned = new ValueSets();
    private final ValueSets aborted = new ValueSets();
    private final Map<Match, String> recordKeys = new HashMap<>();
    private final Map<Match, Long> expectedOffsets = new LinkedHashMap<>();
    private final ListedReads readBack;
    private final Map<Match, String> producersOfAttempts = new LinkedHashMap<>();
    private ListedReads listedReads;
    private String producer = "";
    /** Whether any value that was read has a send. If none has, assumed sends would hide that nothing matches. */
    private boolean sharesValue;

    /** The sends of the values that {@code mayBeDuplicated} accepts are written as not idempotent. */
    public UnloggedSends(ImportIndex index, ImportedEvents out, Predicate<String> mayBeDuplicated) {
        this.mayBeDuplicated = mayBeDuplicated;
        this.index = index;
        this.out = out;
        this.readBack = new ListedReads(index);
        this.listedReads = readBack;
    }

    /**
     * Starts the next log. Lists of values that were read back are matched together, as {@link ReadBackEvents} does.
     * Its sends are those of {@code producer}, unless it names others.
     */
    public void startLog(boolean isReadBack, String producer) {
        this.producer = producer;
        listedReads = isReadBack ? readBack : new ListedReads(index);
        listedReads.startList();
    }

    @Override
    public void producer(String name) {
        producer = name;
    }

    @Override
    public void unacknowledged(String partition, String value, String outcome) {
        if (!index.isAcknowledged(partition, value)) {
            producersOfAttempts.putIfAbsent(index.attempt(partition, value), producer);
        }
    }

    @Override
    public void acknowledged(String partition, long offset, String value, String recordKey) {
        invoke(index.resolveTopic(partition), value, recordKey);
    }

    @Override
    public void listedAsAcknowledged(String value) {
        if (index.partitionsOfSends(value).isEmpty()) {
            String partition = index.partitionOf(value);
            String name = index.listedName(value, listed);
            invoked.add(partition, name);
            invoke(partition, name, index.observed().recordKey(partition, value));
        }
    }

    @Override
    public void failed(String topic, String value, String recordKey, String error) {
        invoke(index.partitionOfFailed(topic, value), value, recordKey);
    }

    @Override
    public void expected(String partition, long offset, String value) {
        if (index.sends().isEmpty()) {
            expectedOffsets.put(new Match(index.resolveTopic(partition), value), offset);
        }
    }

    @Override
    public void read(String consumer, String partition, long offset, String value) {
        String resolved = index.resolveTopic(partition);
        String name = index.uniqueValue(resolved, offset, value);
        if (index.isAborted(resolved, value)) {
            aborted.add(resolved, name);
        }
        observed(resolved, offset, name, index.sends().omitsSendsInFlight() || index.isForeign(resolved, value));
    }

    @Override
    public void processed(String consumer, String partition, long offset, String value, EventType outcome) {
        read(consumer, partition, offset, value);
    }

    @Override
    public void read(String consumer, String partition, long first, long last, long count) {
        String resolved = index.resolveTopic(partition);
        for (Polled record : index.byOffset().received(resolved, first, last, count)) {
            observed(resolved, record.offset(), index.uniqueValue(resolved, record.offset(), record.value()), true);
        }
    }

    @Override
    public void listedAsRead(String consumer, String value) {
        if (index.isAcknowledged("", value)) {
            sharesValue = true;
            return;
        }
        listedReads
                .next(consumer, value)
                .ifPresent(match -> observed(
                        match.partition(),
                        NO_OFFSET,
                        match.value(),
                        index.sends().omitsSendsInFlight()));
    }

    /**
     * Notes a record that exists. It gets a send if it would otherwise be a phantom, or if its key is needed.
     *
     * @param mayBeUnlogged whether the logs may lack the send; if they cannot, the record is a phantom
     */
    private void observed(String partition, long offset, String value, boolean mayBeUnlogged) {
        sharesValue = sharesValue || index.hasSend(value);
        String recordKey = index.observed().recordKey(partition, offset);
        boolean needed = index.sends().isEmpty() ? !recordKey.isEmpty() : mayBeUnlogged;
        if (needed && !invoked.contains(partition, value) && !index.hasLoggedSend(partition, value)) {
            unmentioned.add(partition, value);
            if (!recordKey.isEmpty()) {
                recordKeys.put(new Match(partition, value), recordKey);
            }
        }
    }

    /** Writes the sends that no producer's log mentions. Call this after all logs. */
    public void writeRemaining() {
        producersOfAttempts.forEach((record, name) -> {
            producer = name;
            if (claim(record.partition(), record.value())) {
                index.openAttempts().put(record, invoke(record.partition(), record.value(), ""));
            }
        });
        producer = UNKNOWN_PRODUCER;
        for (DumpedPartition dumps : index.dumps()) {
            dumps.records().forEach(record -> {
                String value = index.valueOf(dumps, record);
                observed(dumps.name(), record.offset(), value, true);
                if (dumps.isAborted(record)) {
                    aborted.add(dumps.name(), value);
                }
            });
        }
        aborted.forEach(this::writeAborted);
        expectedOffsets.forEach((record, offset) -> {
            if (claim(record.partition(), record.value())) {
                long process = invoke(record.partition(), record.value(), "");
                out.event(
                        process, EventType.OK, "send", ImportedEvents.sent(record.partition(), offset, record.value()));
            }
        });
        long before = out.count();
        unmentioned.forEach((partition, value) -> {
            boolean assumed = sharesValue || index.sends().isEmpty() || index.isForeign(partition, value);
            if (assumed && claim(partition, value)) {
                invoke(partition, value, recordKeys.getOrDefault(new Match(partition, value), ""));
            }
        });
        if (out.count() > before && index.hasClientRecords()) {
            index.note((out.count() - before)
                    + " value(s) were read without a logged send: assumed to be sent, outcome unknown");
        }
    }

    /** Returns true, once, for a record that has no send yet. */
    private boolean claim(String partition, String value) {
        return !index.hasLoggedSend(partition, value) && invoked.add(partition, value);
    }

    private void writeAborted(String partition, String value) {
        if (claim(partition, value)) {
            long process = out.newProcess(producer);
            String send = ImportedEvents.send(partition, value);
            String recordKey = recordKeys.getOrDefault(new Match(partition, value), "");
            out.event(process, EventType.INVOKE, "txn", send, keyField(recordKey));
            out.event(process, EventType.FAIL, "txn", send, Map.of("error", NODES.stringNode(EventWriter.ABORTED)));
        }
    }

    private long invoke(String partition, String value, String recordKey) {
        long process = out.newProcess(producer);
        Map<String, JsonNode> fields = keyField(recordKey);
        if (mayBeDuplicated.test(value)) {
            fields = new LinkedHashMap<>(fields);
            fields.put("idempotence", NODES.booleanNode(false));
        }
        out.event(process, EventType.INVOKE, "send", ImportedEvents.send(partition, value), fields);
        return process;
    }

    private static Map<String, JsonNode> keyField(String recordKey) {
        return recordKey.isEmpty()
                ? Map.of()
                : Map.of("record-keys", NODES.arrayNode().add(recordKey));
    }
}
