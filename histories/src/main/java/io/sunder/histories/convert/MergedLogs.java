package io.sunder.histories.convert;

import static io.sunder.histories.convert.ImportedEvents.NODES;

import io.sunder.histories.convert.ClientLog.Entry;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistorySource;
import io.sunder.histories.history.MalformedEventException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Merges the logs of one run into a history, in time order, or in the given order for logs without times. Most logs
 * record only completions, and invocations must precede them, so the logs are read several times. Missing information
 * is filled in so that it cannot cause a false positive.
 */
final class MergedLogs {
    /** The group name for imported consumers, because logs do not record it. */
    private static final String GROUP = "imported";

    private final List<Log> logs;
    private final RowWriter writer;
    private final ImportedEvents out;
    private ImportIndex index = new ImportIndex();
    private long firstNanos = Long.MAX_VALUE;

    /** A log to merge, with its first non-blank lines. */
    record Log(HistorySource source, ClientLog format, List<String> firstLines) {
        Log {
            firstLines = List.copyOf(firstLines);
        }

        OpenLog open() throws IOException {
            return new OpenLog(source, format.reader(firstLines));
        }
    }

    /** The state of one log during the merge. */
    private record Merged(int position, OpenLog log, EventWriter events) {
        /** Reads ahead to the next entry, which determines the log's time. Returns false at the end of the log. */
        boolean advance() {
            Optional<Entry> next = log.peek();
            next.map(Entry::reader).filter(reader -> !reader.isEmpty()).ifPresent(events::polling);
            return next.isPresent();
        }
    }

    private MergedLogs(List<Log> logs, RowWriter writer) {
        this.logs = logs;
        this.writer = writer;
        this.out = new ImportedEvents(writer);
    }

    /** Writes the history. {@code contractOverrides} takes precedence over contract fields derived from the logs. */
    static HistoryImport.Result run(List<Log> logs, ObjectNode contractOverrides, RowWriter out) throws IOException {
        return new MergedLogs(logs, out).run(contractOverrides);
    }

    private HistoryImport.Result run(ObjectNode contractOverrides) throws IOException {
        Optional<ImportIndex> next = Optional.of(index);
        while (next.isPresent()) {
            index = next.get();
            for (Log log : logs) {
                scan(log);
            }
            next = nextIndex();
        }
        writer.row(header(contractOverrides));
        List<Long> firstSends = invokeUnloggedSends();
        merge(firstSends);
        if (out.count() == 0) {
            Log first = logs.get(0);
            String origin = first.format().source();
            throw first.source().error(0, "contains no record that was sent or read; it should come from " + origin);
        }
        List<String> notes = new ArrayList<>();
        index.notes().forEach((note, count) -> notes.add(count > 1 ? count + " times: " + note : note));
        return new HistoryImport.Result(out.count(), notes);
    }

    /** Returns the header: the strictest contract, modified by the tools' known behaviour and the overrides. */
    private ObjectNode header(ObjectNode contractOverrides) {
        String formats =
                logs.stream().map(log -> log.format().name()).distinct().collect(Collectors.joining(", "));
        ObjectNode contract = index.contractFields().deepCopy();
        contract.setAll(contractOverrides);
        ObjectNode header =
                ImportedEvents.header(formats, logs.stream().map(Log::source).toList(), contract);
        if (!index.hasSends()) {
            header.withObject("expect").put("sends", false);
        }
        return header;
    }

    private Optional<ImportIndex> nextIndex() {
        try {
            return index.next();
        } catch (MalformedEventException e) {
            throw logs.get(0).source().error(0, e.getMessage());
        }
    }

    private void scan(Log log) throws IOException {
        index.startLog();
        try (OpenLog open = log.open()) {
            while (open.peek().isPresent()) {
                if (open.isTimed()) {
                    firstNanos = Math.min(firstNanos, open.nanos());
                }
                open.reportNext(index);
            }
            if (open.skippedLines() > 0) {
                index.note(log.source().name() + ": " + open.skippedLines()
                        + " line(s) are not about records and were skipped");
            }
            open.compressionProblem().ifPresent(problem -> index.note(log.source().name() + ": " + problem));
            if (open.isTruncated()) {
                index.note(log.source().name() + ": the last line is truncated and was ignored");
            }
        }
    }

    /** Writes the invocations that the logs lack. Returns the process of each log's first such send. */
    private List<Long> invokeUnloggedSends() throws IOException {
        UnloggedSends unlogged = new UnloggedSends();
        List<Long> firstSends = new ArrayList<>();
        for (Log log : logs) {
            firstSends.add(out.count()); // so far, every event has its own process
            try (OpenLog open = log.open()) {
                while (open.peek().isPresent()) {
                    open.reportNext(unlogged);
                }
            }
        }
        if (index.hasSends()) {
            unlogged.invokeRemaining();
        }
        return firstSends;
    }

    private void merge(List<Long> firstSends) throws IOException {
        PriorityQueue<Merged> waiting = new PriorityQueue<>(
                Comparator.<Merged>comparingLong(merged -> merged.log.nanos()).thenComparingInt(Merged::position));
        List<OpenLog> open = new ArrayList<>();
        int replicas = 0;
        try {
            for (int i = 0; i < logs.size(); i++) {
                Log log = logs.get(i);
                open.add(log.open());
                replicas += log.format() instanceof DumpedLog ? 1 : 0;
                String group = index.hasOwnGroup(i) ? log.source().name() : GROUP;
                EventWriter events = new EventWriter(index, out, group, replicas, firstSends.get(i));
                Merged merged = new Merged(i, open.get(i), events);
                if (merged.advance()) {
                    waiting.add(merged);
                }
            }
            while (!waiting.isEmpty()) {
                Merged next = waiting.remove();
                if (next.log.isTimed()) {
                    out.advanceTo(next.log.nanos() - firstNanos);
                }
                next.log.reportNext(next.events);
                if (next.advance()) {
                    waiting.add(next);
                } else {
                    next.events.end();
                }
            }
        } finally {
            for (OpenLog log : open) {
                log.close();
            }
        }
    }

    /**
     * Writes the invocations of sends whose start is not logged. They come first in the history, each with its own
     * process, so that they imply no order. Processes are numbered in order of completion, which is how
     * {@link EventWriter} finds them.
     */
    private final class UnloggedSends implements ImportListener {
        private final ValueSets placeholders = new ValueSets();

        @Override
        public void acknowledged(String partition, long offset, String value, String recordKey) {
            invoke(index.resolveTopic(partition), value, recordKey);
        }

        @Override
        public void failed(String topic, String value, String recordKey, String error) {
            invoke(index.partitionOfFailed(topic, value), value, recordKey);
        }

        @Override
        public void read(String consumer, String partition, long first, long last, long count) {
            index.received(partition, first, last, count).stream()
                    .filter(record -> record.value().startsWith(ImportIndex.PLACEHOLDER))
                    .forEach(record -> placeholders.add(index.resolveTopic(partition), record.value()));
        }

        /** Writes the invocations of sends that no log mentions. They never complete. */
        void invokeRemaining() {
            long before = out.count();
            index.forEachUnlogged((partition, value) -> invoke(partition, value, ""));
            placeholders.forEach((partition, value) -> invoke(partition, value, ""));
            if (out.count() > before) {
                index.note((out.count() - before)
                        + " value(s) were read without a logged send: assumed to be sent, outcome unknown");
            }
        }

        private void invoke(String partition, String value, String recordKey) {
            Map<String, JsonNode> fields = recordKey.isEmpty()
                    ? Map.of()
                    : Map.of("record-keys", NODES.arrayNode().add(recordKey));
            out.event(out.newProcess(), EventType.INVOKE, "send", ImportedEvents.send(partition, value), fields);
        }
    }
}
