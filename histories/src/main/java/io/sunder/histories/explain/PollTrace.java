package io.sunder.histories.explain;

import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.position.ConsumerPosition;
import io.sunder.histories.check.position.PositionSteps;
import io.sunder.histories.check.position.TrackedConsumer;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.explain.RecordFinder.Subject;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.longs.LongLinkedOpenHashSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Collects the polls that returned the subject's values or other values at its offsets, or skipped its offsets. */
final class PollTrace implements PositionSteps {
    private static final int FIRST = 5;
    private static final int LAST = 3;

    private final Subject subject;
    private final LongFunction<String> describeValue;
    private final ClientNames clients;
    private final long[] offsets;
    private final Sample reads = new Sample(FIRST, LAST, "polls that returned the record");
    private final Sample others = new Sample(FIRST, LAST, "polls that returned another value at the offset");
    private final Sample skips = new Sample(FIRST, LAST, "polls that skipped the record");
    private final Optional<PartitionFinalRead> finalRead;
    private final LongLinkedOpenHashSet finalReadValues = new LongLinkedOpenHashSet();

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

    @Override
    public void received(TrackedConsumer consumer, ConsumerPosition at, Event event, int group, long invokeEvent) {
        if (at.partition() != subject.partition()) {
            return;
        }
        if (!at.isAssigned() && at.pollEvent() == EventIndex.NONE) {
            long first = event.groupLowestOffset(group);
            skipped(event, 0, first, "it has no recorded assignment, and the first offset it received was " + first);
        }
        for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
            long offset = event.recordOffset(i);
            long value = event.recordValue(i);
            if (subject.values().contains(value)) {
                if (finalRead
                        .filter(read -> read.includesPoll(event.process(), event.index()))
                        .isPresent()) {
                    finalReadValues.add(value);
                }
                read(reads, event, offset, value);
            } else if (subject.offsets().contains(offset)) {
                read(others, event, offset, value);
            }
        }
    }

    private void read(Sample sample, Event event, long offset, long value) {
        String aborted = event.type() == EventType.FAIL ? ", in a transaction that aborted" : "";
        sample.add(
                clients.consumer(event.process()),
                event,
                Kind.READ,
                "read " + describeValue.apply(value) + " at offset " + offset + aborted);
    }

    @Override
    public void jumped(TrackedConsumer consumer, ConsumerPosition at, Jump jump, Event poll) {
        if (at.partition() == subject.partition()) {
            String before = at.pollEvent() == EventIndex.NONE
                    ? "it read from the beginning, and the first offset it received was "
                    : "it read offset " + jump.from() + (jump.withinPoll() ? "" : " (event " + jump.fromEvent() + ")")
                            + " and then ";
            skipped(poll, jump.from() + 1, jump.to(), before + jump.to());
        }
    }

    @Override
    public void skippedRetry(
            TrackedConsumer consumer, ConsumerPosition at, SkippedRetry skip, boolean movable, Event poll) {
        if (at.partition() == subject.partition()) {
            skipped(
                    poll,
                    skip.from(),
                    skip.to(),
                    "it aborted (event " + skip.abortEvent() + ") and then read " + skip.offset());
        }
    }

    /** Records a skip for each of the subject's offsets from {@code from} (inclusive) to {@code to} (exclusive). */
    private void skipped(Event poll, long from, long to, String evidence) {
        for (long offset : offsets) {
            if (from <= offset && offset < to) {
                skips.add(
                        clients.consumer(poll.process()),
                        poll,
                        Kind.PASSED,
                        "skipped offset " + offset + ": " + evidence);
            }
        }
    }
}
