package io.sunder.histories.explain;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import java.util.Optional;

/** Finds and describes one event, and identifies its record if it has exactly one. */
final class EventLookup implements HistoryVisitor {
    /** Identifies a record by its partition id and value id. */
    record Candidate(int partition, long value) {}

    private final long targetIndex;
    private final ClientNames clients;
    private long highest = -1;
    private long below = -1;
    private long above = -1;
    private long records;
    private Optional<String> description = Optional.empty();
    private Optional<Candidate> candidate = Optional.empty();

    EventLookup(long targetIndex, ClientNames clients) {
        this.clients = clients;
        this.targetIndex = targetIndex;
    }

    /** Returns a description of the event, or empty if there is no such event. */
    Optional<String> description() {
        return description;
    }

    /** Returns the event's record if it has exactly one. */
    Optional<Candidate> only() {
        return records == 1 ? candidate : Optional.empty();
    }

    /** Returns the error message for an event that does not exist. */
    String notFoundMessage() {
        if (highest < 0) {
            return "the history has no events";
        }
        String near = above < 0
                ? "the last one is event " + highest
                : below < 0
                        ? "the first one is event " + above
                        : "the nearest ones are events " + below + " and " + above;
        return "the history has no event " + targetIndex + "; " + near;
    }

    private boolean visit(Event event) {
        highest = event.index();
        if (event.index() < targetIndex) {
            below = event.index();
        } else if (event.index() > targetIndex && above < 0) {
            above = event.index();
        }
        return event.index() == targetIndex;
    }

    private void record(int partition, long value) {
        records++;
        candidate = Optional.of(new Candidate(partition, value));
    }

    /** Visits an event without records. */
    private void visit(Event event, String text) {
        if (visit(event)) {
            describe(event, text);
        }
    }

    private void describe(Event event, String text) {
        description = Optional.of("event " + event.index() + " is " + text);
    }

    @Override
    public void invoked(Event event, OpenOperation operation) {
        operation.noteSends(event);
        if (visit(event)) {
            operation(event, operation, "invocation");
        }
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        if (visit(event)) {
            operation(event, operation, "completion (" + event.type().json() + ")");
        }
    }

    private void operation(Event event, OpenOperation operation, String part) {
        for (int note = 0; note < operation.notes(); note++) {
            record(operation.partition(note), operation.mark(note));
        }
        if (event.type() == EventType.OK) {
            for (int group = 0; group < event.groups(); group++) {
                for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
                    record(event.groupPartition(group), event.recordValue(i));
                }
            }
        }
        String many = records == 0 ? "no record" : records == 1 ? "one record" : records + " records";
        String client = clients.of(operation.kind(), event.process());
        describe(event, "the " + part + " of a " + operation.f() + " by " + client + ", with " + many);
    }

    @Override
    public void crashed(Event event) {
        visit(event, "the crash of " + clients.of(event.kind(), event.process()));
    }

    @Override
    public void nemesis(Event event) {
        visit(event, "a nemesis event (" + event.f() + "), with no record");
    }

    @Override
    public void observed(Event event) {
        visit(event, "an observer event, with no record");
    }
}
