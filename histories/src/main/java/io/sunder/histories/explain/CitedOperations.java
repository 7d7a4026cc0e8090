package io.sunder.histories.explain;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the operations that prove some findings, whichever records they concern. */
final class CitedOperations implements HistoryVisitor {
    private final HistoryIndex history;
    private final int partition;
    private final List<AnomalyExample> findings;
    private final List<TimelineEntry> entries = new ArrayList<>();

    CitedOperations(HistoryIndex history, String partition, List<Finding> findings) {
        this.history = history;
        this.partition = history.partition(partition).isPresent()
                ? history.partitionIds().id(partition)
                : -1;
        this.findings = Story.told(findings).stream()
                .filter(finding -> !finding.kind().isInvariant())
                .map(Finding::example)
                .toList();
    }

    /** Returns whether no finding cites an operation. */
    boolean isEmpty() {
        return findings.isEmpty();
    }

    /** Returns a timeline with the operations that it lacks, by time. */
    List<TimelineEntry> addedTo(List<TimelineEntry> timeline) {
        if (isEmpty()) {
            return timeline;
        }
        Set<Long> present = timeline.stream()
                .filter(entry -> entry.kind() != Kind.OMITTED)
                .map(TimelineEntry::event)
                .collect(Collectors.toSet());
        return Stream.concat(timeline.stream(), entries.stream().filter(entry -> !present.contains(entry.event())))
                .sorted(Comparator.comparingLong(TimelineEntry::time).thenComparingLong(TimelineEntry::event))
                .toList();
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        for (AnomalyExample finding : findings) {
            if (finding.events().contains(event.index())) {
                boolean last = finding.events().get(finding.events().size() - 1) == event.index();
                Kind kind = event.polls() ? Kind.READ : Kind.COMPLETED;
                outcome(event)
                        .map(text -> history.clients().of(operation.kind(), event.process()) + " " + text)
                        .or(() -> Optional.of(finding.explanation()).filter(text -> last))
                        .ifPresent(text -> entries.add(new TimelineEntry(event.index(), event.time(), kind, text)));
                return;
            }
        }
    }

    /** Describes a failure, a read, a write or an end offset. Any other operation is left to its finding. */
    private Optional<String> outcome(Event event) {
        if (event.type() != EventType.OK) {
            return Optional.of((event.type() == EventType.FAIL
                            ? "failed in the operation "
                            : "received no definite result for the operation ")
                    + event.f()
                    + event.error()
                            .map(error -> ": " + error.lines().findFirst().orElse(""))
                            .orElse(""));
        }
        for (int group = 0; group < event.groups(); group++) {
            if (event.groupPartition(group) == partition && event.groupSize(group) > 0) {
                long first = event.recordOffset(event.groupStart(group));
                long last = event.groupLastOffset(group);
                return Optional.of(
                        last == Event.UNKNOWN_OFFSET
                                ? "read records without offsets"
                                : first == last ? "read offset " + last : "read offsets " + first + " to " + last);
            }
        }
        for (int i = 0; i < event.sends(); i++) {
            if (event.sendPartition(i) == partition && event.sendOffset(i) != Event.UNKNOWN_OFFSET) {
                return Optional.of(
                        "wrote value " + history.value(event.sendValue(i)) + " at offset " + event.sendOffset(i));
            }
        }
        for (int i = 0; event.kind() == OperationKind.END_OFFSETS && i < event.partitionCount(); i++) {
            if (event.partition(i) == partition) {
                return Optional.of("received end offset " + event.endOffset(i));
            }
        }
        return event.polls() ? Optional.of("polled, and received no record") : Optional.empty();
    }
}
