package io.sunder.harness.campaign.runs;

import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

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
                List.of());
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

    public static RunSummary inconclusive(String scenario, long seed, Status status) {
        return RunSummary.of(new RunKey(scenario, seed), status, Status.VALID, Map.of(), "no port free")
                .withSeconds(5)
                .withRunPath("f");
    }
}
