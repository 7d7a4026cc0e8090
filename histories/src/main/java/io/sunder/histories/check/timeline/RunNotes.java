package io.sunder.histories.check.timeline;

import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.histories.history.event.StepEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects the nemesis events that describe a run instead of a fault. */
public final class RunNotes {
    private final Map<NoteKind, List<String>> problems = new EnumMap<>(NoteKind.class);
    private final List<HarnessPause> harnessPauses = new ArrayList<>();
    private final List<MissingEvidence> missingEvidence = new ArrayList<>();
    private final Map<Long, StepEvent> steps = new TreeMap<>();
    private long lastPauseEvent = EventIndex.NONE;
    private Optional<String> traceChecksum = Optional.empty();

    void add(NemesisEvent.Note note) {
        problems.computeIfAbsent(note.kind(), kind -> new ArrayList<>()).addAll(note.problems());
    }

    void add(MissingEvidence missing) {
        missingEvidence.add(missing);
    }

    void add(HarnessPause pause, long event) {
        harnessPauses.add(pause);
        lastPauseEvent = event;
    }

    void add(NemesisEvent.TraceCompleted trace) {
        traceChecksum = Optional.of(trace.checksum());
    }

    void add(StepEvent step, long event) {
        steps.put(event, step);
    }

    /** Returns the bindings of names and the ends of waits, by event index. */
    public Map<Long, StepEvent> steps() {
        return Collections.unmodifiableMap(steps);
    }

    /** Returns the problems that the notes of one kind list. */
    public List<String> problemsOf(NoteKind kind) {
        return List.copyOf(problems.getOrDefault(kind, List.of()));
    }

    private List<String> nonBlankProblemsOf(NoteKind kind) {
        return problemsOf(kind).stream().filter(problem -> !problem.isBlank()).toList();
    }

    /** Returns the problems that the cluster still had before the final read. */
    public List<String> recoveryProblems() {
        return nonBlankProblemsOf(NoteKind.RECOVERY);
    }

    /** Returns the messages that the run was stopped early, including the faults that had not been injected. */
    public List<String> stopped() {
        return nonBlankProblemsOf(NoteKind.STOPPED);
    }

    /** Returns the missing evidence that the history records as events. */
    public List<MissingEvidence> missingEvidence() {
        return List.copyOf(missingEvidence);
    }

    /** Returns the reasons why the cluster never became ready. */
    public List<String> neverReady() {
        return problemsOf(NoteKind.NEVER_READY);
    }

    /** Returns the caveats about the run that do not affect the verdict. */
    public List<String> warnings() {
        return problemsOf(NoteKind.WARNING);
    }

    /** Returns the checksum of the protocol trace, which a run records when it has completed that file. */
    public Optional<String> traceChecksum() {
        return traceChecksum;
    }

    /** Returns the periods in which the harness was paused. */
    public List<HarnessPause> harnessPauses() {
        return List.copyOf(harnessPauses);
    }

    /** Returns the index of the event that reported the last of these periods, or {@link EventIndex#NONE}. */
    public long lastPauseEvent() {
        return lastPauseEvent;
    }
}
