package io.sunder.extension.simulation;

import io.sunder.extension.simulation.ReplayPass.Run;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.replay.ReplayComparison;
import io.sunder.harness.runner.replay.SimulationRecord;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.CompletionCounts;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Compares the two runs of each seed as soon as both have finished, and counts the results. Thread-safe. */
public final class ReplayTally {
    /**
     * The counts so far.
     *
     * @param problems one for each seed whose runs differ or failed
     * @param withFaults the seeds in which a fault was injected
     * @param withRecords the seeds in which a record was acknowledged
     * @param valid the seeds whose verdict is valid
     */
    public record Totals(
            int exact, List<String> problems, int traceHashes, int withFaults, int withRecords, int valid) {}

    private final Consumer<String> progress;
    private final Map<Long, Run> waiting = new HashMap<>();
    private final List<String> problems = new ArrayList<>();
    private final Set<String> traceHashes = new HashSet<>();
    private final Map<String, Integer> verdicts = new TreeMap<>();
    private final Map<String, Integer> faultKinds = new TreeMap<>();
    private int exact;
    private int withFaults;
    private int withRecords;

    public ReplayTally(Consumer<String> progress) {
        this.progress = progress;
    }

    /** Adds a run. The directories of an exact pair are deleted, except for one if its verdict is not valid. */
    public synchronized void add(long seed, String description, Run run) throws IOException {
        Run earlier = waiting.putIfAbsent(seed, run);
        if (earlier == null) {
            return;
        }
        waiting.remove(seed);
        List<String> differences = differences(earlier, run);
        String result = differences.isEmpty() ? addExact(earlier, run) : "NOT EXACT";
        if (!differences.isEmpty()) {
            problems.add("seed " + seed + " (" + description + ") in "
                    + earlier.directory().path() + " and " + run.directory().path() + "\n    "
                    + String.join("\n    ", differences));
        }
        progress.accept("seed " + seed + " (" + description + "): " + result + "; " + counts());
        if (!differences.isEmpty()) {
            progress.accept(problems.getLast());
        }
    }

    private static List<String> differences(Run one, Run other) throws IOException {
        if (one.verdict().isEmpty() || other.verdict().isEmpty()) {
            return List.of(describeEnd(one), describeEnd(other));
        }
        ReplayComparison comparison =
                ReplayComparison.of(one.directory().path(), other.directory().path());
        if (!comparison.exact()) {
            return comparison.differences();
        }
        long mismatch =
                Files.mismatch(one.directory().history(), other.directory().history());
        return mismatch < 0 ? List.of() : List.of("the hashes are equal, but the histories differ at byte " + mismatch);
    }

    private static String describeEnd(Run run) {
        return run.verdict().isPresent() ? "finished" : "failed: " + run.failure();
    }

    private String addExact(Run one, Run other) throws IOException {
        Verdict verdict = one.verdict().orElseThrow();
        String hash = SimulationRecord.read(one.directory().path())
                .orElseThrow()
                .totals()
                .traceHash();
        CompletionCounts sends = verdict.operations().get("send");
        long acknowledged = sends == null ? 0 : sends.ok();
        exact++;
        traceHashes.add(hash);
        withFaults += verdict.faults().isEmpty() ? 0 : 1;
        withRecords += acknowledged == 0 ? 0 : 1;
        verdicts.merge(verdict.outcome().json(), 1, Integer::sum);
        verdict.faults().forEach(fault -> faultKinds.merge(fault.kind(), 1, Integer::sum));
        other.directory().delete();
        String result = "trace hash " + hash + ", " + verdict.faults().size() + " faults, " + acknowledged
                + " acknowledged, " + verdict.outcome().json();
        if (verdict.outcome() == Outcome.VALID) {
            one.directory().delete();
            return result;
        }
        RunDirectory.write(one.directory().verdict(), verdict.toPrettyJson() + "\n");
        return result + ", kept in " + one.directory().path();
    }

    private String counts() {
        return exact + " of " + (exact + problems.size()) + " exact, " + verdicts;
    }

    public synchronized String summary() {
        return counts() + ", " + traceHashes.size() + " different trace hashes, faults " + faultKinds;
    }

    public synchronized Totals totals() {
        int valid = verdicts.getOrDefault(Outcome.VALID.json(), 0);
        return new Totals(exact, List.copyOf(problems), traceHashes.size(), withFaults, withRecords, valid);
    }
}
