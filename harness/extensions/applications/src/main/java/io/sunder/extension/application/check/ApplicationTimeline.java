package io.sunder.extension.application.check;

import io.sunder.extension.application.event.ApplicationEvent;
import io.sunder.extension.application.event.ApplicationEvent.CatchUp;
import io.sunder.extension.application.event.ApplicationEvent.InputRepeated;
import io.sunder.extension.application.event.ApplicationEvent.InputSent;
import io.sunder.extension.application.event.ApplicationEvent.InstanceChanged;
import io.sunder.extension.application.event.ApplicationEvent.ResultSet;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.event.ApplicationObservation.InstanceState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the events about the application under test: the life cycle of its instances, its progress and results. */
final class ApplicationTimeline {
    /**
     * One process of an instance, from a start to the next.
     *
     * @param number counts the starts of the instance from 1; 0 before its first recorded start
     */
    record Incarnation(int instance, int number, Optional<String> program) {
        /** Returns a name such as {@code instance 2} or {@code instance 2 (relay)}. */
        public String describe() {
            return "instance " + instance
                    + program.map(name -> " (" + name + ")").orElse("");
        }
    }

    private record SetKey(ResultSet set, int output) {}

    private final List<Recorded<InstanceChanged>> changes = new ArrayList<>();
    private final List<Recorded<InputSent>> sends = new ArrayList<>();
    private final List<InputRepeated> repeats = new ArrayList<>();
    private final Map<SetKey, List<Recorded<ApplicationResult>>> results = new HashMap<>();
    private final Set<SetKey> complete = new HashSet<>();
    private final Map<SetKey, String> problems = new HashMap<>();
    private Optional<Recorded<CatchUp>> catchUp = Optional.empty();
    private long lastEvent;

    ApplicationTimeline(HistoryIndex history) {
        history.cluster()
                .application(ApplicationEvent.class)
                .forEach(one -> add(one.value(), one.event(), one.timeNanos()));
    }

    private void add(ApplicationEvent value, long event, long timeNanos) {
        lastEvent = event;
        switch (value) {
            case InstanceChanged change -> changes.add(new Recorded<>(change, event, timeNanos));
            case InputSent send -> sends.add(new Recorded<>(send, event, timeNanos));
            case InputRepeated repeat -> repeats.add(repeat);
            case CatchUp reached -> catchUp = Optional.of(new Recorded<>(reached, event, timeNanos));
            case ApplicationEvent.Results chunk -> {
                SetKey key = new SetKey(chunk.set(), chunk.output());
                List<Recorded<ApplicationResult>> all = results.computeIfAbsent(key, _ -> new ArrayList<>());
                chunk.results().forEach(result -> all.add(new Recorded<>(result, event, timeNanos)));
                if (chunk.last()) {
                    complete.add(key);
                }
            }
            case ApplicationEvent.ResultsUnavailable failure ->
                problems.put(new SetKey(failure.set(), failure.output()), failure.problem());
        }
    }

    /** Returns the changes of all instances, in event order. */
    List<Recorded<InstanceChanged>> changes() {
        return Collections.unmodifiableList(changes);
    }

    /** Returns the end of the wait for the application to process its input. */
    Optional<Recorded<CatchUp>> catchUp() {
        return catchUp;
    }

    /** Returns a set of results in their order, or empty unless the set is complete. */
    Optional<List<Recorded<ApplicationResult>>> results(ResultSet set, int output) {
        SetKey key = new SetKey(set, output);
        return Optional.ofNullable(results.get(key))
                .filter(all -> complete.contains(key) && !problems.containsKey(key));
    }

    /** Returns the steps of the inputs that were sent by a command or over HTTP, in event order. */
    List<Recorded<InputSent>> sends() {
        return Collections.unmodifiableList(sends);
    }

    /** Returns the inputs that repeat an earlier one. */
    List<InputRepeated> repeats() {
        return Collections.unmodifiableList(repeats);
    }

    /** Returns the recorded reason why a set of results is unavailable. */
    Optional<String> problem(ResultSet set, int output) {
        return Optional.ofNullable(problems.get(new SetKey(set, output)));
    }

    /** Returns the index of the last event about the application. */
    long lastEvent() {
        return lastEvent;
    }

    /** Returns the incarnation of an instance that was the last to start before a time. */
    Incarnation incarnation(int instance, long timeNanos) {
        List<InstanceChanged> starts = changes.stream()
                .filter(change -> change.value().instance() == instance && change.timeNanos() <= timeNanos)
                .map(Recorded::value)
                .filter(change -> change.state() == InstanceState.STARTED)
                .toList();
        return new Incarnation(
                instance, starts.size(), starts.stream().findFirst().flatMap(InstanceChanged::program));
    }

    /**
     * Returns the pauses and the end of an incarnation. The shutdown after the application's work is not among them.
     */
    List<Recorded<InstanceChanged>> interruptions(Incarnation incarnation) {
        long workEnded = catchUp.map(Recorded::event).orElse(EventIndex.NEVER);
        List<Recorded<InstanceChanged>> found = new ArrayList<>();
        int starts = 0;
        for (Recorded<InstanceChanged> change : changes) {
            InstanceState state = change.value().state();
            if (change.value().instance() == incarnation.instance && change.event() < workEnded) {
                starts += state == InstanceState.STARTED ? 1 : 0;
                if (starts == incarnation.number && (state.isTerminal() || state == InstanceState.PAUSED)) {
                    found.add(change);
                }
            }
        }
        return found;
    }
}
