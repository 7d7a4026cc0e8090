package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.histories.verdict.AnomalyKind;
import java.time.Duration;

/** One finding of one result, which the build under test may have introduced. Not thread-safe. */
final class SuspectedRegression {

    /** A regression needs about this many runs even if it shows every time. */
    private static final int RUNS_OF_A_PROOF = 12;

    /** A recognized bug usually needs only one run on each build. */
    private static final int RUNS_OF_A_PROBE = 2;

    final RunKey key;
    final ComparedScenario scenario;
    final FindingCause cause;
    final Finding finding;

    /** The origin and the number of steps of the run that found it. */
    final Origin origin;

    final long steps;

    /** The duration of that run; 0 if its time counts for another job or result. */
    private final double seconds;

    /**
     * Whether it is a recognized bug that the reference's release has. It is then accepted, unless the runs suggest a
     * regression.
     */
    final boolean presumedOld;

    /** Whether the run that found it is in the job's directory. */
    final boolean hasRun;

    /** Whether an earlier job has left it pending. */
    final boolean carried;

    ReferenceAnswer answer;

    SuspectedRegression(
            RunSummary result,
            ComparedScenario scenario,
            FindingCause cause,
            Finding finding,
            boolean presumedOld,
            boolean carried) {
        this.key = result.key();
        this.scenario = scenario;
        this.finding = finding;
        this.cause = cause;
        this.origin = result.origin().orElseThrow();
        this.steps = result.findings().steps();
        this.seconds = result.seconds();
        this.presumedOld = presumedOld;
        this.carried = carried;
        this.hasRun = result.directory().isPresent();
        this.answer = presumedOld ? ReferenceAnswer.PRESUMED : ReferenceAnswer.PENDING;
    }

    /** Returns how many violations of an anomaly a run has where this finding is. */
    long sizeIn(ComparedRun run, AnomalyKind anomaly) {
        return run.size(finding.failureMode()::equals, anomaly);
    }

    /** Returns the time of the runs that its answer needs at least, or zero if its scenario has had one. */
    Duration estimatedCost() {
        int runs = presumedOld ? RUNS_OF_A_PROBE : RUNS_OF_A_PROOF;
        return scenario.runsNow() > 0 ? Duration.ZERO : Duration.ofMillis(Math.round(runs * seconds * 1_000));
    }

    /** Returns whether both findings come from one run, or are the same symptom in two runs of one scenario. */
    boolean sharesItsProofWith(SuspectedRegression other) {
        return key.equals(other.key)
                || (scenario == other.scenario && finding.failureMode().equals(other.finding.failureMode()));
    }

    boolean isOwnSeedTried() {
        return scenario.onReference(origin.seed()).isPresent();
    }

    /** Returns whether the reference took as many steps with the finding's own seed, and had the same violations. */
    boolean isIdenticalOnReference() {
        return scenario.onReference(origin.seed())
                .filter(sample -> steps > 0
                        && sample.steps() == steps
                        && finding.sizes().entrySet().stream()
                                .allMatch(size -> sizeIn(sample, size.getKey()) == size.getValue()))
                .isPresent();
    }
}
