package io.sunder.harness.campaign.runs;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.harness.decision.EvidenceGaps;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * The findings of a run about progress, other than violations. The components are fields of {@code results.jsonl}.
 *
 * @param unavailableMs the longest outage of writes or reads if it exceeded the scenario's {@code unavailable-limit},
 *     otherwise 0
 * @param recovered false if the cluster did not recover, or could not be read, after all faults were healed
 * @param exercised whether a record was acknowledged before the last fault ended
 * @param started false if the cluster never became ready
 * @param stallError the exception or the protocol error that came with a stall
 */
public record Liveness(
        @JsonProperty(defaultValue = "0") long unavailableMs,
        @JsonProperty(defaultValue = "true") boolean recovered,
        @JsonProperty(defaultValue = "true") boolean exercised,
        @JsonProperty(defaultValue = "true") boolean started,
        Optional<String> stallError) {

    /** No finding. */
    public static final Liveness OK = new Liveness(0, true, true, true, Optional.empty());

    /** Returns the findings of a run. A failed read that one of its violations explains is not a further one. */
    static Liveness of(Verdict verdict, List<ViolationGroup> violations, Optional<String> stallError) {
        long unavailableMs = verdict.impacts().stream()
                .flatMap(impact -> impact.longestOutage().stream())
                .mapToLong(FaultImpact.Downtime::ms)
                .filter(ms -> ms > verdict.unavailableLimitMs())
                .max()
                .orElse(0);
        // A harness failure, such as a fault that was not healed, can keep a correct cluster from recovering.
        boolean clusterFailed = EvidenceGaps.unexplained(verdict.unknown(), violations).stream()
                        .anyMatch(reason -> reason.category() == UnknownReason.Category.CLUSTER)
                && !verdict.hasUnknown(UnknownReason.Category.MACHINE)
                && !verdict.hasUnknown(UnknownReason.Category.HARNESS);
        boolean exercised = verdict.unknown().stream()
                .noneMatch(reason -> reason.kind() == UnknownReason.Kind.NOTHING_ACKNOWLEDGED_BEFORE_HEAL);
        boolean started =
                verdict.unknown().stream().noneMatch(reason -> reason.kind() == UnknownReason.Kind.CLUSTER_NOT_READY);
        return new Liveness(unavailableMs, !clusterFailed, exercised, started, stallError);
    }
}
