package io.sunder.histories.explain;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.explain.Explainer.NoSuchRecordException;
import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.table.ClientOperation;
import io.sunder.histories.table.ClientOperation.Item;
import io.sunder.histories.table.ClientOperations;
import io.sunder.histories.verdict.Plurals;
import io.sunder.histories.verdict.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The operations of one client that overlap a span of time, each at its completion, and the faults of that span. */
public final class ClientTimeline {
    private static final int MAX_LISTED_CLIENTS = 20;

    private final String client;
    private final long fromNanos;
    private final long toNanos;
    private final Set<String> clients = new TreeSet<>();
    private final List<TimelineEntry> entries = new ArrayList<>();
    private long operations;
    private long sent;
    private long read;

    /** The number of polls without records that the last entry stands for. */
    private int emptyPolls;

    /**
     * Reads a history twice.
     *
     * @param client a name as {@link ClientNames} gives it, or a client id
     * @param toNanos inclusive; {@link Long#MAX_VALUE} for the end of the history
     * @throws NoSuchRecordException if no client has that name
     */
    public ClientTimeline(HistorySource source, String client, long fromNanos, long toNanos) {
        HistoryIndex history = HistoryIndex.of(source);
        this.client = ClientNames.ofClientId(client);
        this.fromNanos = fromNanos;
        this.toNanos = Math.min(toNanos, Math.max(fromNanos, history.times().lastTime()));
        ClientOperations.forEach(source, history, this::add);
        if (!clients.contains(this.client)) {
            // A client without an id has a space in its name, and is of less interest.
            String known = clients.stream()
                    .sorted(Comparator.comparing(name -> name.contains(" ")))
                    .limit(MAX_LISTED_CLIENTS)
                    .collect(Collectors.joining(", "));
            throw new NoSuchRecordException(Printable.line("the history has no client '" + client + "'; it has "
                    + (clients.isEmpty() ? "none" : known) + (clients.size() > MAX_LISTED_CLIENTS ? ", ..." : "")));
        }
        history.faults().all().forEach(this::add);
        entries.sort(Comparator.comparingLong(TimelineEntry::time).thenComparingLong(TimelineEntry::event));
    }

    private void add(RecordedFault fault) {
        long endNanos = fault.endTime().orElse(Long.MAX_VALUE);
        if (fault.beginTime() <= toNanos && endNanos >= fromNanos) {
            String name = "fault " + fault.describe();
            entries.add(new TimelineEntry(fault.beginIndex(), fault.beginTime(), Kind.FAULT, name + " is requested"));
            if (endNanos <= toNanos) {
                entries.add(
                        new TimelineEntry(fault.endIndex().orElseThrow(), endNanos, Kind.HEAL, name + " is healed"));
            }
        }
    }

    private void add(ClientOperation operation) {
        clients.add(operation.client());
        boolean completed = operation.completeEvent() >= 0;
        if (!operation.client().equals(client)
                || operation.invokedNanos() > toNanos
                || (completed && operation.completedNanos() < fromNanos)) {
            return;
        }
        operations++;
        long reads = count(operation, "read");
        read += reads;
        sent += count(operation, "send");
        boolean empty = operation.f().equals("poll") && operation.outcome() == EventType.OK && reads == 0;
        emptyPolls = empty ? emptyPolls + 1 : 0;
        if (emptyPolls > 1) {
            entries.remove(entries.size() - 1);
        }
        entries.add(new TimelineEntry(
                completed ? operation.completeEvent() : operation.invokeEvent(),
                completed ? operation.completedNanos() : operation.invokedNanos(),
                !completed ? Kind.INVOKED : reads > 0 ? Kind.READ : Kind.COMPLETED,
                empty ? Plurals.counted(emptyPolls, "poll") + " without records" : describe(operation)));
    }

    private static long count(ClientOperation operation, String action) {
        return operation.items().stream()
                .filter(item -> item.value().isPresent() && item.action().equals(action))
                .count();
    }

    private static String describe(ClientOperation operation) {
        String outcome = switch (operation.outcome()) {
            case OK, INVOKE -> "";
            case FAIL -> " failed";
            case INFO -> operation.invokeEvent() == operation.completeEvent() ? "" : " with an unknown outcome";
        };
        StringJoiner parts = new StringJoiner(", ", ": ", "").setEmptyValue("");
        List<Item> items = operation.items();
        int first = 0;
        for (int i = 1; i <= items.size(); i++) {
            if (i == items.size() || !follows(items.get(i), items.get(i - 1))) {
                String action = items.get(first).action();
                parts.add((action.equals(operation.f()) ? "" : action + " ") + describe(items.subList(first, i)));
                first = i;
            }
        }
        return operation.f()
                + (operation.finalRead() ? " of the final read" : "")
                + outcome
                + parts
                + (operation.error().isEmpty()
                        ? ""
                        : " (" + operation.error().lines().findFirst().orElse("") + ")");
    }

    /** Returns whether a record has the offset after another one, or both have none. */
    private static boolean follows(Item item, Item previous) {
        return item.action().equals(previous.action())
                && item.partition().equals(previous.partition())
                && item.offset() == (previous.offset() < 0 ? previous.offset() : previous.offset() + 1);
    }

    private static String describe(List<Item> run) {
        Item first = run.get(0);
        if (run.size() == 1) {
            return first.partition()
                    + (first.offset() < 0 ? "" : " offset " + first.offset())
                    + first.value().map(value -> " value " + value).orElse("");
        }
        return first.offset() < 0
                ? run.size() + " records of " + first.partition()
                : first.partition() + " offsets " + first.offset() + " to " + (first.offset() + run.size() - 1);
    }

    private String headline() {
        return client + " from " + EventTimes.seconds(fromNanos) + " to " + EventTimes.seconds(toNanos) + ": "
                + Plurals.counted(operations, "operation") + ", " + Plurals.counted(sent, "record") + " sent, "
                + Plurals.counted(read, "record") + " read";
    }

    /** Returns the lines for a terminal, each terminated by {@code \n}. */
    public String toText() {
        StringBuilder text = new StringBuilder(Printable.line(headline())).append("\n\n");
        Explanation.timeline(text, entries);
        return text.toString();
    }

    /** Returns one line of JSON, whose {@code happened} has the form of {@link Explanation#toJson}. */
    public String toJson() {
        ObjectNode node = JsonNodeFactory.instance.objectNode().put("format", "sunder-explain-client/1");
        node.put("client", client).put("from", fromNanos).put("to", toNanos);
        node.put("operations", operations).put("sent", sent).put("read", read);
        Explanation.entries(node.putArray("happened"), entries);
        return node.toString();
    }
}
