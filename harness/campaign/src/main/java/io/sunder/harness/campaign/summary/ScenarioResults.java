package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Result;
import java.util.List;

/** The results of one scenario in a campaign. */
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

    /** Returns the number of runs that have passed, but have lost acknowledged records. */
    int passedWithLoss() {
        return (int) results.stream()
                .filter(result -> result.result() == Result.PASSED
                        && result.guarantees().records().lost() > 0)
                .count();
    }

    /** Returns the failures among the runs that ended as expected or failed. */
    Proportion failures() {
        return new Proportion(count(Result.FAILED), count(Result.FAILED) + count(Result.PASSED));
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
}
