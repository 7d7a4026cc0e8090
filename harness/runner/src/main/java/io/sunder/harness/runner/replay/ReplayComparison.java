package io.sunder.harness.runner.replay;

import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.files.StateFile;
import io.sunder.harness.io.files.StoredFormat;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The comparison of a simulated run with a replay of its scenario and seed. That of a finding's automatic replay is
 * saved as {@value #FILE}.
 *
 * @param exact whether both have the same trace hash and history, which has the checksum of the protocol trace
 * @param differences where the replay has diverged, and which builds differ; empty if it is exact
 */
public record ReplayComparison(boolean exact, List<String> differences) {
    public static final String FILE = "replay.json";
    private static final StoredFormat FORMAT = new StoredFormat("sunder-replay-comparison", 1);

    public ReplayComparison {
        differences = List.copyOf(differences);
    }

    /** Compares two run directories. A replay that cannot be compared is not exact. */
    public static ReplayComparison of(Path original, Path replay) {
        try {
            SimulationRecord first = recordOf(original);
            SimulationRecord second = recordOf(replay);
            boolean sameTrace =
                    first.totals().traceHash().equals(second.totals().traceHash());
            if (sameTrace && first.historyHash().equals(second.historyHash())) {
                return new ReplayComparison(true, List.of());
            }
            List<String> differences = new ArrayList<>(
                    sameTrace
                            ? List.of("the steps are the same, but the histories differ")
                            : firstDifference(original, replay));
            differences.addAll(changedBuilds(first.builds(), second.builds()));
            return new ReplayComparison(false, differences);
        } catch (IOException e) {
            return failed(IoReason.of(e));
        }
    }

    /** Returns the comparison with a replay that did not finish. */
    public static ReplayComparison failed(String reason) {
        return new ReplayComparison(false, List.of("the replay cannot be compared: " + reason));
    }

    private static SimulationRecord recordOf(Path run) throws IOException {
        return SimulationRecord.read(run).orElseThrow(() -> new IOException(run + " has no " + SimulationRecord.FILE));
    }

    private static List<String> firstDifference(Path original, Path replay) {
        Path steps = original.resolve(SimulationRecord.STEPS);
        try {
            if (!StateFile.exists(steps)) {
                return List.of("the trace hashes differ, and " + steps + " is missing");
            }
            List<String> found =
                    Runtimes.forExactReplay().firstDifferentSteps(steps, replay.resolve(SimulationRecord.STEPS));
            return found.isEmpty() ? List.of("the trace hashes differ, although the recorded steps do not") : found;
        } catch (IOException e) {
            return List.of("the trace hashes differ, and the steps cannot be read: " + IoReason.of(e));
        }
    }

    private static List<String> changedBuilds(Map<String, String> original, Map<String, String> replay) {
        List<String> changes = Stream.concat(original.keySet().stream(), replay.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(original.get(name), replay.get(name)))
                .map(name -> "the build of " + name + " was " + original.getOrDefault(name, "absent") + ", and is now "
                        + replay.getOrDefault(name, "absent"))
                .toList();
        return changes.isEmpty()
                ? List.of(
                        "the builds are the same; unless the run's files were edited, this is a bug in Sunder's simulator")
                : changes;
    }

    /** Returns the result, followed by the differences. */
    public List<String> lines() {
        String result = exact ? "exact: the same trace hash and history" : "DIVERGED from the original run";
        return Stream.concat(Stream.of(result), differences.stream()).toList();
    }

    /** Returns the result of a run's automatic replay, if it had one. */
    public static Optional<ReplayComparison> read(Path runDirectory) throws IOException {
        return FORMAT.read(runDirectory.resolve(FILE), ReplayComparison.class);
    }

    public void write(Path runDirectory) throws IOException {
        AtomicFile.writeJson(runDirectory.resolve(FILE), FORMAT.document(this));
    }
}
