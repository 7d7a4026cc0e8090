package io.sunder.extension.assess;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One failure, tried on one configuration.
 *
 * @param file the scenario that was run
 * @param result unknown if the run could not start, or was interrupted
 * @param damage empty if there is no verdict
 */
record FailureRun(FailureScenario scenario, Path file, RunSummary result, Optional<Damage> damage) {

    Trial trial() {
        return scenario.trial();
    }

    Failure failure() {
        return trial().failure();
    }

    String name() {
        return trial().name();
    }

    /** Returns whether writes stopped for longer than they do in a well-configured cluster. */
    boolean hasLastingWriteOutage() {
        return damage.filter(cost -> isLasting(cost.writeOutageMs())).isPresent();
    }

    boolean hasLastingOutage() {
        return hasLastingWriteOutage()
                || damage.filter(cost -> isLasting(cost.readOutageMs())).isPresent();
    }

    private boolean isLasting(long ms) {
        return scenario.usualOutage().filter(usual -> ms > usual.toMillis()).isPresent();
    }

    /**
     * Returns what was asked of this failure. Any failure must have been tried. One that is not required may cost what
     * the settings allow, and may show a known bug of Kafka that loses nothing. A required one must do no {@linkplain
     * Harm#SEVERE severe harm}, and must not be able to lose records.
     */
    List<Criterion> criteria(boolean required) {
        Optional<Harm> severe = Harm.severeIn(this);
        if (damage.isEmpty()) {
            return List.of(result.hasVerdict() ? new Criterion.Untested(name() + " was not run") : result.criterion());
        } else if (!required) {
            boolean lostByBug = result.guarantees().records().forbidden() > 0;
            return List.of((lostByBug ? result : result.against(Baseline.kafka())).criterion());
        } else if (severe.isPresent()) {
            return List.of(new Criterion.Check(severe.get().describe(this), 1, 1));
        } else if (damage.get().wasLucky()) {
            return List.of(
                    result.criterion(),
                    new Criterion.Untested(
                            "the settings permit a loss in " + name() + ", which this run did not show"));
        }
        return List.of(result.criterion());
    }

    /** Returns whether it would pass as a required failure. */
    boolean isSurvived() {
        return Decision.of(criteria(true)).result() == Result.PASSED;
    }

    /** Returns whether it was tried, and broke no guarantee except by a known bug of Kafka that loses nothing. */
    boolean passesIfNotRequired() {
        return Decision.of(criteria(false)).result() == Result.PASSED;
    }

    /** Says why it was not survived; empty if it was. */
    Optional<String> problem() {
        if (isSurvived()) {
            return Optional.empty();
        } else if (!result.hasVerdict(Outcome.VALID) || Harm.LOSS.isIn(this)) {
            return Optional.of(result.headline() + knownBugs());
        }
        return Optional.of(Decision.of(criteria(true)).sentence());
    }

    private String knownBugs() {
        List<String> tickets = result.against(Baseline.kafka()).tickets();
        return tickets.isEmpty() ? "" : "; this matches Kafka's known bug " + String.join(", ", tickets);
    }
}
