package io.sunder.harness.campaign.runs;

import io.sunder.harness.campaign.runs.RunOutcome.Checked;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Results for tests. */
public final class Results {
    /** A history in which one record was lost with acks=1, which its contract allows. */
    public static final Path ALLOWED_LOSS =
            Path.of(System.getProperty("sunder.home"), "histories/examples/legal-loss-acks-1.jsonl");

    /** How a made-up run ends. */
    public enum Status {
        VALID,
        INVALID,
        UNKNOWN,
        HARNESS_ERROR;

        RunOutcome outcome(String message, Map<String, Long> violations) {
            return this == HARNESS_ERROR
                    ? new RunOutcome.HarnessError(message)
                    : Checked.of(Outcome.valueOf(name()), message, violations);
        }
    }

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
                .movedTo("");
    }

    /** Returns a result of a scenario that expects a valid run. */
    public static RunSummary of(String scenario, long seed, Status status, Map<String, Long> violations) {
        return RunSummary.of(new RunKey(scenario, seed), status.outcome("", violations), "");
    }

    /** Returns a result with a duration. */
    public static RunSummary timed(RunSummary run, double seconds) {
        return new RunSummary(run.key(), run.expected(), run.outcome(), seconds, run.runPath(), run.triage());
    }

    public static RunSummary valid(String scenario, long seed) {
        return timed(of(scenario, seed, Status.VALID, Map.of()), 60);
    }

    public static RunSummary invalid(String scenario, long seed) {
        RunOutcome outcome = new Checked(
                Outcome.INVALID,
                "value 7 <lost> & \"gone\"\u0001",
                Map.of("lost-write", 3L),
                List.of(),
                List.of(),
                Liveness.OK,
                List.of("around it: fault f1 (kill broker-1)"),
                Guarantees.NONE,
                Optional.empty(),
                Set.of(),
                RunFigures.NONE);
        return timed(RunSummary.of(new RunKey(scenario, seed), outcome, "store/" + scenario), 61.25);
    }

    /** Returns a result of a control scenario, which expects an invalid run. */
    public static RunSummary control(long seed, Status status) {
        return new RunSummary(
                new RunKey("control", seed),
                new ExpectedVerdict(Outcome.INVALID, Set.of()),
                status.outcome("twice", Map.of("duplicate", 1L)),
                10,
                "",
                List.of());
    }

    /** Returns the result of a run whose cluster did not recover, or did not even start, with an error in its log. */
    public static RunSummary stalled(String scenario, long seed, boolean started, String error) {
        Liveness liveness = new Liveness(0, false, true, started, Optional.of(error));
        RunOutcome outcome = outcome(Outcome.UNKNOWN, "stalled", liveness, List.of());
        return timed(RunSummary.of(new RunKey(scenario, seed), outcome, ""), 5);
    }

    /** Returns the result of a run with these violations. It is valid without any. */
    public static RunSummary found(String scenario, long seed, ViolationGroup... groups) {
        Outcome verdict = groups.length == 0 ? Outcome.VALID : Outcome.INVALID;
        return RunSummary.of(new RunKey(scenario, seed), outcome(verdict, "", Liveness.OK, List.of(groups)), "");
    }

    /** Returns an outcome without gaps, guarantees and provenance. */
    public static Checked outcome(Outcome verdict, String message, Liveness liveness, List<ViolationGroup> groups) {
        return new Checked(
                verdict,
                message,
                violations(groups),
                groups,
                List.of(),
                liveness,
                List.of(),
                Guarantees.NONE,
                Optional.empty(),
                Set.of(),
                RunFigures.NONE);
    }

    /** Returns the numbers of violations by anomaly name. */
    public static Map<String, Long> violations(List<ViolationGroup> groups) {
        return groups.stream()
                .collect(Collectors.toMap(
                        group -> group.signature().anomaly().json(), ViolationGroup::count, Long::sum));
    }

    /** Returns one violation without a known cause. */
    public static ViolationGroup violation(AnomalyKind anomaly, String partition) {
        return new ViolationGroup(new Signature(anomaly, Set.of()), Map.of(partition, 1L));
    }

    public static RunSummary inconclusive(String scenario, long seed, Status status) {
        return timed(RunSummary.of(new RunKey(scenario, seed), status.outcome("no port free", Map.of()), "f"), 5);
    }
}
