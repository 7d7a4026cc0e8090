package io.sunder.extension.assess;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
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

    /** Returns whether the failure was survived: valid only if nothing was lost, and nothing could have been. */
    Status survival() {
        if (lost() > 0) {
            return Status.INVALID;
        }
        return result.status() == Status.VALID
                        && damage.filter(Damage::wasLucky).isPresent()
                ? Status.UNKNOWN
                : result.status();
    }

    /** Says why it was not survived; empty if it was. */
    Optional<String> problem() {
        if (survival() == Status.VALID) {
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
