package io.sunder.histories.check.timeline;

import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.Observation.Authority;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import io.sunder.histories.history.event.PartitionReport.Polled;
import io.sunder.histories.history.read.Event;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Gives the events of the nemesis and the observer their bounds. The timelines then treat all histories alike.
 *
 * <p>A recorded event lags its fact, so its recorder adds a bound, such as {@code as-of}. An event without its bound
 * proves less, and is listed as {@linkplain #missing missing evidence}. An event that was written by hand or converted
 * means that its fact held at that event. It gets the bounds that a recorder without any lag would have written.
 */
final class EventBounds {
    /** The events between which the nodes that a fault kills, shuts down or pauses were certainly not running. */
    record Downtime(long fromEvent, long untilEvent) {}

    private final Faults faults;
    private final Set<String> missing = new TreeSet<>();
    private boolean recorded;
    private boolean hasControllerState;
    private boolean hasControllerBound;

    EventBounds(Faults faults) {
        this.faults = faults;
    }

    /** Only a recorder writes a start time into the header. */
    void onHeader(HistoryHeader header) {
        recorded = header.started().isPresent();
    }

    /** Returns a clause for each kind of bound that the recorder should have written, and did not. */
    List<String> missing() {
        Set<String> all = new TreeSet<>(missing);
        if (hasControllerState && !hasControllerBound) {
            all.add("no state of the controller has an as-of");
        }
        faults.all().stream()
                .filter(fault -> recorded
                        && fault.witnessEvent().isPresent()
                        && fault.endIndex().isPresent())
                .filter(fault -> fault.effects().any(Effect.CRASH, Effect.PAUSE, Effect.EXIT, Effect.LOG_DIR_FAILURE))
                .filter(fault ->
                        fault.healInvokedEvent().isEmpty() && fault.problem().isEmpty())
                .forEach(fault -> all.add("the end of fault " + fault.describe() + " has no heal-invoked"));
        return List.copyOf(all);
    }

    /** Returns the event before which a replica was not polled, or {@link EventIndex#NONE}. */
    long asOf(Polled polled, long event) {
        if (recorded && polled.logEnd().isPresent() && polled.asOf().isEmpty()) {
            missing.add("a log end offset has no as-of");
        }
        return asOf(polled.asOf(), event);
    }

    private long asOf(OptionalLong written, long event) {
        return Math.min(event, written.orElse(recorded ? EventIndex.NONE : event));
    }

    /**
     * Returns a report of a partition's state with its bounds. A state that is written by hand counts as the
     * controller's, unless its {@code reported-by} omits the leader.
     */
    Observation observation(ObservedPartition partition, Leadership report, boolean ofController, Event event) {
        ObservedState state = new ObservedState(
                report.leader(), report.epoch(), report.isr(), report.elr().orElse(List.of()));
        if (recorded && ofController) {
            // A change has no bound, but the controller confirms the states that last.
            hasControllerState = true;
            hasControllerBound |= report.asOf().isPresent();
        } else if (recorded && report.asOf().isEmpty()) {
            missing.add("the state of a partition has no as-of");
        }
        boolean ofLeader =
                report.reportedBy().map(ids -> ids.contains(state.leader())).orElse(true);
        Authority authority = ofController ? Authority.CONTROLLER : Authority.CACHE;
        IsrGap gap = ofController && !report.gap() ? IsrGap.NONE : IsrGap.ALL;
        if (!recorded && (ofController || ofLeader)) {
            authority = Authority.LEADER;
        }
        if (!recorded && !ofController && !report.gap()) {
            gap = impliedGap(partition, state, event.index());
        }
        return new Observation(
                state,
                report.reportedBy(),
                report.topicId().orElse(""),
                event.index(),
                event.time(),
                asOf(report.asOf(), event.index()),
                authority,
                gap);
    }

    /**
     * An author leaves out the changes of the ISR that follow from what is written: a replica drops out and returns
     * around a fault, the ISR shrinks before the partition goes offline, and an unclean leader starts alone.
     */
    private IsrGap impliedGap(ObservedPartition partition, ObservedState state, long event) {
        ObservedState previous = partition.lastState().orElse(state);
        Set<Integer> replicas = new HashSet<>(partition.replicas());
        replicas.addAll(state.isr());
        List<RecordedFault> since = faultsBetween(partition.lastEvent(), event);
        IntPredicate wasHealed = node -> since.stream()
                .anyMatch(fault -> fault.endIndex().isPresent()
                        && (fault.effects().disturbs(node, replicas)
                                || fault.effects().on(partition.name(), Effect.REASSIGNMENT)));
        if (wasHealed.test(state.leader()) || (previous.hasLeader() && !state.hasLeader())) {
            return IsrGap.ALL;
        }
        Set<Integer> absent = new HashSet<>();
        replicas.stream().filter(wasHealed::test).forEach(absent::add);
        boolean elected = previous.leader() != state.leader() || state.epoch() > previous.epoch() + 1;
        if (elected
                && (state.isr().size() <= 1
                        || since.stream().anyMatch(fault -> fault.effects().disturbs(state.leader(), replicas)))) {
            absent.add(state.leader());
        }
        return IsrGap.of(absent);
    }

    /**
     * Returns an event index before which no replica left the ISR after a partition's last report. A recorder confirms
     * that with further reports. An author stops writing, and means that it lasts until a fault can change it.
     */
    long isrKeptUntil(ObservedPartition partition) {
        return recorded
                ? EventIndex.NONE
                : faultsBetween(partition.lastEvent(), EventIndex.NEVER).stream()
                        .filter(fault ->
                                fault.effects().affects(partition.name(), partition.replicas(), partition.replicas()))
                        .mapToLong(fault -> fault.beginIndex() + 1)
                        .reduce(EventIndex.NEVER, Math::min);
    }

    private List<RecordedFault> faultsBetween(long fromEvent, long toEvent) {
        return faults.all().stream()
                .filter(fault -> fault.tookEffect() && fault.overlaps(fromEvent, toEvent))
                .toList();
    }

    /** Returns when the nodes of an effect of a fault were certainly not running. */
    Downtime downtime(RecordedFault fault, Effect effect) {
        long fromEvent = fault.witnessEvent().orElse(recorded ? EventIndex.NEVER : fault.beginIndex());
        // A node serves requests while it shuts down, and several nodes may be shut down one after another.
        boolean saysExited = !recorded
                && fault.witnessEvent().isPresent()
                && fault.effects().nodes(effect).size() == 1;
        return new Downtime(
                effect == Effect.SHUTDOWN && !saysExited ? EventIndex.NEVER : fromEvent,
                fault.healInvokedEvent().orElse(recorded ? fromEvent : fault.endEventOrNever()));
    }
}
