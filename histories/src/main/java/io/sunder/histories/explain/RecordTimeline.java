package io.sunder.histories.explain;

import io.sunder.histories.check.finding.ApplicationChecker;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.LogTruncation;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.explain.RecordFinder.Subject;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.read.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Merges faults, elections and the final read into a record's timeline. */
final class RecordTimeline {
    private static final long CONTEXT_MARGIN_NANOS = 1_000_000_000L;
    private static final int FIRST = 12;
    private static final int LAST = 4;

    private final HistoryIndex historyIndex;
    private final Subject subject;
    private final List<TimelineEntry> all;
    private final long from;
    private final long to;

    private RecordTimeline(Trace trace, HistoryIndex historyIndex, Subject subject) {
        this.historyIndex = historyIndex;
        this.subject = subject;
        this.all = new ArrayList<>(trace.entries());
        historyIndex.finalRead(subject.partition()).ifPresent(read -> finalRead(trace, read));
        this.from = all.stream()
                        .filter(entry -> entry.kind() != Kind.END_OFFSET && entry.kind() != Kind.OMITTED)
                        .mapToLong(TimelineEntry::time)
                        .min()
                        .orElse(0)
                - CONTEXT_MARGIN_NANOS;
        this.to = all.stream().mapToLong(TimelineEntry::time).max().orElse(0) + CONTEXT_MARGIN_NANOS;
    }

    /** Returns the sorted timeline, including the context within one second of the record's own entries. */
    static List<TimelineEntry> merged(Trace trace, HistoryIndex historyIndex, Subject subject) {
        RecordTimeline timeline = new RecordTimeline(trace, historyIndex, subject);
        timeline.faults();
        timeline.cluster(trace.stateChanges());
        timeline.replicas();
        timeline.application();
        timeline.all.removeIf(entry ->
                entry.time() < timeline.from && (entry.kind() == Kind.END_OFFSET || entry.kind() == Kind.OMITTED));
        timeline.all.sort(Comparator.comparingLong(TimelineEntry::time)
                .thenComparingLong(TimelineEntry::event)
                .thenComparing(TimelineEntry::kind));
        return timeline.all;
    }

    private void finalRead(Trace trace, PartitionFinalRead read) {
        String reach = "it reaches " + read.reached()
                + (read.complete() ? ", so it is complete, and returns " : " only, so it is incomplete, and returns ");
        String text = read.isDeclared()
                ? "the final read, which is declared complete, ends, and has returned "
                : "the final read, by " + historyIndex.clients().consumer(read.process())
                        + ", starts, and the log end offset is " + read.targetOffset() + "; " + reach;
        all.add(new TimelineEntry(
                read.responseEvent(), trace.finalReadTime(), Kind.FINAL_READ, text + trace.finalReadValues()));
    }

    /** Adds the life cycle of the instances and the record's results, if the record is the input of an application. */
    private void application() {
        Optional<ApplicationContract> contract = historyIndex.header().flatMap(HistoryHeader::application);
        if (contract.filter(tested -> tested.isInput(subject.partitionName())).isEmpty()) {
            return;
        }
        Set<String> ids = subject.values()
                .longStream()
                .mapToObj(historyIndex.values()::text)
                .collect(Collectors.toSet());
        ApplicationChecker.installed()
                .explain(historyIndex, ids, from)
                .forEach(one -> all.add(new TimelineEntry(one.event(), one.timeNanos(), Kind.CLUSTER, one.value())));
    }

    private void faults() {
        Sample sample = new Sample(2 * FIRST, 2 * LAST, "events of faults");
        for (RecordedFault fault : historyIndex.faults().all()) {
            if (fault.activeBetween(from, to)) {
                String name = "fault " + fault.describe();
                String requested = name + " is requested"
                        + (fault.witness().isPresent() ? "" : "; no effect is observed")
                        + (fault.endTime().isPresent() ? "" : "; it is never healed");
                sample.add(Event.NEMESIS, fault.beginIndex(), fault.beginTime(), Kind.FAULT, requested);
                // The effect came about at an unknown time between the request and the witness.
                fault.witness()
                        .ifPresent(witness -> sample.add(
                                Event.NEMESIS,
                                fault.witnessEvent().orElse(fault.beginIndex()),
                                fault.witnessTime().orElse(fault.beginTime()),
                                Kind.WITNESS,
                                "fault " + fault.id() + " has taken effect: " + witness));
                if (fault.endIndex().isPresent()) {
                    long event = fault.endIndex().getAsLong();
                    sample.add(Event.NEMESIS, event, fault.endTime().getAsLong(), Kind.HEAL, name + " is healed");
                }
            }
        }
        all.addAll(sample.entries());
    }

    /** Adds the partition's state at the time of the send, and each later change. */
    private void cluster(List<TimelineEntry> changes) {
        Sample sample = new Sample(FIRST, LAST, "changes of the partition's leader or ISR");
        Optional<TimelineEntry> before = Optional.empty();
        for (TimelineEntry change : changes) {
            if (change.time() < from) {
                before = Optional.of(change);
            } else if (change.time() <= to) {
                String text = change.text() + uncleanSuffix(change.event());
                sample.add(Event.OBSERVER, change.event(), change.time(), change.kind(), text);
            }
        }
        before.ifPresent(all::add);
        all.addAll(sample.entries());
    }

    /** Adds each truncation that removed one of the record's offsets, and each new leader whose log lacked one. */
    private void replicas() {
        String partition = subject.partitionName();
        Sample sample = new Sample(FIRST, LAST, "truncations and elections");
        for (LogTruncation cut : historyIndex.cluster().replicas().truncations(partition)) {
            long time = cut.cause().timeNanos();
            if (time >= from && subject.offsets().longStream().anyMatch(offset -> cut.removes(offset, offset))) {
                sample.add(
                        Event.OBSERVER,
                        cut.event(),
                        time,
                        Kind.REPLICA,
                        cut.cause().text());
            }
        }
        for (ReplicaReport role : historyIndex.cluster().replicas().elections(partition)) {
            if (role.time() >= from
                    && role.time() <= to
                    && subject.offsets().longStream().anyMatch(offset -> role.logEnd() <= offset)) {
                String text = ReplicaTimeline.election(
                                partition,
                                historyIndex.cluster().partition(partition).leaderChanges(),
                                role)
                        .text();
                sample.add(Event.OBSERVER, role.event(), role.time(), Kind.REPLICA, text);
            }
        }
        all.addAll(sample.entries());
    }

    private String uncleanSuffix(long event) {
        for (Election change :
                historyIndex.cluster().partition(subject.partitionName()).leaderChanges()) {
            if (change.observedEvent() == event && change.unclean()) {
                return ", elected from outside the ISR";
            }
        }
        return "";
    }
}
