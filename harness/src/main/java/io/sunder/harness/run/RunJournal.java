package io.sunder.harness.run;

import io.sunder.harness.report.Console;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.workloads.client.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What happens in a run besides its operations: written to the history, and told on the console where a person should know. It keeps
 * the run's time, which is zero when the journal begins, and monotonic. Thread-safe.
 */
final class RunJournal implements AutoCloseable {
    private final Path file;
    private final Console console;
    private final Clock clock;
    private final long origin;
    private final Instant started;
    private final HistoryRecorder recorder;
    private boolean closed;

    RunJournal(Path file, HistoryHeader header, Console console, Clock clock) {
        this.file = file;
        this.console = console;
        this.clock = clock;
        this.origin = clock.nanoTime();
        this.started = Instant.now();
        this.recorder = HistoryRecorder.create(file, header.startedAt(started), () -> clock.nanoTime() - origin);
    }

    /** Takes the operations of clients. */
    HistoryRecorder recorder() {
        return recorder;
    }

    /** Nanoseconds since the run's beginning. */
    long nanos() {
        return clock.nanoTime() - origin;
    }

    /** The wall clock at the run's beginning. */
    Instant started() {
        return started;
    }

    Duration elapsed() {
        return Duration.ofNanos(nanos());
    }

    /** What the observer sees, several times a second. */
    synchronized void observed(ClusterView view) {
        if (!closed) {
            recorder.observe(view.toEvent());
        }
    }

    /** What replicas tell of themselves, by key. The observer outlives the journal by a moment. */
    synchronized void replicas(Map<String, ?> rows) {
        if (!closed) {
            recorder.observeReplicas(rows);
        }
    }

    /** The cluster says that it does not have a partition any more. */
    void gone(String key) {
        console.say("note      " + key + " is gone: the cluster says that it does not exist");
        recorder.observe(Map.of(key, Map.of("exists", false)));
    }

    /** A fault begins, takes effect or ends. */
    void fault(String kind, Map<String, Object> value) {
        recorder.nemesis(kind, value);
        String targets = ((List<?>) value.get("targets"))
                .stream().map(target -> " " + target).collect(Collectors.joining());
        String more = List.of("error", "witness", "note", "trigger").stream()
                .filter(value::containsKey)
                .findFirst()
                .map(key -> (key.equals("trigger") ? "  since " : "  ") + value.get(key))
                .orElse("");
        String line =
                String.format(Locale.ROOT, "%-7s %s: %s%s%s", value.get("phase"), value.get("id"), kind, targets, more);
        console.event(elapsed(), line);
    }

    /** The harness did nothing for a while. */
    void suspended(SuspensionDetector.Gap gap) {
        recorder.nemesis("harness", gap.row());
        console.event(elapsed(), "note    " + gap.words());
    }

    /** Why the run shows less than it would have: such a history is unknown at best. */
    void note(String kind, List<String> problems) {
        recorder.nemesis(kind, Map.of("id", kind, "phase", "note", "targets", List.of(), "problems", problems));
    }

    /** @throws RunException if the history can't be written any more */
    void requireWritable() {
        recorder.failure().ifPresent(problem -> {
            throw new RunException(
                    "the history can't be written to " + file + ": " + problem.getMessage()
                            + "; free some space there, or name another folder with --store",
                    problem);
        });
    }

    @Override
    public synchronized void close() {
        closed = true;
        recorder.close();
    }
}
