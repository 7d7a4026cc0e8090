package io.sunder.histories.explain;

import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.history.ApplicationEvent;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.QuorumEvent;
import io.sunder.histories.history.RecoveryReport;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Collects the last fault, node and recovery events up to an event, for a finding that is not about a record. */
final class ClusterTrace implements HistoryVisitor {
    private static final int MAX_ENTRIES = 30;

    private final long lastEvent;
    private final List<Long> proof;
    private final Deque<TimelineEntry> entries = new ArrayDeque<>();

    ClusterTrace(long lastEvent, List<Long> proof) {
        this.proof = proof;
        this.lastEvent = lastEvent;
    }

    List<TimelineEntry> timeline() {
        return List.copyOf(entries);
    }

    @Override
    public void nemesis(Event event) {
        event.value()
                .filter(value ->
                        List.of("begin", "end").contains(value.path("phase").asString("")))
                .ifPresent(value -> add(
                        event,
                        Kind.FAULT,
                        "fault " + value.path("id").asString("") + " (" + event.f() + " " + value.path("targets") + ") "
                                + (value.path("phase").asString("").equals("begin") ? "is injected" : "is healed")));
    }

    @Override
    public void observed(Event event) {
        event.value().ifPresent(value -> {
            if (event.f().equals("node")) {
                String cause = value.has("cause") ? " (" + value.path("cause").asString("") + ")" : "";
                add(
                        event,
                        Kind.CLUSTER,
                        "node " + value.path("node") + " " + value.path("state").asString("") + cause);
            } else if (event.f().equals(RecoveryReport.F)) {
                add(event, Kind.CLUSTER, "the wait for recovery ends");
            } else if (event.f().equals(ApplicationEvent.F)) {
                ApplicationEvent.read(value)
                        .filter(one -> !(one instanceof ApplicationEvent.Results) || proof.contains(event.index()))
                        .ifPresent(one -> add(event, Kind.CLUSTER, one.describe()));
            } else if (event.f().equals(QuorumEvent.F)) {
                // Reads and writes are too many for a timeline, so it has only those that the finding refers to.
                QuorumEvent.read(value)
                        .filter(quorum -> proof.contains(event.index())
                                || !(quorum instanceof QuorumEvent.MetadataWrite
                                        || quorum instanceof QuorumEvent.MetadataRead))
                        .ifPresent(quorum -> add(event, Kind.CLUSTER, quorum.describe()));
            }
        });
    }

    private void add(Event event, Kind kind, String text) {
        if (event.index() <= lastEvent) {
            entries.addLast(new TimelineEntry(event.index(), event.time(), kind, text));
            if (entries.size() > MAX_ENTRIES) {
                entries.removeFirst();
            }
        }
    }
}
