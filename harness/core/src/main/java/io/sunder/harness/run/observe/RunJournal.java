package io.sunder.harness.run.observe;

import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.nemesis.FaultScheduler;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.link.trace.TraceRecorder.TracedHistory;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.LinkNames;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ExitCause;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.histories.history.event.NodeEvent;
import io.sunder.histories.history.event.ObserverEvent;
import io.sunder.histories.history.event.ObserverEvent.Source;
import io.sunder.histories.history.event.PartitionReport;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.verdict.Warning.Advice;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Records a run's events other than client operations, and prints the important ones to the console. Also keeps the
 * run's monotonic time, which is zero when the journal is created. Thread-safe.
 */
public final class RunJournal implements AutoCloseable {
    /** All states are confirmed this often, or less often if there are many. */
    private static final long CONFIRMATION_NANOS = 1_000_000_000;

    private static final long NANOS_PER_CONFIRMED_STATE = 5_000_000;

    private final Path file;
    private final HistoryHeader header;
    private final Console console;
    private final Clock clock;
    private final long origin;
    private final Instant started;
    private final HistoryRecorder recorder;
    private final ObservedIncarnations incarnations = new ObservedIncarnations();
    private final Set<String> losses = new HashSet<>();
    private final AtomicInteger suspensions = new AtomicInteger();
    private final ChangedReports changes = new ChangedReports();
    private long confirmedNanos;
    private boolean closed;
    private volatile Optional<RunException> aborted = Optional.empty();

    public RunJournal(Path file, HistoryHeader header, Console console, Clock clock) {
        this.file = file;
        this.header = header;
        this.console = console;
        this.clock = clock;
        this.origin = clock.nanoTime();
        this.started = Instant.now();
        this.recorder = HistoryRecorder.create(file, header.startedAt(started), () -> clock.nanoTime() - origin);
    }

    public HistoryHeader header() {
        return header;
    }

    /** Returns the recorder for client operations. */
    public HistoryRecorder recorder() {
        return recorder;
    }

    /** Returns the names under which the observers' reports are recorded. */
    public ObservedIncarnations incarnations() {
        return incarnations;
    }

    /** Returns the nanoseconds since the start of the run. */
    public long nanos() {
        return clock.nanoTime() - origin;
    }

    /** Returns the time on the run's clock at which the history starts. */
    public long originNanos() {
        return origin;
    }

    /** Returns what binds a protocol trace to this history. */
    public TracedHistory forTrace() {
        return new TracedHistory(
                header.startedAt(started).identity(),
                origin,
                this::nextIndex,
                checksum -> recorder.record(new NemesisEvent.TraceCompleted(checksum)),
                text -> console.note(Advice.ALSO_DECIDED.of(text)),
                this::lostEvidence);
    }

    /** Returns the wall-clock time at the start of the run. */
    public Instant started() {
        return started;
    }

    public Duration elapsed() {
        return Duration.ofNanos(nanos());
    }

    /** Returns the index that the next event will get. */
    public long nextIndex() {
        return recorder.nextIndex();
    }

    /** Records an observer event. The observers may call this shortly after the journal is closed. */
    public synchronized void observed(ObserverEvent event) {
        if (!closed) {
            recorder.record(event);
        }
    }

    /**
     * Records the changes in reports on partitions, under their names in the history. Called several times a second.
     */
    public synchronized void observed(Source source, Map<PartitionName, PartitionReport> reports) {
        if (nanos() - confirmedNanos >= Math.max(CONFIRMATION_NANOS, changes.size() * NANOS_PER_CONFIRMED_STATE)) {
            confirmStates();
        }
        changes.select(source, incarnations.rename(reports), nextIndex()).forEach(this::observed);
    }

    /** Lets the next reports prove that nothing has changed, for a check of the history so far. */
    private synchronized void confirmStates() {
        confirmedNanos = nanos();
        changes.confirmAll(nextIndex() - 1);
    }

    /** Records the last repetition of each state. Call this before a state ends without a further report. */
    public synchronized void flushStates() {
        changes.flush().forEach(this::observed);
    }

    /** Records the start or the exit of a node, and prints an exit that Sunder did not cause. */
    public synchronized void node(NodeEvent event) {
        observed(event);
        if (!closed && event instanceof NodeEvent.Exited exit) {
            exit.cause()
                    .filter(cause -> cause != ExitCause.HARNESS)
                    .ifPresent(
                            cause -> console.event(elapsed(), "exit    " + exit.name() + ": " + cause.description()));
        }
    }

    /** Records that a partition no longer exists. */
    public void gone(String partition) {
        console.note(Advice.OBSERVATION.of(partition + " is gone: the cluster reports that it does not exist"));
        flushStates();
        observed(Source.CLUSTER, Map.of(new PartitionName(partition), new PartitionReport.Gone()));
    }

    /** Returns the log for faults whose events are recorded as they happen. */
    public FaultScheduler.EventLog faultLog() {
        return new FaultScheduler.EventLog() {
            @Override
            public void record(FaultEvent event) {
                fault(event);
            }

            @Override
            public void note(NemesisEvent event) {
                recorder.record(event);
            }

            @Override
            public OptionalLong nextIndex() {
                return OptionalLong.of(recorder.nextIndex());
            }
        };
    }

    /** Records that a fault was injected, took effect or was healed. */
    public void fault(FaultEvent event) {
        recorder.record(event);
        confirmStates();
        switch (event) {
            case FaultEvent.Begun begun -> print("begin", event, begun.trigger().map(trigger -> "since " + trigger));
            case FaultEvent.Witnessed seen -> print("witness", event, Optional.of(seen.witness()));
            case FaultEvent.Ended end ->
                print("end", event, end.error().or(end::witness).or(end::note));
        }
    }

    private void print(String phase, FaultEvent event, Optional<String> detail) {
        String targets = event.targets().stream()
                .map(target -> " " + LinkNames.printed(target))
                .collect(Collectors.joining());
        String line = String.format(Locale.ROOT, "%-7s %s: %s%s", phase, event.id(), event.f(), targets);
        console.event(elapsed(), line + detail.map(text -> "  " + text).orElse(""));
    }

    /** Records that the harness was suspended. */
    public void suspended(SuspensionDetector.Gap gap) {
        suspensions.incrementAndGet();
        recorder.record(gap.event());
        console.note(elapsed(), Advice.OBSERVATION.of(gap.describe()));
    }

    /** Returns how often the harness has been suspended. */
    public int suspensions() {
        return suspensions.get();
    }

    /** Records why the run is incomplete, which makes the verdict unknown at best. */
    public void note(NoteKind kind, List<String> problems) {
        recorder.record(new NemesisEvent.Note(kind, problems));
    }

    /** Records and prints, once, that an observer has failed. */
    synchronized void lostEvidence(String problem) {
        if (!closed && losses.add(problem)) {
            console.note(Advice.ALSO_DECIDED.of(problem));
            recorder.record(MissingEvidence.ofObserver(problem));
        }
    }

    /** Ends the history with a note, because nothing that follows could be blamed on the cluster. Idempotent. */
    public synchronized void abort(RunException reason) {
        if (closed) {
            return;
        }
        aborted = Optional.of(reason);
        note(NoteKind.STOPPED, List.of(String.valueOf(reason.getMessage())));
        close();
    }

    /** Throws {@link RunException} if the history can no longer be written. */
    public void requireWritable() {
        if (aborted.isPresent()) {
            throw aborted.get();
        }
        recorder.failure().ifPresent(problem -> {
            throw new RunException(
                    "the history cannot be written to " + file + ": " + problem.getMessage()
                            + "; free some space there, or choose another directory with --store",
                    problem);
        });
    }

    @Override
    public synchronized void close() {
        if (recorder.failure().isEmpty()) {
            flushStates();
            if (!closed && header.expectations().end()) {
                recorder.record(NemesisEvent.END);
            }
        }
        closed = true;
        recorder.close();
    }
}
