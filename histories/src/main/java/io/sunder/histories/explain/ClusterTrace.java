package io.sunder.histories.explain;

import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.history.event.ApplicationObservation;
import io.sunder.histories.history.event.ClientError;
import io.sunder.histories.history.event.ContractEvent;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.NodeEvent;
import io.sunder.histories.history.event.ObserverEvent;
import io.sunder.histories.history.event.QuorumEvent;
import io.sunder.histories.history.event.RecoveryReport;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.verdict.Verdict.FaultSummary;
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
        if (event.nemesis().orElse(null) instanceof FaultEvent fault) {
            String name = "fault " + fault.id() + " (" + FaultSummary.describe(fault.f(), fault.targets()) + ")";
            switch (fault) {
                case FaultEvent.Witnessed seen ->
                    add(event, Kind.WITNESS, "fault " + fault.id() + " has taken effect: " + seen.witness());
                case FaultEvent.Begun _ -> add(event, Kind.FAULT, name + " is requested");
                case FaultEvent.Ended _ -> add(event, Kind.HEAL, name + " is healed");
            }
        }
    }

    @Override
    public void observed(Event event) {
        ObserverEvent value = event.observed();
        // Results, reads and writes are too many for a timeline, so it has only those that the finding refers to.
        boolean frequent = (value instanceof ApplicationObservation seen && seen.isFrequent())
                || value instanceof ClientError
                || value instanceof QuorumEvent.MetadataWrite
                || value instanceof QuorumEvent.MetadataRead;
        if (frequent && !proof.contains(event.index())) {
            return;
        }
        switch (value) {
            case NodeEvent.Exited exit -> {
                String cause =
                        exit.cause().map(known -> " (" + known.json() + ")").orElse("");
                add(event, Kind.CLUSTER, "node " + exit.node() + " exited" + cause);
            }
            case NodeEvent.Started start -> add(event, Kind.CLUSTER, "node " + start.node() + " started");
            case NodeEvent.LogDirOffline offline ->
                add(event, Kind.CLUSTER, "node " + offline.node() + " log-dir-offline");
            case ClientError error ->
                add(event, Kind.CLUSTER, ClientNames.ofClientId(error.client()) + " got " + error.cause());
            case RecoveryReport _ -> add(event, Kind.CLUSTER, "the wait for recovery ends");
            case ApplicationObservation application -> add(event, Kind.CLUSTER, application.describe());
            case ContractEvent contract -> add(event, Kind.CLUSTER, contract.describe());
            case QuorumEvent quorum -> add(event, Kind.CLUSTER, quorum.describe());
            case ObserverEvent.PartitionReports _, ObserverEvent.LocalStartOffsets _, ObserverEvent.External _ -> {}
        }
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
