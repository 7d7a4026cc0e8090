package io.sunder.histories.explain;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.position.Consumers;
import io.sunder.histories.check.position.PositionTracker;
import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.explain.RecordFinder.Subject;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ObserverEvent;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.ValueIds;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The second pass: collects the timeline of the values and offsets of a {@link Subject}. */
final class Trace implements HistoryVisitor {
    /** Maximum number of send events to keep at each end. Only many values at one offset can exceed it. */
    private static final int MAX_SENDS = 40;

    private static final int MAX_STATE_CHANGES = 10_000;

    private final Subject subject;
    private final ValueIds values;
    private final ClientNames clients;
    private final PollTrace polls;
    private final CitedOperations cited;
    private final PositionTracker positions;
    private final List<TimelineEntry> stateChanges = new ArrayList<>();
    private final Sample sends = new Sample(MAX_SENDS, MAX_SENDS, "send events");
    private final Sample endOffsets = new Sample(2, 1, "end-offset responses that include the record");
    private final Sample shortEndOffsets = new Sample(3, 2, "end-offset responses that exclude the record");
    private final long highestOffset;
    private final Acks usualAcks;

    /** The values that were sent with {@code acks=0}. */
    private final LongSet onlySent = new LongOpenHashSet();

    private final Optional<PartitionFinalRead> finalRead;
    private long finalReadTime;
    private long lastTime;
    private String lastState = "";

    Trace(Subject subject, HistoryIndex history, CitedOperations cited) {
        this.subject = subject;
        this.cited = cited;
        this.values = history.values();
        this.clients = history.clients();
        this.usualAcks = history.contracts(subject.partitionName()).weakest().acks();
        this.finalRead = history.finalRead(subject.partition());
        this.polls = new PollTrace(subject, this::describeValue, clients, finalRead);
        this.positions = new PositionTracker(
                new Consumers(), history.partitionIds(), history.faults(), history.clients(), polls);
        history.header().ifPresent(positions::header);
        long[] offsets = subject.sortedOffsets();
        this.highestOffset = offsets.length == 0 ? Event.UNKNOWN_OFFSET : offsets[offsets.length - 1];
    }

    /** Returns all entries, unsorted. */
    List<TimelineEntry> entries() {
        List<TimelineEntry> all = new ArrayList<>(sends.entries());
        all.addAll(polls.entries());
        all.addAll(endOffsets.entries());
        all.addAll(shortEndOffsets.entries());
        return all;
    }

    /** Returns the observed state changes of the partition, in order. */
    List<TimelineEntry> stateChanges() {
        return stateChanges;
    }

    /** Describes the subject's values that the final read returned. */
    String finalReadValues() {
        return polls.finalReadValues();
    }

    /** Returns when the final read received its end offset, in nanoseconds since start. */
    long finalReadTime() {
        return finalReadTime;
    }

    private String describeValue(long value) {
        return "value " + (values.isInteger(value) ? values.text(value) : '"' + values.text(value) + '"');
    }

    @Override
    public void invoked(Event event, OpenOperation operation) {
        lastTime = event.time();
        for (int i = 0; i < event.sends(); i++) {
            if (event.sendPartition(i) == subject.partition()
                    && subject.values().contains(event.sendValue(i))) {
                operation.note(event.sendPartition(i), i, event.sendValue(i));
                if (event.acks().orElse(usualAcks) == Acks.NONE) {
                    onlySent.add(event.sendValue(i));
                }
                String txn = event.kind() == OperationKind.TXN
                        ? " in a transaction" + (event.sends() == 1 ? "" : " with " + (event.sends() - 1) + " more")
                        : "";
                sends.add(
                        clients.producer(event.process()),
                        event,
                        Kind.INVOKED,
                        "sends " + describeValue(event.sendValue(i)) + txn);
            }
        }
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        lastTime = event.time();
        for (int note = 0; note < operation.notes(); note++) {
            boolean txn = operation.kind() == OperationKind.TXN;
            sends.add(
                    clients.producer(event.process()),
                    event,
                    Kind.COMPLETED,
                    describeOutcome(event, txn, operation.mark(note)));
        }
        if (finalRead.isPresent() && finalRead.get().responseEvent() == event.index()) {
            finalReadTime = event.time(); // the final read has an entry of its own
        } else if (event.kind() == OperationKind.END_OFFSETS && event.type() == EventType.OK) {
            completedEndOffsets(event);
        }
        cited.completed(event, operation);
        positions.completed(event, operation);
    }

    @Override
    public void rebalanced(Event event) {
        positions.rebalanced(event);
    }

    private String describeOutcome(Event event, boolean txn, long value) {
        long offset = event.offsetOfSent(subject.partition(), value);
        return switch (event.type()) {
            case OK ->
                (txn ? "committed " : onlySent.contains(value) ? "has sent " : "received the acknowledgement of ")
                        + describeValue(value)
                        + (offset == Event.UNKNOWN_OFFSET ? ", without an offset" : " at offset " + offset);
            case FAIL ->
                (txn ? "aborted the transaction with " : "failed to send ") + describeValue(value)
                        + ": the write certainly had no effect";
            case INFO ->
                "received no definite result for " + describeValue(value)
                        + ": it may have been written, or be written later";
            case INVOKE -> throw new IllegalStateException("an invocation is not a completion");
        };
    }

    private void completedEndOffsets(Event event) {
        for (int i = 0; i < event.partitionCount(); i++) {
            long end = event.endOffset(i);
            if (event.partition(i) != subject.partition() || end == Event.UNKNOWN_OFFSET || highestOffset < 0) {
                continue;
            }
            String action = "received end offset " + end;
            if (end > highestOffset) {
                endOffsets.add(clients.consumer(event.process()), event, Kind.END_OFFSET, action);
            } else {
                shortEndOffsets.add(
                        clients.consumer(event.process()),
                        event,
                        Kind.END_OFFSET,
                        action + ", which does not include offset " + highestOffset);
            }
        }
    }

    @Override
    public void crashed(Event event) {
        positions.crashed(event);
        lastTime = event.time();
    }

    @Override
    public void nemesis(Event event) {
        lastTime = event.time();
    }

    @Override
    public void observed(Event event) {
        lastTime = event.time();
        if (event.observed() instanceof ObserverEvent.PartitionReports all
                && all.source() != ObserverEvent.Source.CONTROLLER
                && all.reports().get(new PartitionName(subject.partitionName())) instanceof Leadership entry) {
            String state = describeState(entry);
            if (!state.equals(lastState) && stateChanges.size() < MAX_STATE_CHANGES) {
                stateChanges.add(new TimelineEntry(
                        event.index(), event.time(), Kind.CLUSTER, subject.partitionName() + " has " + state));
                lastState = state;
            }
        }
    }

    @Override
    public void neverCompleted(OpenOperation operation) {
        for (int note = 0; note < operation.notes(); note++) {
            String text = "the send of " + describeValue(operation.mark(note)) + " never completed";
            sends.add(operation.process(), operation.invokeIndex(), lastTime, Kind.COMPLETED, text);
        }
    }

    private static String describeState(Leadership state) {
        String isr = state.isr().stream().map(String::valueOf).collect(Collectors.joining(","));
        return (state.leader() >= 0 ? "leader " + state.leader() : "no leader")
                + (state.epoch() >= 0 ? ", epoch " + state.epoch() : "")
                + ", ISR " + (isr.isEmpty() ? "empty" : isr);
    }
}
