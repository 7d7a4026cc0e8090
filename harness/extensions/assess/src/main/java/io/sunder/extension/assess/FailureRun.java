package io.sunder.extension.assess;

import static io.sunder.histories.verdict.GuaranteeText.counted;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Item;
import io.sunder.harness.decision.Result;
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

    Failure failure() {
        return scenario.failure();
    }

    long lost() {
        return damage.map(Damage::lost).orElse(0L);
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
        return failure().usualOutage().filter(usual -> ms > usual.toMillis()).isPresent();
    }

    /**
     * Returns what was asked of this failure. Any failure must have been tried. One that is not required may lose what
     * the settings allow, and may show a known bug of Kafka. A required one must not lose records, or be able to.
     */
    List<Item> items(boolean required) {
        String name = failure().name();
        if (damage.isEmpty()) {
            return List.of(result.hasVerdict() ? new Item.Untested(name + " was not run") : result.item());
        } else if (!required) {
            return List.of(result.against(Baseline.kafka()).item());
        } else if (lost() > 0) {
            return List.of(
                    new Item.Check(name + " lost " + counted(lost(), "acknowledged record"), lost(), lost()),
                    result.item());
        } else if (damage.get().wasLucky()) {
            return List.of(
                    result.item(),
                    new Item.Untested("the settings permit a loss in " + name + ", which this run did not show"));
        }
        return List.of(result.item());
    }

    /** Returns whether it would pass as a required failure. */
    boolean isSurvived() {
        return Decision.of(items(true)).result() == Result.PASSED;
    }

    /** Says why it was not survived; empty if it was. */
    Optional<String> problem() {
        if (isSurvived()) {
            return Optional.empty();
        }
        return Optional.of(
                lost() == 0 && result.status() == Status.VALID
                        ? "the settings permit a loss, which this run did not show"
                        : result.headline() + knownBugs());
    }

    private String knownBugs() {
        List<String> tickets = result.against(Baseline.kafka()).tickets();
        return tickets.isEmpty() ? "" : "; this matches Kafka's known bug " + String.join(", ", tickets);
    }
}
