package io.sunder.harness.campaign.runs;

import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Results for tests. */
public final class Results {
    /** A history in which one record was lost with acks=1, which its contract allows. */
    public static final Path ALLOWED_LOSS =
            Path.of(System.getProperty("sunder.home"), "histories/examples/legal-loss-acks-1.jsonl");

    private Results() {}

    /** Returns the result of a run with the history {@link #ALLOWED_LOSS}. */
    public static RunSummary allowedLoss(String scenario, long seed) {
        return checked(scenario, seed, ALLOWED_LOSS);
    }

    /** Returns the result of a run with this history that requires only the contract. */
    public static RunSummary checked(String scenario, long seed, Path history) {
        RunResult run = new RunResult(
                RunDirectory.of(Path.of("")),
                HistoryCheck.check(HistorySource.of(history).requiring(Requirements.CONTRACT)),
                List.of(),
                List.of(),
                Optional.empty());
        return RunSummary.of(new RunKey(scenario, seed), ExpectedVerdict.VALID, run)
                .withRunPath("");
    }

    /** Returns a result of a scenario that expects a valid run. */
    public static RunSummary of(String scenario, long seed, Status status, Map<String, Long> violations) {
        return RunSummary.of(new RunKey(scenario, seed), status, Status.VALID, violations, "");
    }

    public static RunSummary valid(String scenario, long seed) {
        return of(scenario, seed, Status.VALID, Map.of()).withSeconds(60);
    }

    public static RunSummary invalid(String scenario, long seed) {
        String message = "value 7 <lost> & \"gone\"\u0001";
        return RunSummary.of(
                        new RunKey(scenario, seed), Status.INVALID, Status.VALID, Map.of("lost-write", 3L), message)
                .withSeconds(61.25)
                .withRunPath("store/" + scenario)
                .withDetails(List.of("around it: fault f1 (kill broker-1)"));
    }

    /** Returns a result of a control scenario, which expects an invalid run. */
    public static RunSummary control(long seed, Status status) {
        return RunSummary.of(new RunKey("control", seed), status, Status.INVALID, Map.of("duplicate", 1L), "twice")
                .withSeconds(10);
    }

    /** Returns the result of a run whose cluster did not recover, or did not even start, with an error in its log. */
    public static RunSummary stalled(String scenario, long seed, boolean started, String error) {
        return new RunSummary(
                new RunKey(scenario, seed),
                Status.UNKNOWN,
                Status.VALID,
                Map.of(),
                new RunSummary.Liveness(0, false, true, started, Optional.of(error)),
                "stalled",
                5,
                "",
                List.of(),
                Optional.empty(),
                RunFindings.NONE,
                Optional.empty());
    }

    /** Returns the result of a run with these violations. It is valid without any. */
    public static RunSummary found(String scenario, long seed, ViolationGroup... groups) {
        Map<String, Long> violations = Stream.of(groups)
                .collect(Collectors.toMap(
                        group -> group.signature().anomaly().json(), ViolationGroup::count, Long::sum));
        return of(scenario, seed, groups.length == 0 ? Status.VALID : Status.INVALID, violations)
                .withFindings(RunFindings.NONE.withGroups(List.of(groups)));
    }

    /** Returns one violation without a known cause. */
    public static ViolationGroup violation(AnomalyKind anomaly, String partition) {
        return new ViolationGroup(new Signature(anomaly, Set.of()), Map.of(partition, 1L));
    }

    public static RunSummary inconclusive(String scenario, long seed, Status status) {
        return RunSummary.of(new RunKey(scenario, seed), status, Status.VALID, Map.of(), "no port free")
                .withSeconds(5)
                .withRunPath("f");
    }
}
