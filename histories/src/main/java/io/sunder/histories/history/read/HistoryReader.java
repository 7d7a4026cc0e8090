package io.sunder.histories.history.read;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.RowParser.EventBatch;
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
 * Streams a history of any size to a visitor in constant memory. An incomplete last line without a newline, as left by
 * a killed recorder, is missing evidence. So is an invalid or inconsistent event of Jepsen; any other causes a {@code
 * HistoryException}. Blank lines are skipped. A background thread parses ahead; the visitor is called on the caller's
 * thread.
 */
public final class HistoryReader {
    private static final int BATCHES_AHEAD = 3;

    private final HistorySource source;
    private final HistoryVisitor visitor;
    private final OpenOperations operations = new OpenOperations();
    private final BlockingQueue<EventBatch> free = new ArrayBlockingQueue<>(BATCHES_AHEAD + 2);
    private final BlockingQueue<EventBatch> parsed = new ArrayBlockingQueue<>(BATCHES_AHEAD + 2);
    private Optional<String> truncation = Optional.empty();
    private long events;

    private HistoryReader(HistorySource source, HistoryVisitor visitor) {
        this.source = source;
        this.visitor = visitor;
        for (int i = 0; i < BATCHES_AHEAD; i++) {
            free.add(new EventBatch());
        }
    }

    /** Reads a file; see {@link #read(HistorySource, PartitionIds, ValueIds, HistoryVisitor)}. */
    public static ReadSummary read(Path file, PartitionIds partitions, ValueIds values, HistoryVisitor visitor) {
        return read(HistorySource.of(file), partitions, values, visitor);
    }

    /**
     * Reads a history.
     *
     * @param source JSON Lines or EDN, optionally compressed
     * @param partitions assigns ids to the partitions
     * @param values assigns ids to the values
     * @throws HistoryException if the file is missing, unreadable or malformed, or the thread is interrupted
     */
    public static ReadSummary read(
            HistorySource source, PartitionIds partitions, ValueIds values, HistoryVisitor visitor) {
        return new HistoryReader(source, visitor).read(partitions, values);
    }

    private ReadSummary read(PartitionIds partitions, ValueIds values) {
        Thread parser = new Thread(new RowParser(source, partitions, values, free, parsed), "history-parser");
        parser.setDaemon(true);
        parser.start();
        try {
            batches();
        } catch (InterruptedException e) {
            throw source.interrupted();
        } finally {
            parser.interrupt();
        }
        for (OpenOperation operation : operations.open()) {
            visitor.neverCompleted(operation);
        }
        return operations.summary(events, truncation);
    }

    private void batches() throws InterruptedException {
        boolean last = false;
        while (!last) {
            EventBatch batch = parsed.take();
            batch.header().ifPresent(operations::header);
            batch.header().ifPresent(visitor::header);
            for (int i = 0; i < batch.size(); i++) {
                try {
                    visit(batch.event(i), operations.accept(batch.event(i), batch.line(i)), visitor);
                    events++;
                } catch (MalformedEventException e) {
                    throw source.error(batch.line(i), e.getMessage());
                }
            }
            batch.failure().ifPresent(HistoryReader::rethrow);
            truncation = batch.truncation();
            last = batch.last();
            free.put(batch);
        }
    }

    private static void rethrow(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) failure;
    }

    static void visit(Event event, @Nullable OpenOperation operation, HistoryVisitor visitor) {
        if (event.isSkipped()) {
            return;
        } else if (operation != null) {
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
     * The result of reading a history.
     *
     * @param events the number of events, excluding the header
     * @param truncation the evidence that the last line or the compressed stream is truncated, if any
     * @param missing the events that the file lacks, which include those that a truncation has removed
     */
    public record ReadSummary(long events, Optional<String> truncation, List<MissingEvidence> missing) {
        public ReadSummary {
            missing = List.copyOf(missing);
        }
    }

    /**
     * Matches completions with invocations and validates the history: indexes increase, a process has one open
     * operation at a time, an invocation completes at most once, and no process continues after an {@code info}.
     */
    public static final class OpenOperations {
        private final Long2ObjectOpenHashMap<OpenOperation> byProcess = new Long2ObjectOpenHashMap<>();
        private final LongOpenHashSet retiredProcesses = new LongOpenHashSet();
        private final Completeness completeness = new Completeness();
        private long lastIndex = -1;
        private boolean foreign;

        /** Sets the header of the history, which decides what becomes of an inconsistent event. */
        public void header(HistoryHeader header) {
            foreign = header.foreign();
            completeness.header(header);
        }

        /** Returns the summary of a history whose events have all been accepted. */
        ReadSummary summary(long events, Optional<String> truncation) {
            return new ReadSummary(events, truncation, completeness.missing(truncation));
        }

        /**
         * Processes the next event.
         *
         * @return the operation that the event invokes or completes; null for a nemesis or observer event, a rebalance,
         *     or a crash without an invocation
         * @throws MalformedEventException if the event is inconsistent with earlier events
         */
        public @Nullable OpenOperation accept(Event event) {
            return accept(event, 0);
        }

        /** In a foreign history, an event that cannot be used ends the operation of its process, or is skipped. */
        @Nullable
        OpenOperation accept(Event event, long line) {
            if (event.isSkipped() && event.index() <= lastIndex) {
                completeness.unusable(event, line, String.valueOf(event.error));
                return null;
            } else if (event.index() <= lastIndex) {
                throw new MalformedEventException(
                        "index " + event.index() + " does not increase: the previous event has index " + lastIndex);
            }
            completeness.event(event, lastIndex);
            lastIndex = event.index();
            try {
                return match(event);
            } catch (MalformedEventException e) {
                if (!foreign) {
                    throw e;
                }
                completeness.unusable(event, line, e.getMessage());
                event.skip(e.getMessage());
                OpenOperation operation = byProcess.get(event.process());
                return operation != null && operation.open ? endUnknown(event, operation, "unusable event") : null;
            }
        }

        /** The process may continue, because it has not seen an unknown outcome itself. */
        private static OpenOperation endUnknown(Event event, OpenOperation operation, String reason) {
            event.leaveUnknown(operation, reason);
            operation.open = false;
            operation.mergeInto(event);
            return operation;
        }

        private @Nullable OpenOperation match(Event event) {
            if (event.isSkipped()) {
                throw new MalformedEventException(String.valueOf(event.error));
            }
            if (event.process() < 0) {
                return null;
            }
            if (event.kind() == OperationKind.REBALANCE && event.type() == EventType.INFO) {
                requireAlive(event);
                OpenOperation enclosing = byProcess.get(event.process());
                event.enclosingInvokeIndex =
                        enclosing == null || !enclosing.open ? event.index() : enclosing.invokeIndex;
                return null; // a rebalance occurs during a poll and does not complete it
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
            operation.start(event);
            return operation;
        }

        private @Nullable OpenOperation complete(Event event) {
            OpenOperation operation = byProcess.get(event.process());
            if (event.kind() == OperationKind.CRASH && (operation == null || !operation.open)) {
                requireAlive(event);
                retire(event.process());
                return null;
            }
            if (operation == null || !operation.open) {
                requireAlive(event);
                throw new MalformedEventException("process " + event.process() + " completes " + event.f()
                        + " without having invoked it" + (operation == null ? "" : ", or completes it twice"));
            }
            if (!operation.f.equals(event.f())) {
                throw new MalformedEventException("process " + event.process() + " completes " + event.f()
                        + ", but the operation that it invoked at event " + operation.invokeIndex + " was "
                        + operation.f);
            }
            if (event.kind() == OperationKind.POLL && event.type() == EventType.OK && !event.hasPollResults) {
                if (!foreign) {
                    throw EventParser.withoutResult(event);
                }
                return endUnknown(event, operation, "ok without a result"); // Maelstrom's final polls
            }
            operation.open = false;
            operation.mergeInto(event);
            if (event.type() == EventType.INFO) {
                retire(event.process());
            }
            return operation;
        }

        private void requireAlive(Event event) {
            if (retiredProcesses.contains(event.process())) {
                throw new MalformedEventException(
                        "process " + event.process()
                                + " continues after an operation with an unknown outcome (info); it must use a new process number");
            }
        }

        private void retire(long process) {
            byProcess.remove(process);
            retiredProcesses.add(process);
        }

        /** Returns the operations that never completed, in no particular order. Call this after the last event. */
        public Collection<OpenOperation> open() {
            return byProcess.values().stream()
                    .filter(operation -> operation.open)
                    .toList();
        }
    }

    /**
     * Receives the events of a history in order. Event and operation instances are reused, so a visitor must copy any
     * data that it keeps.
     */
    public interface HistoryVisitor {
        /** Called before any event, if the history has a header. */
        default void header(HistoryHeader header) {}

        default void invoked(Event event, OpenOperation operation) {}

        /** Called for an ok, fail or info event, with the operation that it completes. */
        default void completed(Event event, OpenOperation operation) {}

        /** Called when a client crashes without an open operation. */
        default void crashed(Event event) {}

        /** Called when a group member gains or loses partitions. Its poll remains open. */
        default void rebalanced(Event event) {}

        default void nemesis(Event event) {}

        default void observed(Event event) {}

        /** Called after the last event, once for every operation that never completed. */
        default void neverCompleted(OpenOperation operation) {}
    }
}
