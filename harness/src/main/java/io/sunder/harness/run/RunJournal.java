package io.sunder.harness.run;

import io.sunder.harness.nemesis.FaultScheduler;
import io.sunder.harness.report.Console;
import io.sunder.harness.yaml.YamlMapping;
import io.sunder.histories.check.timeline.NodeIncarnations;
import io.sunder.histories.history.ExitCause;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.histories.history.LinkNames;
import io.sunder.histories.history.QuorumEvent;
import io.sunder.workloads.client.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Records a run's events other than client operations, and prints the important ones to the console. Also keeps the
 * run's monotonic time, which is zero when the journal is created. Thread-safe.
 */
final class RunJournal implements AutoCloseable {
    private final Path file;
    private final HistoryHeader header;
    private final Console console;
    private final Clock clock;
    private final long origin;
    private final Instant started;
    private final HistoryRecorder recorder;
    private final ObservedIncarnations incarnations = new ObservedIncarnations();
    private boolean closed;

    RunJournal(Path file, HistoryHeader header, Console console, Clock clock) {
        this.file = file;
        this.header = header;
        this.console = console;
        this.clock = clock;
        this.origin = clock.nanoTime();
        this.started = Instant.now();
        this.recorder = HistoryRecorder.create(file, header.startedAt(started), () -> clock.nanoTime() - origin);
    }

    HistoryHeader header() {
        return header;
    }

    /** Returns the recorder for client operations. */
    HistoryRecorder recorder() {
        return recorder;
    }

    /** Returns the names under which the observers' reports are recorded. */
    ObservedIncarnations incarnations() {
        return incarnations;
    }

    /** Returns the nanoseconds since the start of the run. */
    long nanos() {
        return clock.nanoTime() - origin;
    }

    /** Returns the time on the run's clock at which the history starts. */
    long originNanos() {
        return origin;
    }

    /** Returns the wall-clock time at the start of the run. */
    Instant started() {
        return started;
    }

    Duration elapsed() {
        return Duration.ofNanos(nanos());
    }

    /** Returns the index that the next event will get. */
    long nextIndex() {
        return recorder.nextIndex();
    }

    /** Records the partition states in the brokers' metadata. Called several times a second. */
    synchronized void observed(Map<String, ?> states) {
        if (!closed) {
            recorder.observe(incarnations.rename(states));
        }
    }

    /** Records partition states that the controller has committed. */
    synchronized void controller(Map<String, ?> states) {
        if (!closed) {
            recorder.observeController(incarnations.rename(states));
        }
    }

    /** Records replica states by partition. The observer may call this shortly after the journal is closed. */
    synchronized void replicas(Map<String, ?> states) {
        Map<String, ?> renamed = incarnations.rename(states);
        if (!closed && !renamed.isEmpty()) {
            recorder.observeReplicas(renamed);
        }
    }

    /** Records an event of the controller quorum or of the metadata workload. */
    synchronized void quorum(QuorumEvent event) {
        if (!closed) {
            recorder.observeQuorum(event);
        }
    }

    /** Records the start or the exit of a node, and prints an exit that Sunder did not cause. */
    synchronized void node(Map<String, Object> event) {
        if (!closed) {
            recorder.observeNode(event);
            ExitCause.named(String.valueOf(event.get("cause")))
                    .filter(cause -> cause != ExitCause.HARNESS)
                    .ifPresent(cause -> console.event(
                            elapsed(),
                            "exit    " + event.get("role") + "-" + event.get("node") + ": " + cause.description()));
        }
    }

    /** Records that a broker reported a log directory as offline, in response to a request sent at {@code asOfEvent}. */
    void offlineLogDir(int broker, String name, long asOfEvent) {
        node(YamlMapping.of(
                "node",
                broker,
                "state",
                NodeIncarnations.LOG_DIR_OFFLINE,
                "role",
                "broker",
                "log-dir",
                name,
                "as-of",
                asOfEvent));
    }

    /** Records that a partition no longer exists. */
    void gone(String partition) {
        console.note(partition + " is gone: the cluster reports that it does not exist");
        observed(Map.of(partition, Map.of("exists", false)));
    }

    /** Returns the log for faults whose events are recorded as they happen. */
    FaultScheduler.EventLog faultLog() {
        return new FaultScheduler.EventLog() {
            @Override
            public void record(String kind, Map<String, Object> value) {
                fault(kind, value);
            }

            @Override
            public OptionalLong nextIndex() {
                return OptionalLong.of(recorder.nextIndex());
            }
        };
    }

    /** Records that a fault was injected, took effect or was healed. */
    void fault(String kind, Map<String, Object> value) {
        recorder.nemesis(kind, value);
        String targets = ((List<?>) value.get("targets"))
                .stream()
                        .map(target -> " " + LinkNames.printed(target.toString()))
                        .collect(Collectors.joining());
        String detail = List.of("error", "witness", "note", "trigger").stream()
                .filter(value::containsKey)
                .findFirst()
                .map(key -> (key.equals("trigger") ? "  since " : "  ") + value.get(key))
                .orElse("");
        String line = String.format(
                Locale.ROOT, "%-7s %s: %s%s%s", value.get("phase"), value.get("id"), kind, targets, detail);
        console.event(elapsed(), line);
    }

    /** Records that the harness was suspended. */
    void suspended(SuspensionDetector.Gap gap) {
        recorder.nemesis("harness", gap.event());
        console.note(elapsed(), gap.describe());
    }

    /** Records why the run is incomplete, which makes the verdict unknown at best. */
    void note(String kind, List<String> problems) {
        recorder.nemesis(kind, Map.of("id", kind, "phase", "note", "targets", List.of(), "problems", problems));
    }

    /** Throws {@link RunException} if the history can no longer be written. */
    void requireWritable() {
        recorder.failure().ifPresent(problem -> {
            throw new RunException(
                    "the history cannot be written to " + file + ": " + problem.getMessage()
                            + "; free some space there, or choose another directory with --store",
                    problem);
        });
    }

    @Override
    public synchronized void close() {
        closed = true;
        recorder.close();
    }
}
