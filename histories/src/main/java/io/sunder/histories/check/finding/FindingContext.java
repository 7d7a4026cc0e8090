package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import java.util.List;
import java.util.stream.Stream;

/** Describes the faults and elections near a finding. This is for the reader of a report, and decides nothing. */
final class FindingContext {
    private static final long MARGIN_NANOS = 1_000_000_000L;
    private static final long MAX_LENGTH_NANOS = 10_000_000_000L;
    private static final int MAX_ENTRIES = 6;

    private final HistoryIndex history;
    private final List<RecordedFault> faults;

    FindingContext(HistoryIndex history) {
        this.history = history;
        this.faults = history.faults().all();
    }

    /** Describes what happened between two events and shortly around them, for at most ten seconds from the first. */
    List<String> describe(String partition, long fromEvent, long toEvent) {
        long firstNanos = history.times().time(fromEvent);
        long fromNanos = firstNanos - MARGIN_NANOS;
        long toNanos = Math.min(history.times().time(toEvent), firstNanos + MAX_LENGTH_NANOS) + MARGIN_NANOS;
        Stream<String> nearFaults = faults.stream()
                .filter(fault -> fault.activeBetween(fromNanos, toNanos))
                .map(FindingContext::describe);
        Stream<String> nearElections = history.cluster().partition(partition).leaderChanges().stream()
                .filter(election -> election.nanos() >= fromNanos && election.nanos() <= toNanos)
                .map(Election::describe);
        return Stream.concat(nearFaults, nearElections).limit(MAX_ENTRIES).toList();
    }

    private static String describe(RecordedFault fault) {
        String end =
                fault.endTime().isPresent() ? EventTimes.seconds(fault.endTime().getAsLong()) : "the end";
        return "fault " + fault.describe() + " from " + EventTimes.seconds(fault.beginTime()) + " to " + end;
    }
}
