package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Result;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The results of one scenario in a campaign. The template {@code campaign.html} calls its public methods. */
record ScenarioResults(String scenario, List<RunSummary> results) {
    /** Groups results by scenario, in the order of each scenario's first result. */
    static List<ScenarioResults> of(List<RunSummary> all) {
        return all.stream()
                .map(result -> result.key().scenario())
                .distinct()
                .map(scenario -> of(scenario, all))
                .toList();
    }

    /** Selects the results of one scenario. */
    static ScenarioResults of(String scenario, List<RunSummary> all) {
        return new ScenarioResults(
                scenario,
                all.stream()
                        .filter(result -> result.key().scenario().equals(scenario))
                        .toList());
    }

    int count(Result wanted) {
        return (int)
                results.stream().filter(result -> result.result() == wanted).count();
    }

    /** Returns the number of results that are unknown or pending. */
    int unknown() {
        return count(Result.UNKNOWN) + count(Result.PENDING);
    }

    /** Returns the numbers of passed, failed and unknown results, and of harness errors. */
    public List<Integer> counts() {
        return List.of(count(Result.PASSED), count(Result.FAILED), unknown(), count(Result.ERROR));
    }

    /** Returns the number of runs that have passed, but have lost acknowledged records. */
    int passedWithLoss() {
        return (int) results.stream()
                .filter(result -> result.result() == Result.PASSED
                        && result.guarantees().records().lost() > 0)
                .count();
    }

    /** Returns the failures among the runs that ended as expected or failed. */
    public Proportion failures() {
        return new Proportion(count(Result.FAILED), count(Result.FAILED) + count(Result.PASSED));
    }

    /** Returns the violations of all runs as a text such as {@code lost-write 12, duplicate 1}. */
    public String anomalies() {
        Map<String, Long> violations = new LinkedHashMap<>();
        results.forEach(result -> result.violations().forEach((kind, n) -> violations.merge(kind, n, Long::sum)));
        return RunSummary.describe(violations);
    }

    /** Returns the names of the anomalies in the failed runs, sorted. */
    List<String> failedAnomalies() {
        return results.stream()
                .filter(result -> result.result() == Result.FAILED)
                .flatMap(result -> result.violations().keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    public long roundedSeconds() {
        return Math.round(results.stream().mapToDouble(RunSummary::seconds).sum());
    }
}
