package io.sunder.histories.convert.merge;

import io.sunder.histories.convert.merge.ImportedEvents.Polled;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Writes the values that were read back as polls that follow all other events. */
public final class ReadBackEvents implements ImportListener {
    private static final int MAX_POLL_RECORDS = 500;
    private static final String READER = "the read-back";

    private final ImportIndex index;
    private final ImportedEvents out;
    private final ListedReads reads;
    private final Reader ofLists;
    private final Map<String, List<Polled>> consumed = new TreeMap<>();
    private final OptionalLong declaringProcess;
    private Optional<String> firstValue = Optional.empty();
    private boolean sharesValue;

    /** Starts the read. If it is {@code complete}, every acknowledged record that it lacks is lost. */
    public ReadBackEvents(ImportIndex index, ImportedEvents out, boolean complete) {
        this.index = index;
        this.out = out;
        this.reads = new ListedReads(index);
        this.ofLists = new Reader();
        this.declaringProcess = complete ? OptionalLong.of(out.newProcess(READER)) : OptionalLong.empty();
        declareComplete(EventType.INVOKE, Map.of());
    }

    public void startList() {
        reads.startList();
    }

    @Override
    public void listedAsRead(String consumer, String value) {
        if (!sharesValue) {
            compare(value, !index.observed().partitionsWith(value).isEmpty());
        }
        reads.next(consumer, value)
                .ifPresent(match -> ofLists.add(match.partition(), new Polled(NO_OFFSET, match.value())));
    }

    /** The consumers' own polls have the order and the times, so it remains to say which records they have found. */
    @Override
    public void read(String consumer, String partition, long offset, String value) {
        if (!sharesValue) {
            compare(value, index.sends().isEmpty());
        }
        String resolved = index.resolveTopic(partition);
        consumed.computeIfAbsent(resolved, name -> new ArrayList<>())
                .add(new Polled(offset, index.uniqueValue(resolved, offset, value)));
    }

    private void compare(String value, boolean known) {
        firstValue = firstValue.or(() -> Optional.of(value));
        sharesValue = known || index.hasSend(value);
    }

    /** Returns whether values were read back, and no other file has any of them. They then prove no loss. */
    public boolean isUnrelated() {
        boolean hasOtherFiles = !index.sends().isEmpty() || !index.observed().isEmpty();
        return firstValue.isPresent() && !sharesValue && hasOtherFiles;
    }

    public void end() {
        if (!consumed.isEmpty()) {
            readConsumed();
        }
        if (consumed.isEmpty() || ofLists.count > 0) {
            ofLists.poll();
        }
        if (isUnrelated()) {
            String error = "the list has no value of the other files, and starts with '"
                    + ImportNotes.excerpt(firstValue.orElseThrow()) + "'";
            declareComplete(EventType.INFO, Map.of("error", ImportedEvents.NODES.stringNode(error)));
        } else {
            declareComplete(EventType.OK, Map.of());
        }
    }

    /** Reads each record once, in the order of the log. The assignment keeps this reader out of the group. */
    private void readConsumed() {
        Reader reader = new Reader();
        JsonNode partitions = ImportedEvents.strings(consumed.keySet());
        out.event(reader.process, EventType.INVOKE, "assign", partitions);
        out.event(reader.process, EventType.OK, "assign", partitions);
        consumed.forEach((partition, records) -> {
            records.sort(Comparator.comparingLong(Polled::offset).thenComparing(Polled::value));
            for (int i = 0; i < records.size(); i++) {
                if (i == 0 || !records.get(i).equals(records.get(i - 1))) {
                    reader.add(partition, records.get(i));
                }
            }
        });
        reader.poll();
    }

    private void declareComplete(EventType type, Map<String, JsonNode> fields) {
        declaringProcess.ifPresent(declaring -> out.event(
                declaring,
                type,
                OperationKind.READ_COMPLETE.json(),
                ImportedEvents.strings(index.partitions()),
                fields));
    }

    /** A process that reads. A value that one process reads twice is a duplicate. */
    private final class Reader {
        private final long process = out.newProcess(READER);
        private final Map<String, List<Polled>> records = new LinkedHashMap<>();
        private int count;

        void add(String partition, Polled record) {
            if (count == MAX_POLL_RECORDS) {
                poll();
            }
            records.computeIfAbsent(partition, name -> new ArrayList<>()).add(record);
            count++;
        }

        void poll() {
            out.event(process, EventType.INVOKE, "poll", ImportedEvents.poll());
            out.event(process, EventType.OK, "poll", ImportedEvents.polled(records));
            records.clear();
            count = 0;
        }
    }
}
