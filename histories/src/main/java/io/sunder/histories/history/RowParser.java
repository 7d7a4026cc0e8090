package io.sunder.histories.history;

import io.sunder.histories.history.HistoryException.MalformedEventException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/**
 * Parses a history row by row into batches, on a thread of its own, so that whoever collects from the events need not wait
 * for the parser, nor the parser for them.
 */
final class RowParser implements Runnable, Rows.Handler {
    private final HistorySource source;
    private final EventParser events;
    private final BlockingQueue<EventBatch> free;
    private final BlockingQueue<EventBatch> parsed;
    private EventBatch batch = new EventBatch();
    private boolean header;

    RowParser(
            HistorySource source,
            Keys keys,
            ValueNumbers values,
            BlockingQueue<EventBatch> free,
            BlockingQueue<EventBatch> parsed) {
        this.source = source;
        this.events = new EventParser(Rows.MAPPER, keys, values);
        this.free = free;
        this.parsed = parsed;
    }

    /** Ends with a batch that says so, unless the thread is interrupted. */
    @Override
    public void run() {
        try {
            try {
                Optional<String> cutOff = Rows.read(source, this); // meanwhile the batch is another one
                batch.end(cutOff);
            } catch (RuntimeException | Error e) { // whatever ends this thread must reach the other one
                batch.end(e);
            }
            parsed.put(batch);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // nobody wants the rest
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

    /** The first row may be the header; a tree is cheap here and tells. Else it goes into the event. */
    static Optional<HistoryHeader> first(JsonNode node, EventParser events, Event event) {
        if (node.has("format")) {
            try {
                return Optional.of(HistoryHeader.ofJson(node));
            } catch (IllegalArgumentException | ArithmeticException e) {
                throw new MalformedEventException(String.valueOf(e.getMessage()));
            }
        }
        if (node.has("timestamp") && node.has("name") && !node.has("index")) {
            throw new MalformedEventException("is the output of a verifiable producer or consumer and not a history;"
                    + " 'sunder import' makes one of it");
        }
        try (JsonParser tokens = Rows.MAPPER.treeAsTokens(node)) {
            tokens.nextToken();
            events.parse(tokens, event);
        }
        return Optional.empty();
    }

    /**
     * Some rows on their way from the parsing thread to the visitor; used again and again. Few and small, so that all batches
     * stay in the processor's cache.
     */
    static final class EventBatch {
        private static final int EVENTS = 64;
        private static final int MOST_RECORDS = 16_384;

        private final Event[] events = new Event[EVENTS];
        private final long[] lines = new long[EVENTS];
        private Optional<String> cutOff = Optional.empty();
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

        /** The event to fill next; it counts after {@link #filled}. */
        Event next() {
            return events[size];
        }

        void filled(long line) {
            records += events[size].records();
            lines[size++] = line;
        }

        boolean full() {
            return size == EVENTS || records >= MOST_RECORDS;
        }

        int size() {
            return size;
        }

        Event event(int i) {
            return events[i];
        }

        /** The line of the i-th event, counted from 1. */
        long line(int i) {
            return lines[i];
        }

        void setHeader(HistoryHeader found) {
            header = Optional.of(found);
        }

        /** The header, in the batch whose events follow it. */
        Optional<HistoryHeader> header() {
            return header;
        }

        /** No batch comes after this one, because the file ended, before its time or not. */
        void end(Optional<String> reason) {
            last = true;
            cutOff = reason;
        }

        /** No batch comes after this one, because of an error behind its events. */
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

        /** In the last batch: why the file is known to end before its time. */
        Optional<String> cutOff() {
            return cutOff;
        }
    }
}
