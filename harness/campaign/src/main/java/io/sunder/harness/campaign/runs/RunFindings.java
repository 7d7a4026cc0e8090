package io.sunder.harness.campaign.runs;

import io.sunder.harness.campaign.runs.TriageRecord.Stage;
import io.sunder.harness.decision.FindingStatus;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.scenario.ExpectedVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is known about the findings of a run: its outcome, combined with the records of its triage.
 *
 * @param groups the violations by signature, with the tickets of the baseline that was applied last
 * @param gaps the reasons that keep the run from passing, including the {@code outageGap}
 * @param outageGap see {@link TriageRecord.OutageCompared}
 * @param answers the result for each group that was compared with a reference; the keys have no ticket
 * @param remarks the latest first
 * @param origin how to build its scenario again; present in the results of a campaign or hunt
 * @param triageSeconds the duration of the runs that triage has made for it
 * @param steps the number of steps of its simulation; 0 on real nodes, or without a comparison
 */
public record RunFindings(
        List<ViolationGroup> groups,
        List<String> gaps,
        Optional<String> outageGap,
        Map<ViolationGroup, FindingAttribution> answers,
        List<String> remarks,
        Optional<Origin> origin,
        double triageSeconds,
        long steps,
        Stage stage) {

    /** Combines an outcome with the records of its triage, the oldest first. */
    static RunFindings of(RunOutcome outcome, List<TriageRecord> records) {
        List<ViolationGroup> groups = outcome.checked().groups();
        List<String> ownGaps = outcome.checked().gaps();
        Optional<String> outageGap = Optional.empty();
        Map<ViolationGroup, FindingAttribution> answers = new HashMap<>();
        List<String> remarks = new ArrayList<>();
        Optional<Origin> origin = Optional.empty();
        double seconds = 0;
        long steps = 0;
        Stage stage = Stage.FOUND;
        for (TriageRecord next : records) {
            switch (next) {
                case TriageRecord.Enqueued enqueued -> origin = Optional.of(enqueued.origin());
                case TriageRecord.Unplanned _ -> {
                    ownGaps = List.of();
                    outageGap = Optional.empty();
                }
                case TriageRecord.Classified classified -> groups = classified.groups();
                case TriageRecord.Simulated simulated -> steps = simulated.steps();
                case TriageRecord.Compared compared -> {
                    answers.putAll(compared.answers());
                    seconds += compared.seconds();
                }
                case TriageRecord.OutageCompared compared -> outageGap = compared.gap();
                case TriageRecord.FollowedUp step -> {
                    stage = step.reached();
                    seconds += step.seconds();
                }
                case TriageRecord.Remark remark -> remarks.addFirst(remark.text());
            }
        }
        List<String> gaps = outageGap.isEmpty()
                ? ownGaps
                : Stream.concat(ownGaps.stream(), outageGap.stream()).toList();
        return new RunFindings(
                groups, gaps, outageGap, Map.copyOf(answers), List.copyOf(remarks), origin, seconds, steps, stage);
    }

    /** Returns the result of a group's comparison with a reference, if it had one. */
    public Optional<FindingAttribution> attribution(ViolationGroup group) {
        return Optional.ofNullable(answers.get(group.withTicket(Optional.empty())));
    }

    /** Returns whether a group was compared with this result. */
    public boolean is(ReferenceAnswer kind, ViolationGroup group) {
        return attribution(group).filter(found -> found.kind() == kind).isPresent();
    }

    /** Returns how a group counts for a scenario with an expectation. */
    FindingStatus statusOf(ViolationGroup group, ExpectedVerdict expected) {
        return FindingStatus.of(group, expected, attribution(group).map(FindingAttribution::kind));
    }

    /** Returns whether a group is known or presumed, whatever its scenario expects. */
    public boolean isKnown(ViolationGroup group) {
        return statusOf(group, ExpectedVerdict.VALID).isKnown();
    }

    /** Returns the result for each cause that was compared, the worst first. */
    public List<FindingAttribution> attributions() {
        return groups.stream()
                .flatMap(group -> attribution(group).stream())
                .distinct()
                .sorted(Comparator.comparing(FindingAttribution::kind))
                .toList();
    }

    /** Describes the worst of the causes that were compared; empty if there is none. */
    public String describeComparison() {
        return attributions().stream()
                .findFirst()
                .map(FindingAttribution::toString)
                .orElse("");
    }

    /** Returns whether the groups contain all violations, given as numbers by anomaly name. */
    public boolean cover(Map<String, Long> violations) {
        Map<String, Long> counts = groups.stream()
                .collect(Collectors.toMap(
                        group -> group.signature().anomaly().json(), ViolationGroup::count, Long::sum));
        return violations.entrySet().stream()
                .allMatch(found -> counts.getOrDefault(found.getKey(), 0L) >= found.getValue());
    }
}
