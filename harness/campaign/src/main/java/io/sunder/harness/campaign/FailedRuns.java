package io.sunder.harness.campaign;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.JobFile;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Result;
import io.sunder.harness.error.UsageException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The runs of an earlier campaign whose result has not passed, which {@code --failed-in} repeats. */
record FailedRuns(Path directory, List<RunKey> keys) {
    /**
     * Reads the results in a directory. A result that triage has added stands for a run of its scenario.
     *
     * @throws UsageException if it has no results, or if all pass with the baseline
     */
    static FailedRuns read(Path directory, Baseline baseline) {
        List<RunSummary> results = new ResultFile(directory).latest();
        Set<String> planned = new JobFile(directory).read().keySet();
        List<RunKey> keys = results.stream()
                .filter(result -> result.against(baseline).result() != Result.PASSED)
                .map(RunSummary::key)
                .map(key -> planned.contains(key.scenario()) ? key : new RunKey(key.comparedScenario(), key.seed()))
                .distinct()
                .toList();
        if (keys.isEmpty()) {
            throw new UsageException("--failed-in: " + directory
                    + (results.isEmpty() ? " has no results of a campaign" : " has no failed run to repeat"));
        }
        return new FailedRuns(directory, keys);
    }

    /** Returns the file that was read, which the new campaign must not replace. */
    Path file() {
        return directory.resolve(ResultFile.NAME);
    }

    /** Returns those that a campaign can perform, or throws a {@link UsageException} if there is none. */
    List<RunKey> select(Predicate<RunKey> possible) {
        List<RunKey> selected = keys.stream().filter(possible).toList();
        if (selected.isEmpty()) {
            throw new UsageException("--failed-in: " + leftOut(selected).getFirst());
        }
        return selected;
    }

    /** Returns a sentence on the runs that are not selected, if there are any. They keep a campaign from passing. */
    List<String> leftOut(List<RunKey> selected) {
        List<RunKey> others = keys.stream()
                .filter(Predicate.not(Set.copyOf(selected)::contains))
                .toList();
        return others.isEmpty()
                ? List.of()
                : List.of(others.getFirst() + (others.size() == 1 ? "" : " and " + (others.size() - 1) + " more")
                        + " failed in " + directory + ", but the given scenarios and seeds do not include that");
    }
}
