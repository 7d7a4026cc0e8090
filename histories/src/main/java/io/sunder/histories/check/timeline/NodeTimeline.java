package io.sunder.histories.check.timeline;

import io.sunder.histories.check.timeline.EventBounds.Downtime;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Incarnation;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * When each node was not running, and when it lost data, according to the fault effects and the node's incarnations.
 */
public final class NodeTimeline {
    /** Why a node did not run. */
    private enum Cause {
        CRASH,
        SHUTDOWN,
        PAUSE,
        /** The process was observed to be gone, for any reason. */
        EXIT
    }

    /**
     * A period in which a node did not run. It lies within {@code beginEvent} and {@code endEvent}, and covers at least
     * the events between {@code certainFromEvent} and {@code certainUntilEvent}.
     */
    private record Outage(Cause cause, long beginEvent, long certainFromEvent, long certainUntilEvent, long endEvent) {}

    /** A period in which a node was certainly dead or paused. It may last until {@link EventIndex#NEVER}. */
    public record CertainStop(long fromEvent, long untilEvent, boolean paused) {}

    private final List<RecordedFault> faults;
    private final Map<Integer, List<Outage>> outages = new HashMap<>();
    private final NodeIncarnations incarnations;

    NodeTimeline(
            List<RecordedFault> allFaults,
            NodeIncarnations incarnations,
            BiFunction<RecordedFault, Effect, Downtime> downtimes) {
        this.faults = ActualFaults.of(allFaults, incarnations);
        this.incarnations = incarnations;
        for (RecordedFault fault : faults) {
            addOutages(fault, Effect.CRASH, Cause.CRASH, downtimes.apply(fault, Effect.CRASH));
            addOutages(fault, Effect.SHUTDOWN, Cause.SHUTDOWN, downtimes.apply(fault, Effect.SHUTDOWN));
            addOutages(fault, Effect.PAUSE, Cause.PAUSE, downtimes.apply(fault, Effect.PAUSE));
        }
        incarnations.nodes().forEach(node -> addExits(node, incarnations.of(node)));
    }

    private void addOutages(RecordedFault fault, Effect effect, Cause cause, Downtime downtime) {
        for (int node : fault.effects().nodes(effect)) {
            // The exits of a node with recorded incarnations are known, and a restart also ends its pause.
            List<Incarnation> recorded = incarnations.of(node);
            long restarted = recorded.stream()
                    .mapToLong(Incarnation::startedEvent)
                    .filter(event -> event > fault.beginIndex())
                    .min()
                    .orElse(EventIndex.NEVER);
            boolean certain = cause == Cause.PAUSE || recorded.isEmpty();
            add(
                    node,
                    new Outage(
                            cause,
                            fault.beginIndex(),
                            certain ? downtime.fromEvent() : EventIndex.NEVER,
                            Math.min(downtime.untilEvent(), restarted),
                            fault.endEventOrNever()));
        }
    }

    private void addExits(int node, List<Incarnation> incarnations) {
        for (int i = 0; i < incarnations.size(); i++) {
            long exited = incarnations.get(i).exitedEvent();
            long restarted =
                    i + 1 < incarnations.size() ? incarnations.get(i + 1).startedEvent() : EventIndex.NEVER;
            if (Math.min(exited, restarted) != EventIndex.NEVER) {
                add(node, new Outage(Cause.EXIT, Math.min(exited, restarted), exited, restarted, restarted));
            }
        }
    }

    private void add(int node, Outage outage) {
        outages.computeIfAbsent(node, _ -> new ArrayList<>()).add(outage);
    }

    private Stream<Outage> outages(int node) {
        return outages.getOrDefault(node, List.of()).stream();
    }

    /** Returns the faults that took effect and have any of the effects on a node, in order of injection. */
    public List<RecordedFault> faultsOn(int node, Effect... effects) {
        return faults.stream()
                .filter(fault -> fault.effects().on(node, effects))
                .toList();
    }

    /** Returns the faults that took effect, in order of injection, with the effects that they actually had. */
    public List<RecordedFault> faults() {
        return faults;
    }

    /** Returns whether the node's process may have been replaced between two events. A pause does not replace it. */
    public boolean mayHaveRestarted(int node, long fromEvent, long toEvent) {
        return outages(node)
                .anyMatch(outage ->
                        outage.cause != Cause.PAUSE && outage.beginEvent < toEvent && outage.endEvent > fromEvent);
    }

    /** Returns whether the node was certainly dead or paused from one event through another. */
    public boolean wasStopped(int node, long fromEvent, long toEvent) {
        for (Outage outage : outages.getOrDefault(node, List.of())) {
            if (outage.certainFromEvent < fromEvent && toEvent < outage.certainUntilEvent) {
                return true;
            }
        }
        return false;
    }

    /** Returns the periods for which {@link #wasStopped} holds, in order. */
    public List<CertainStop> stops(int node) {
        return outages(node)
                .filter(outage -> outage.certainFromEvent < outage.certainUntilEvent)
                .map(outage ->
                        new CertainStop(outage.certainFromEvent, outage.certainUntilEvent, outage.cause == Cause.PAUSE))
                .sorted(Comparator.comparingLong(CertainStop::fromEvent))
                .toList();
    }

    /**
     * Returns the first event at which the node was certainly dead, in an outage that lasted beyond the given event, or
     * {@link EventIndex#NEVER}. The node's next incarnation starts from the metadata of that event or later.
     */
    public long deadUntilAfter(int node, long event) {
        return outages(node)
                .filter(outage -> outage.cause != Cause.PAUSE && outage.endEvent > event)
                .mapToLong(Outage::certainFromEvent)
                .min()
                .orElse(EventIndex.NEVER);
    }

    /** Returns the events at which a node's outages certainly began and possibly ended. */
    LongStream outageEvents(int node) {
        return outages(node).flatMapToLong(outage -> LongStream.of(outage.certainFromEvent, outage.certainUntilEvent));
    }

    /** Returns the first fault between two events that deleted or corrupted data of a node. */
    public Optional<RecordedFault> diskFault(int node, long fromEvent, long toEvent) {
        return faultsOn(node, Effect.DATA_LOSS, Effect.CORRUPTION).stream()
                .filter(fault -> fault.overlaps(fromEvent, toEvent))
                .findFirst();
    }
}
