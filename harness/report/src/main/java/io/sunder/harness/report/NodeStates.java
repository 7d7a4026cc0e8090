package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;

import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.event.ApplicationObservation.OfInstance;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.NodeEvent;
import io.sunder.histories.history.event.ObserverEvent;
import io.sunder.histories.history.event.PartitionReport;
import io.sunder.histories.history.read.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Derives when each node was up from the observer's events. The heal of a kill only launches the process, so a
 * restarted broker counts as starting until it responds to the observer or takes a role.
 */
final class NodeStates {
    private enum NodeState {
        UP,
        PAUSED,
        DOWN,
        STARTING
    }

    /** A period of a node for lanes.js, in milliseconds. */
    record NodePeriod(String state, double from, double to) {}

    /** A node for lanes.js. */
    record NodeView(int id, String role, List<NodePeriod> periods) {}

    private static final class TrackedNode {
        private final String role;
        /** The state from each time onwards, in nanoseconds, without pauses. */
        private final NavigableMap<Long, NodeState> changes = new TreeMap<>();

        private long startedEvent;
        private boolean hasResponded;

        TrackedNode(String role) {
            this.role = role;
        }
    }

    private final Map<Integer, TrackedNode> nodes = new TreeMap<>();

    void observed(ObserverEvent value, Event event) {
        if (value instanceof NodeEvent change) {
            processChanged(event, change);
        } else if (value instanceof ObserverEvent.PartitionReports all) {
            all.reports().values().forEach(report -> reported(report, event));
        }
    }

    private void reported(PartitionReport report, Event event) {
        if (report instanceof PartitionReport.Leadership state) {
            state.reportedBy()
                    .orElse(List.of())
                    .forEach(broker -> responded(broker, state.asOf().orElse(event.index()), event.time()));
        } else if (report instanceof PartitionReport.Polled polled
                && polled.logEnd().isPresent()) {
            responded(polled.broker(), polled.asOf().orElse(event.index()), event.time());
        } else if (report instanceof LoggedChange.RoleChange change) {
            responded(change.broker(), event.index(), change.time());
        }
    }

    private void processChanged(Event event, NodeEvent value) {
        TrackedNode node = nodes.computeIfAbsent(
                value.node(), id -> new TrackedNode(value.role().toString()));

        switch (value) {
            case NodeEvent.Started _ -> {
                node.startedEvent = event.index();
                // A node that has never responded, such as a controller, is not polled.
                node.changes.put(event.time(), node.hasResponded ? NodeState.STARTING : NodeState.UP);
            }
            case NodeEvent.Exited _ -> node.changes.put(event.time(), NodeState.DOWN);
            case NodeEvent.LogDirOffline _ -> {}
        }
    }

    private void responded(int broker, long asOfEvent, long timeNanos) {
        TrackedNode node = nodes.get(broker);
        if (node == null || node.changes.isEmpty()) {
            return;
        }
        node.hasResponded = true;
        Map.Entry<Long, NodeState> last = node.changes.lastEntry();
        // Evidence of the previous incarnation may be recorded late.
        if (last.getValue() == NodeState.STARTING && asOfEvent > node.startedEvent && timeNanos > last.getKey()) {
            node.changes.put(timeNanos, NodeState.UP);
        }
    }

    /** Returns the nodes by id. There are none if Sunder did not start the cluster. */
    List<NodeView> views(List<RecordedFault> faults, long endNanos) {
        List<NodeView> views = new ArrayList<>();
        nodes.forEach((id, node) -> {
            List<RecordedFault> pauses = faults.stream()
                    .filter(fault ->
                            fault.witness().isPresent() && fault.effects().on(id, Effect.PAUSE))
                    .toList();
            views.add(new NodeView(id, node.role, periods(node, pauses, endNanos)));
        });
        return views;
    }

    /** Returns the instances of the application under test, by number. */
    static List<NodeView> instances(ClusterTimeline cluster, long endNanos) {
        Map<Integer, TrackedNode> instances = new TreeMap<>();
        for (var change : cluster.application(OfInstance.class)) {
            NodeState state = switch (change.value().state()) {
                case STARTED, RESUMED -> NodeState.UP;
                case PAUSED -> NodeState.PAUSED;
                case KILLED, STOPPED, EXITED -> NodeState.DOWN;
            };
            instances
                    .computeIfAbsent(change.value().instance(), number -> new TrackedNode("instance"))
                    .changes
                    .put(change.timeNanos(), state);
        }
        List<NodeView> views = new ArrayList<>();
        instances.forEach((number, instance) ->
                views.add(new NodeView(number, instance.role, periods(instance, List.of(), endNanos))));
        return views;
    }

    private static List<NodePeriod> periods(TrackedNode node, List<RecordedFault> pauses, long endNanos) {
        NavigableSet<Long> times = new TreeSet<>(node.changes.keySet());
        pauses.forEach(
                pause -> times.addAll(List.of(pause.beginTime(), pause.endTime().orElse(endNanos))));
        List<NodePeriod> periods = new ArrayList<>();
        for (long time : times.headSet(endNanos)) {
            Map.Entry<Long, NodeState> change = node.changes.floorEntry(time);
            if (change == null) {
                continue;
            }
            // A restart ends a pause.
            boolean paused = change.getValue() != NodeState.DOWN
                    && pauses.stream()
                            .anyMatch(pause -> change.getKey() <= pause.beginTime()
                                    && pause.beginTime() <= time
                                    && time < pause.endTime().orElse(endNanos));
            String state =
                    (paused ? NodeState.PAUSED : change.getValue()).name().toLowerCase(Locale.ROOT);
            if (!periods.isEmpty()) {
                NodePeriod last = periods.getLast();
                if (last.state.equals(state)) {
                    continue;
                }
                periods.set(periods.size() - 1, new NodePeriod(last.state, last.from, ms(time)));
            }
            periods.add(new NodePeriod(state, ms(time), ms(endNanos)));
        }
        return periods;
    }
}
