package io.sunder.histories.check.timeline;

import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.FaultEvent.Begun;
import io.sunder.histories.history.event.FaultEvent.Ended;
import io.sunder.histories.history.event.FaultEvent.Witnessed;
import io.sunder.histories.history.event.FaultEvent.Wording;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.event.StepEvent;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.Verdict.FaultSummary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Pairs the events of each fault. A witness counts if it is recorded no later than the fault's end, and the last one
 * wins. An id that begins again after its end denotes a new fault. The events of other tools are only counted, and all
 * remaining nemesis events are {@link RunNotes}.
 */
public final class Faults {
    /**
     * A fault as recorded by the nemesis.
     *
     * @param beginIndex index of the begin event
     * @param beginTime nanoseconds since start
     * @param endIndex index of the end event, if the fault was healed
     * @param endTime nanoseconds since start, if the fault was healed
     * @param optional whether the run can be valid even if this fault had no effect
     * @param witness evidence that the fault took effect
     * @param witnessTime time of the first witness event before the end, in nanoseconds since start
     * @param effects the fault's effects on nodes and partitions
     * @param problem why injection or healing failed, if it did
     * @param witnessEvent index of the first witness event before the end
     * @param healInvokedEvent all events below this index preceded the heal, if the end event records it
     */
    public record RecordedFault(
            String id,
            String kind,
            List<String> targets,
            long beginIndex,
            long beginTime,
            OptionalLong endIndex,
            OptionalLong endTime,
            boolean optional,
            Optional<String> witness,
            OptionalLong witnessTime,
            FaultEffects effects,
            Optional<String> problem,
            OptionalLong witnessEvent,
            OptionalLong healInvokedEvent) {
        public RecordedFault {
            targets = List.copyOf(targets);
        }

        /** Returns the id, kind and targets, for example {@code f1 (kill broker-2)}. */
        public String describe() {
            return id + " (" + FaultSummary.describe(kind, targets) + ")";
        }

        RecordedFault withWitness(String proof, Event event) {
            return new RecordedFault(
                    id,
                    kind,
                    targets,
                    beginIndex,
                    beginTime,
                    endIndex,
                    endTime,
                    optional,
                    Optional.of(proof),
                    witnessTime.isPresent() ? witnessTime : OptionalLong.of(event.time()),
                    effects,
                    problem,
                    witnessEvent.isPresent() ? witnessEvent : OptionalLong.of(event.index()),
                    healInvokedEvent);
        }

        /** Returns this fault with other effects, which last until the given event. */
        RecordedFault withEffects(FaultEffects actual, OptionalLong untilEvent) {
            return new RecordedFault(
                    id,
                    kind,
                    targets,
                    beginIndex,
                    beginTime,
                    untilEvent,
                    endTime,
                    optional,
                    witness,
                    witnessTime,
                    actual,
                    problem,
                    witnessEvent,
                    healInvokedEvent);
        }

        /** Returns the index of the end event, or {@link EventIndex#NEVER} if the fault was not healed. */
        public long endEventOrNever() {
            return endIndex.orElse(EventIndex.NEVER);
        }

        /** Returns whether the fault was active at any point between two events. */
        public boolean overlaps(long fromEvent, long toEvent) {
            return beginIndex < toEvent && endEventOrNever() > fromEvent;
        }

        public FaultSummary summary() {
            return new FaultSummary(id, kind, targets, beginTime, endTime, optional, witness);
        }

        /** Returns whether the fault counts as effective. An optional fault does so only if it has a witness. */
        public boolean tookEffect() {
            return witness.isPresent() || !optional;
        }

        /** Returns whether the fault was active at any point between two times, in nanoseconds since start. */
        public boolean activeBetween(long from, long to) {
            return beginTime <= to && endTime.orElse(Long.MAX_VALUE) >= from;
        }
    }

    private final List<RecordedFault> ended = new ArrayList<>();
    private final Map<String, RecordedFault> active = new LinkedHashMap<>();
    private final List<String> unmatchedEndErrors = new ArrayList<>();
    private final Set<Long> failedInCluster = new HashSet<>();
    private final Map<Long, String> notesByBeginEvent = new HashMap<>();
    private final Map<Long, FaultEvent.Overrun> overrunsByBeginEvent = new HashMap<>();
    private final Map<Long, Wording> wordingsByBeginEvent = new HashMap<>();
    private final Map<String, Integer> unpaired = new LinkedHashMap<>();
    private final RunNotes notes = new RunNotes();
    private final Set<Integer> possibleCoordinators = new HashSet<>();
    private long lastCoordinatorStopEvent = EventIndex.NONE;

    /** The end of the last partition of clients, by the start of their links. */
    private final Map<String, Long> lastPartitionEvents = new HashMap<>();

    private long lastUnpairedEvent = EventIndex.NONE;
    private List<RecordedFault> all = List.of();
    private boolean hasTopicDeletion;

    /** Processes a nemesis event, and returns whether it begins or ends a fault. */
    public boolean onEvent(Event event) {
        NemesisEvent value = event.nemesis().orElse(null);
        switch (value) {
            case Begun begun -> begin(begun, event);
            case Witnessed seen ->
                active.computeIfPresent(seen.id(), (id, fault) -> fault.withWitness(seen.witness(), event));
            case Ended end -> end(end, event);
            case NemesisEvent.Note note -> notes.add(note);
            case MissingEvidence missing -> notes.add(missing);
            case NemesisEvent.HarnessPause pause -> notes.add(pause, event.index());
            case NemesisEvent.TraceCompleted trace -> notes.add(trace);
            case StepEvent step -> notes.add(step, event.index());
            case NemesisEvent.Unpaired other -> {
                unpaired.merge(other.f(), 1, Integer::sum);
                lastUnpairedEvent = event.index();
            }
            case NemesisEvent.ClientsAwaited _ -> {}
            case null -> {}
        }
        if (value instanceof FaultEvent) {
            all = Stream.concat(ended.stream(), active.values().stream())
                    .sorted(Comparator.comparingLong(RecordedFault::beginIndex))
                    .toList();
        }
        return value instanceof Begun || value instanceof Ended;
    }

    private void begin(Begun value, Event event) {
        String id = value.id();
        RecordedFault before = active.remove(id);
        if (before != null) {
            ended.add(before); // keep it as a fault that was never healed
        }
        RecordedFault started = new RecordedFault(
                id,
                value.f(),
                value.targets(),
                event.index(),
                event.time(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                value.optional(),
                value.witness(),
                OptionalLong.empty(),
                value.effects(),
                value.error(),
                OptionalLong.empty(),
                OptionalLong.empty());
        active.put(id, started);
        value.wording().ifPresent(wording -> wordingsByBeginEvent.put(event.index(), wording));
        hasTopicDeletion |= value.effects().any(Effect.TOPIC_DELETION);
    }

    private void end(Ended value, Event event) {
        String id = value.id();
        RecordedFault started = active.remove(id);
        Optional<String> error = value.error();
        if (started == null) {
            error.ifPresent(text ->
                    unmatchedEndErrors.add(id + " (" + value.f() + ") failed without having been injected: " + text));
            return;
        }
        if (value.errorSource().equals(Optional.of(FaultEvent.ErrorSource.CLUSTER))) {
            failedInCluster.add(started.beginIndex());
        }
        value.overrun().ifPresent(overrun -> overrunsByBeginEvent.put(started.beginIndex(), overrun));
        value.note().ifPresent(note -> notesByBeginEvent.put(started.beginIndex(), note));
        ended.add(new RecordedFault(
                id,
                started.kind(),
                started.targets().isEmpty() ? value.targets() : started.targets(),
                started.beginIndex(),
                started.beginTime(),
                OptionalLong.of(event.index()),
                OptionalLong.of(event.time()),
                started.optional(),
                value.witness().or(started::witness),
                started.witnessTime(),
                started.effects(),
                joinErrors(started.problem(), error),
                started.witnessEvent(),
                value.healInvoked()));
        if (mayStopCoordinator(started)) {
            lastCoordinatorStopEvent = event.index();
        }
        started.effects().clientEnds(Effect.PARTITION).forEach(end -> lastPartitionEvents.put(end, event.index()));
    }

    /** Returns the {@code note} of a fault's end event, which says why the fault had no effect. */
    public Optional<String> note(RecordedFault fault) {
        return Optional.ofNullable(notesByBeginEvent.get(fault.beginIndex()));
    }

    /** Returns how long a fault has lasted, if that was longer than asked. */
    public Optional<FaultEvent.Overrun> overrun(RecordedFault fault) {
        return Optional.ofNullable(overrunsByBeginEvent.get(fault.beginIndex()));
    }

    /** Returns a fault's sentences for a timeline. If its events have none, they name its kind and its targets. */
    public Wording wording(RecordedFault fault) {
        return wordingsByBeginEvent.getOrDefault(
                fault.beginIndex(), Wording.ofKind(fault.kind()).filled(fault.targets(), Map.of()));
    }

    /** Returns whether a fault could not be healed because the cluster failed an administrative request. */
    public boolean healFailedInCluster(RecordedFault fault) {
        return failedInCluster.contains(fault.beginIndex());
    }
    /** Joins the errors of a fault's begin and end events, without repeating identical text. */
    private static Optional<String> joinErrors(Optional<String> first, Optional<String> second) {
        if (first.isEmpty() || second.isEmpty() || first.equals(second)) {
            return first.or(() -> second);
        }
        return Optional.of(first.get() + "; " + second.get());
    }

    /**
     * Returns the errors of end events that have no matching begin event, each prefixed with the fault's id and kind.
     */
    public List<String> unmatchedEndErrors() {
        return List.copyOf(unmatchedEndErrors);
    }

    /** Returns the number of nemesis events without an id and a phase, by their {@code f}. */
    public Map<String, Integer> unpaired() {
        return Collections.unmodifiableMap(unpaired);
    }

    /** Returns the nemesis events that are not faults. */
    public RunNotes notes() {
        return notes;
    }

    /**
     * Returns whether a client may have been disconnected from its group coordinator, or paused, since an event. A
     * group evicts such members and revokes their partitions. Even a sole member then resumes from the committed
     * offsets.
     *
     * @param end the name at which the client's links start
     */
    public boolean clientDisruptedSince(String end, long event) {
        return Math.max(lastCoordinatorStopEvent, notes.lastPauseEvent()) > event
                || lastPartitionEvents.getOrDefault(end, EventIndex.NONE) > event
                || active.values().stream()
                        .anyMatch(fault -> mayStopCoordinator(fault)
                                || fault.effects().clientEnds(Effect.PARTITION).contains(end));
    }

    /**
     * Adds the nodes of an observed state of the offsets topic. Until the first call, any node may be a coordinator.
     */
    void addPossibleCoordinators(ObservedState state) {
        possibleCoordinators.addAll(state.isr());
        if (state.hasLeader()) {
            possibleCoordinators.add(state.leader());
        }
    }

    private boolean mayStopCoordinator(RecordedFault fault) {
        Effect[] outages = {Effect.CRASH, Effect.SHUTDOWN, Effect.PAUSE, Effect.SLOWDOWN};
        return possibleCoordinators.isEmpty()
                ? fault.effects().any(outages)
                : possibleCoordinators.stream().anyMatch(node -> fault.effects().on(node, outages));
    }

    /**
     * Returns the highest offset below which faults that began before an event may have deleted a partition's records,
     * or 0.
     */
    public long deletedBefore(String partition, long event) {
        return deletion(partition, EventIndex.NONE, event)
                .map(fault -> fault.effects().deletedBefore(partition))
                .orElse(0L);
    }

    /**
     * Returns the request that deletes the most records of a partition, among those that began before an event and had
     * not taken effect before {@code sinceEvent}.
     */
    public Optional<RecordedFault> deletion(String partition, long sinceEvent, long event) {
        return Stream.concat(ended.stream(), active.values().stream())
                .filter(fault -> fault.beginIndex() < event && fault.effects().deletedBefore(partition) > 0)
                .filter(fault ->
                        fault.witness().isEmpty() || fault.witnessEvent().orElse(fault.endEventOrNever()) >= sinceEvent)
                .max(Comparator.comparingLong(fault -> fault.effects().deletedBefore(partition)));
    }

    /**
     * Returns the index of the first event from which a fault may have deleted a partition's topic, or
     * {@link EventIndex#NEVER}. The heal repeats a deletion until it is confirmed, so an optional fault that was healed
     * without a witness has requested none.
     */
    public long topicDeletionEvent(String partition) {
        return topicDeletion(partition).map(RecordedFault::beginIndex).orElse(EventIndex.NEVER);
    }

    /** Returns the first fault that may have deleted a partition's topic. */
    public Optional<RecordedFault> topicDeletion(String partition) {
        if (!hasTopicDeletion) {
            return Optional.empty();
        }
        return all.stream()
                .filter(fault -> fault.effects().on(partition, Effect.TOPIC_DELETION))
                .filter(fault -> fault.tookEffect()
                        || fault.endIndex().isEmpty()
                        || fault.problem().isPresent())
                .min(Comparator.comparingLong(RecordedFault::beginIndex));
    }

    /** Returns all faults in order of injection. */
    public List<RecordedFault> all() {
        return all;
    }

    /**
     * Returns the last event of a fault that could have lost a record of a partition, or {@link EventIndex#NONE}. The
     * nemesis of another tool does not say what it affects, so each of its events counts.
     */
    public long lastThreatEvent(String partition) {
        return all.stream()
                .filter(fault -> fault.tookEffect() && fault.effects().threatens(partition))
                .mapToLong(fault -> fault.endIndex().orElse(fault.beginIndex()))
                .reduce(lastUnpairedEvent, Math::max);
    }

    /** Returns the last event that ends a fault which took effect, or the maximum if such a fault never ended. */
    public OptionalLong lastEnd() {
        return all().stream()
                .filter(RecordedFault::tookEffect)
                .mapToLong(RecordedFault::endEventOrNever)
                .max();
    }
}
