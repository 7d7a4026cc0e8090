package io.sunder.histories.history;

import io.sunder.histories.history.HistoryException.MalformedEventException;
import io.sunder.histories.history.RowParser.EventBatch;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Streams a history file of any size through a visitor, in memory that does not depend on it. A last line without a
 * newline that is no whole event is what a killed recorder leaves: a warning. Any other line that is no event, or no
 * event that can stand there, ends the reading with a {@link HistoryException}; blank lines are skipped. Rows are parsed
 * ahead on another thread; the visitor is called on the caller's.
 */
public final class HistoryReader {
    private static final int BATCHES_AHEAD = 3;

    private final HistorySource source;
    private final HistoryVisitor visitor;
    private final OpenOperations operations = new OpenOperations();
    private final BlockingQueue<EventBatch> free = new ArrayBlockingQueue<>(BATCHES_AHEAD + 2);
    private final BlockingQueue<EventBatch> parsed = new ArrayBlockingQueue<>(BATCHES_AHEAD + 2);
    private Optional<String> cutOff = Optional.empty();
    private long events;

    private HistoryReader(HistorySource source, HistoryVisitor visitor) {
        this.source = source;
        this.visitor = visitor;
        for (int i = 0; i < BATCHES_AHEAD; i++) {
            free.add(new EventBatch());
        }
    }

    /** Reads a file; see {@link #read(HistorySource, Keys, ValueNumbers, HistoryVisitor)}. */
    public static ReadSummary read(Path file, Keys keys, ValueNumbers values, HistoryVisitor visitor) {
        return read(HistorySource.of(file), keys, values, visitor);
    }

    /**
     * Reads a history.
     *
     * @param source JSON Lines or EDN, plain or compressed
     * @param keys numbers the keys that come up
     * @param values numbers the values that come up
     * @throws HistoryException if the file is missing, unreadable or malformed, or the thread was interrupted
     */
    public static ReadSummary read(HistorySource source, Keys keys, ValueNumbers values, HistoryVisitor visitor) {
        return new HistoryReader(source, visitor).read(keys, values);
    }

    private ReadSummary read(Keys keys, ValueNumbers values) {
        Thread parser = new Thread(new RowParser(source, keys, values, free, parsed), "history-parser");
        parser.setDaemon(true);
        parser.start();
        try {
            batches();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HistoryException(source.where(), 0, "reading was interrupted");
        } finally {
            parser.interrupt();
        }
        for (OpenOperation operation : operations.open()) {
            visitor.neverCompleted(operation);
        }
        return new ReadSummary(events, cutOff, cutOff.stream().toList());
    }

    private void batches() throws InterruptedException {
        boolean last = false;
        while (!last) {
            EventBatch batch = parsed.take();
            batch.header().ifPresent(visitor::header);
            for (int i = 0; i < batch.size(); i++) {
                try {
                    visit(batch.event(i), operations.accept(batch.event(i)), visitor);
                    events++;
                } catch (MalformedEventException e) {
                    throw new HistoryException(source.where(), batch.line(i), e.getMessage());
                }
            }
            batch.failure().ifPresent(HistoryReader::raise);
            cutOff = batch.cutOff();
            last = batch.last();
            free.put(batch);
        }
    }

    private static void raise(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) failure;
    }

    static void visit(Event event, @Nullable OpenOperation operation, HistoryVisitor visitor) {
        if (operation != null) {
            if (event.type() == EventType.INVOKE) {
                visitor.invoked(event, operation);
            } else {
                visitor.completed(event, operation);
            }
        } else if (event.process() == Event.NEMESIS) {
            visitor.nemesis(event);
        } else if (event.process() == Event.OBSERVER) {
            visitor.observed(event);
        } else if (event.kind() == OperationKind.REBALANCE) {
            visitor.rebalanced(event);
        } else {
            visitor.crashed(event);
        }
    }

    /**
     * What reading a file came to.
     *
     * @param events number of events, the header not counted
     * @param cutOff why the file is known to end before its time: its last line is torn, or its compressed stream
     * @param warnings what was odd and no error; being cut off among it
     */
    public record ReadSummary(long events, Optional<String> cutOff, List<String> warnings) {
        public ReadSummary {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * Matches completions with invocations, and holds a history to what makes it one: indexes that rise, single-threaded
     * processes, one completion per invocation, no process that goes on after an operation of unknown effect.
     */
    public static final class OpenOperations {
        private final Long2ObjectOpenHashMap<OpenOperation> byProcess = new Long2ObjectOpenHashMap<>();
        private final LongOpenHashSet ended = new LongOpenHashSet();
        private long lastIndex = -1;

        /**
         * Takes the next event.
         *
         * @return the operation that it opens or completes; null for rows of the nemesis and the observer, for a rebalance, and for
         *     a crash that was not invoked
         * @throws MalformedEventException if the event can't follow those before it
         */
        public @Nullable OpenOperation accept(Event event) {
            if (event.index() <= lastIndex) {
                throw new MalformedEventException(
                        "index " + event.index() + " does not rise: the event before it has index " + lastIndex);
            }
            lastIndex = event.index();
            if (event.process() < 0) {
                return null;
            }
            if (event.kind() == OperationKind.REBALANCE && event.type() == EventType.INFO) {
                requireAlive(event);
                OpenOperation around = byProcess.get(event.process());
                event.within = around == null || !around.open ? event.index() : around.invokeIndex;
                return null; // comes while a poll is open, and says nothing of it
            }
            return event.type() == EventType.INVOKE ? invoke(event) : complete(event);
        }

        private OpenOperation invoke(Event event) {
            requireAlive(event);
            OpenOperation operation = byProcess.get(event.process());
            if (operation == null) {
                operation = new OpenOperation(event.process());
                byProcess.put(event.process(), operation);
            } else if (operation.open) {
                throw new MalformedEventException("process " + event.process() + " invokes " + event.f() + " while its "
                        + operation.f + " of event " + operation.invokeIndex + " is still open");
            }
            operation.begin(event);
            return operation;
        }

        private @Nullable OpenOperation complete(Event event) {
            OpenOperation operation = byProcess.get(event.process());
            if (event.kind() == OperationKind.CRASH && (operation == null || !operation.open)) {
                requireAlive(event);
                end(event.process());
                return null;
            }
            if (operation == null || !operation.open) {
                requireAlive(event);
                throw new MalformedEventException("process " + event.process() + " completes " + event.f()
                        + " without having invoked it" + (operation == null ? "" : ", or completes it twice"));
            }
            if (!operation.f.equals(event.f())) {
                throw new MalformedEventException("process " + event.process() + " completes " + event.f()
                        + ", but what it invoked at event " + operation.invokeIndex + " was " + operation.f);
            }
            operation.open = false;
            operation.tell(event);
            if (event.type() == EventType.INFO) {
                end(event.process());
            }
            return operation;
        }

        private void requireAlive(Event event) {
            if (ended.contains(event.process())) {
                throw new MalformedEventException("process " + event.process()
                        + " goes on after an operation of unknown effect (info); its successor needs a new number");
            }
        }

        private void end(long process) {
            byProcess.remove(process);
            ended.add(process);
        }

        /** The operations that never completed, in no order. Call it after the last event. */
        public Collection<OpenOperation> open() {
            return byProcess.values().stream()
                    .filter(operation -> operation.open)
                    .toList();
        }
    }

    /**
     * Gets the rows of a history one after the other, those that it asks for. Events and operations are used again for the next row, so a visitor
     * copies what it keeps.
     */
    public interface HistoryVisitor {
        /** Comes first, if at all. */
        default void header(HistoryHeader header) {}

        default void invoked(Event event, OpenOperation operation) {}

        /** Called with the operation that the event completes; {@code event.type()} is ok, fail or info. */
        default void completed(Event event, OpenOperation operation) {}

        /** A client that is gone; nothing was invoked. */
        default void crashed(Event event) {}

        /** A member of a group was given keys, or lost some; its poll goes on. */
        default void rebalanced(Event event) {}

        default void nemesis(Event event) {}

        default void observed(Event event) {}

        /** Comes last, once for every operation that never completed. */
        default void neverCompleted(OpenOperation operation) {}
    }
}
