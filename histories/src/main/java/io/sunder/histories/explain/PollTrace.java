package io.sunder.histories.explain;

import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.explain.RecordFinder.Subject;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongLinkedOpenHashSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Collects the polls that returned the subject's values or other values at its offsets, or skipped its offsets. */
final class PollTrace {
    private static final int FIRST = 5;
    private static final int LAST = 3;

    private final Subject subject;
    private final LongFunction<String> describeValue;
    private final ClientNames clients;
    private final long[] offsets;
    private final Sample reads = new Sample(FIRST, LAST, "polls that returned the record");
    private final Sample others = new Sample(FIRST, LAST, "polls that returned another value at the offset");
    private final Sample skips = new Sample(FIRST, LAST, "polls that skipped the record");
    private final Long2ObjectOpenHashMap<Position> positions = new Long2ObjectOpenHashMap<>();
    private final Optional<PartitionFinalRead> finalRead;
    private final LongLinkedOpenHashSet finalReadValues = new LongLinkedOpenHashSet();

    /** The position of a process in the partition. */
    private static final class Position {
        private static final long NO_OFFSET = -1;
        private long last = NO_OFFSET;
        private long event = NO_OFFSET;
        private boolean fromBeginning;
        private boolean hasAssignment;

        private void reset(boolean toBeginning) {
            last = NO_OFFSET;
            event = NO_OFFSET;
            fromBeginning = toBeginning;
            hasAssignment = true;
        }
    }

    PollTrace(
            Subject subject,
            LongFunction<String> describeValue,
            ClientNames clients,
            Optional<PartitionFinalRead> finalRead) {
        this.clients = clients;
        this.subject = subject;
        this.describeValue = describeValue;
        this.offsets = subject.sortedOffsets();
        this.finalRead = finalRead;
    }

    List<TimelineEntry> entries() {
        List<TimelineEntry> all = new ArrayList<>(reads.entries());
        all.addAll(others.entries());
        all.addAll(skips.entries());
        return all;
    }

    /** Describes the subject's values that the final read returned. */
    String finalReadValues() {
        return finalReadValues.isEmpty()
                ? "no copy of the record"
                : finalReadValues.longStream().mapToObj(describeValue).collect(Collectors.joining(" and "));
    }

    void assigned(Event event) {
        boolean keeps = event.kind() == OperationKind.ASSIGN
                && event.type() == EventType.OK
                && !event.seekToBeginning()
                && IntStream.range(0, event.partitionCount()).anyMatch(i -> event.partition(i) == subject.partition());
        if (event.type() != EventType.FAIL && !(keeps && position(event.process()).last != Position.NO_OFFSET)) {
            position(event.process()).reset(event.type() == EventType.OK && event.seekToBeginning());
        }
    }

    void completed(Event event, OpenOperation operation) {
        for (int group = 0; group < event.groups(); group++) {
            if (event.groupPartition(group) == subject.partition()) {
                group(event, event.groupStart(group), event.groupEnd(group));
            }
        }
        boolean anywhere = event.type() == EventType.INFO || operation.kind() == OperationKind.TXN;
        if (event.type() != EventType.OK && anywhere) { // the client may or may not have rewound
            position(event.process()).reset(false);
        }
    }

    private Position position(long process) {
        return positions.computeIfAbsent(process, p -> new Position());
    }

    private void group(Event event, int first, int end) {
        Position position = position(event.process());
        for (int i = first; i < end; i++) {
            long offset = event.recordOffset(i);
            long value = event.recordValue(i);
            if (subject.values().contains(value)) {
                if (finalRead.isPresent()
                        && finalRead.get().process() == event.process()
                        && finalRead.get().requestEvent() < event.index()) {
                    finalReadValues.add(value);
                }
                read(reads, event, offset, value);
            } else if (subject.offsets().contains(offset)) {
                read(others, event, offset, value);
            }
            checkSkip(event, position, offset, i > first);
            position.last = Math.max(position.last, offset);
        }
        position.event = event.index();
    }

    private void read(Sample sample, Event event, long offset, long value) {
        String aborted = event.type() == EventType.FAIL ? ", in a transaction that aborted" : "";
        sample.add(
                clients.consumer(event.process()),
                event,
                Kind.READ,
                "read " + describeValue.apply(value) + " at offset " + offset + aborted);
    }

    /** Records a skip if the step from a reader's position to its next offset passes one of the subject's offsets. */
    private void checkSkip(Event event, Position position, long next, boolean withinPoll) {
        for (long offset : offsets) {
            if (offset > position.last && offset < next) {
                String evidence = describeSkip(position, next, withinPoll);
                if (!evidence.isEmpty()) {
                    skips.add(
                            clients.consumer(event.process()),
                            event,
                            Kind.PASSED,
                            "skipped offset " + offset + ": " + evidence);
                }
            }
        }
    }

    private static String describeSkip(Position position, long next, boolean withinPoll) {
        if (position.last != Position.NO_OFFSET) {
            return "it read offset " + position.last + (withinPoll ? "" : " (event " + position.event + ")")
                    + " and then " + next;
        }
        if (position.fromBeginning) {
            return "it read from the beginning, and the first offset it received was " + next;
        }
        return position.hasAssignment
                ? ""
                : "it has no recorded assignment, and the first offset it received was " + next;
    }
}
