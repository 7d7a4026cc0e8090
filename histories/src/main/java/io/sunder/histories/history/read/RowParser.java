package io.sunder.histories.history.read;

import io.sunder.histories.history.HeaderJson;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.ApplicationFormat;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/** Parses a history into batches of events on a separate thread, so that parsing and visiting run in parallel. */
final class RowParser implements Runnable, Rows.Handler {
    private final HistorySource source;
    private final EventParser events;
    private final BlockingQueue<EventBatch> free;
    private final BlockingQueue<EventBatch> parsed;
    private EventBatch batch = new EventBatch();
    private boolean header;

    RowParser(
            HistorySource source,
            PartitionIds partitions,
            ValueIds values,
            BlockingQueue<EventBatch> free,
            BlockingQueue<EventBatch> parsed) {
        this.source = source;
        this.events = new EventParser(Rows.MAPPER, partitions, values);
        this.free = free;
        this.parsed = parsed;
    }

    /** Marks the final batch as the last one, unless the thread is interrupted. */
    @Override
    public void run() {
        try {
            try {
                Optional<String> truncation = Rows.read(source, this); // replaces the current batch while it runs
                batch.end(truncation);
            } catch (RuntimeException | Error e) { // any failure of this thread must reach the reading thread
                batch.end(e);
            }
            parsed.put(batch);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the reader no longer needs the remaining events
        }
    }

    @Override
    public int row(byte[] buffer, int from) {
        header = false;
        return events.parsePlain(buffer, from, batch.next());
    }

    @Override
    public void row(JsonParser parser, boolean first) {
        header = false;
        if (first) {
            Optional<HistoryHeader> found = first(BoundedTree.read(parser), events, batch.next());
            found.ifPresent(batch::setHeader);
            header = found.isPresent();
        } else {
            events.parse(parser, batch.next());
        }
    }

    @Override
    public void ended(long line) throws InterruptedException {
        if (header) {
            return;
        }
        batch.filled(line);
        if (batch.full()) {
            parsed.put(batch);
            batch = free.take();
            batch.clear();
        }
    }

    /** Returns the header if the first row is one. Otherwise parses the row into the event. */
    static Optional<HistoryHeader> first(JsonNode node, EventParser events, Event event) {
        if (node.has("format")) {
            try {
                HistoryHeader header = HeaderJson.read(node);
                if (header.application().isPresent()) {
                    ApplicationFormat.required(); // otherwise only its input would be checked, and could pass
                }
                events.header(header);
                return Optional.of(header);
            } catch (IllegalArgumentException | ArithmeticException e) {
                throw new MalformedEventException(String.valueOf(e.getMessage()));
            }
        }
        if (node.has("timestamp") && node.has("name") && !node.has("index")) {
            throw new MalformedEventException("is the output of a verifiable producer or consumer, not a history;"
                    + " convert it with 'sunder import'");
        }
        try (JsonParser tokens = Rows.MAPPER.treeAsTokens(node)) {
            tokens.nextToken();
            events.parse(tokens, event);
        }
        return Optional.empty();
    }

    /**
     * A reusable batch of events, passed from the parser thread to the visitor. Batches are few and small, so that they
     * all stay in the CPU cache.
     */
    static final class EventBatch {
        private static final int EVENTS = 64;
        private static final int MAX_RECORDS = 16_384;

        private final Event[] events = new Event[EVENTS];
        private final long[] lines = new long[EVENTS];
        private Optional<String> truncation = Optional.empty();
        private int size;
        private int records;
        private Optional<HistoryHeader> header = Optional.empty();
        private Optional<Throwable> failure = Optional.empty();
        private boolean last;

        EventBatch() {
            for (int i = 0; i < EVENTS; i++) {
                events[i] = new Event();
            }
        }

        void clear() {
            size = 0;
            records = 0;
            header = Optional.empty();
        }

        /** Returns the event to fill next. It becomes part of the batch when {@link #filled} is called. */
        Event next() {
            return events[size];
        }

        void filled(long line) {
            records += events[size].records();
            lines[size++] = line;
        }

        boolean full() {
            return size == EVENTS || records >= MAX_RECORDS;
        }

        int size() {
            return size;
        }

        Event event(int i) {
            return events[i];
        }

        /** Returns the line of the i-th event, counted from 1. */
        long line(int i) {
            return lines[i];
        }

        void setHeader(HistoryHeader found) {
            header = Optional.of(found);
        }

        /** Returns the header, if it precedes the events of this batch. */
        Optional<HistoryHeader> header() {
            return header;
        }

        /** Marks this as the last batch because the file ended, possibly truncated. */
        void end(Optional<String> reason) {
            last = true;
            truncation = reason;
        }

        /** Marks this as the last batch because an error occurred after its events. */
        void end(Throwable error) {
            last = true;
            failure = Optional.of(error);
        }

        boolean last() {
            return last;
        }

        Optional<Throwable> failure() {
            return failure;
        }

        /** For the last batch, returns the evidence that the file is truncated, if any. */
        Optional<String> truncation() {
            return truncation;
        }
    }
}
