package io.sunder.harness.campaign.runs;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.harness.campaign.runs.TriageRecord.Stage;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.ProvenanceJson;
import io.sunder.histories.history.StrictJson;
import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.GuaranteesJson;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A line of {@code results.jsonl}, as {@code docs/reference/campaigns.md} describes it. It has the outcome of a run
 * combined with its triage so far, so that a program needs only the last line. The line also has the fields of the
 * run's {@link Liveness}, guarantees and provenance.
 *
 * @param remarks how many of the {@code details} are remarks of triage
 */
public record ResultLine(
        String scenario,
        long seed,
        String status,
        Outcome expected,
        @JsonProperty(defaultValue = "{}") Map<String, Long> violations,
        @OmittedIfEmpty List<Group> findings,
        @OmittedIfEmpty List<String> gaps,
        Optional<String> outageGap,
        @OmittedIfEmpty List<String> expectedAnomalies,
        @OmittedIfEmpty List<String> details,
        @OmittedIfEmpty int remarks,
        @JsonProperty(defaultValue = "\"\"") String message,
        @JsonProperty(defaultValue = "0") Number seconds,
        @JsonProperty(defaultValue = "\"\"") String folder,
        Optional<Origin> origin,
        @OmittedIfEmpty List<Guarantee> inapplicable,
        OptionalLong outageMs,
        @OmittedIfEmpty boolean outageUntilHeal,
        OptionalLong p99Ms,
        @OmittedIfEmpty List<FollowerResult> followers) {

    /** The name of a line in error messages. */
    private static final String NAME = "result";

    /** The fields that a line has once triage has begun. */
    private record Progress(
            @JsonProperty(defaultValue = "\"found\"") Stage triage,
            @JsonProperty(defaultValue = "0") Number triageSeconds,
            @JsonProperty(defaultValue = "0") long steps) {}

    /** A group of violations, with the answer of its comparison. */
    public record Group(
            String anomaly,
            @JsonProperty(defaultValue = "[]") Set<Fact> facts,
            Optional<String> error,
            @OmittedIfEmpty List<String> bugs,
            Optional<String> application,
            Map<String, Long> partitions,
            Optional<String> ticket,
            Optional<ReferenceAnswer> comparison,
            @OmittedIfEmpty String cause,
            @OmittedIfEmpty String evidence) {

        private static Group of(ViolationGroup group, Optional<FindingAttribution> answer) {
            Signature signature = group.signature();
            return new Group(
                    signature.anomaly().json(),
                    signature.facts(),
                    signature.error(),
                    signature.bugs(),
                    signature.application(),
                    group.counts(),
                    group.ticket(),
                    answer.map(FindingAttribution::kind),
                    answer.map(FindingAttribution::cause).orElse(""),
                    answer.map(FindingAttribution::evidence).orElse(""));
        }

        private ViolationGroup withoutTicket() {
            return new ViolationGroup(new Signature(kind(anomaly), facts, error, bugs, application), partitions);
        }
    }

    /** Returns the line of a result. */
    public static ObjectNode toJson(RunSummary result) {
        RunFindings found = result.findings();
        RunFigures figures = result.outcome().checked().figures();
        ObjectNode line = StrictJson.MAPPER.valueToTree(new ResultLine(
                result.key().scenario(),
                result.key().seed(),
                result.status(),
                result.expected().outcome(),
                result.violations(),
                found.groups().stream()
                        .map(group -> Group.of(group, found.attribution(group)))
                        .toList(),
                found.gaps(),
                found.outageGap(),
                result.expected().anomalies().stream()
                        .map(AnomalySelector::json)
                        .toList(),
                result.details(),
                found.remarks().size(),
                result.message(),
                rounded(result.seconds()),
                result.runPath(),
                found.origin(),
                List.copyOf(result.outcome().checked().inapplicable()),
                figures.outageMs(),
                figures.outageUntilHeal(),
                figures.p99Ms(),
                figures.followers()));
        if (!result.liveness().equals(Liveness.OK)) {
            line.setAll(StrictJson.MAPPER.<ObjectNode>valueToTree(result.liveness()));
        }
        if (!found.answers().isEmpty() || found.triageSeconds() > 0 || found.stage() != Stage.FOUND) {
            Progress progress = new Progress(found.stage(), rounded(found.triageSeconds()), found.steps());
            line.setAll(StrictJson.MAPPER.<ObjectNode>valueToTree(progress));
        }
        GuaranteesJson.write(result.guarantees(), line);
        result.provenance().ifPresent(tested -> ProvenanceJson.put(line, tested));
        return line;
    }

    private static double rounded(double seconds) {
        return Math.round(seconds * 10) / 10.0;
    }

    /**
     * Returns the result in a line. A malformed one causes a {@link MalformedEventException} or an {@link
     * IllegalArgumentException}.
     */
    public static RunSummary fromJson(JsonNode json) {
        ResultLine line = StrictJson.read(json, NAME, ResultLine.class);
        Set<AnomalySelector> anomalies = line.expectedAnomalies.stream()
                .map(name -> AnomalySelector.named(name).orElseGet(() -> kind(name)))
                .collect(Collectors.toSet());
        return new RunSummary(
                new RunKey(line.scenario, line.seed),
                new ExpectedVerdict(line.expected, anomalies),
                line.outcome(json),
                line.seconds.doubleValue(),
                line.folder,
                line.triage(StrictJson.read(json, NAME, Progress.class)));
    }

    private RunOutcome outcome(JsonNode json) {
        boolean failed = status.equals(RunSummary.HARNESS_ERROR);
        Outcome verdict = failed ? Outcome.UNKNOWN : StrictJson.read(json.path("status"), "status", Outcome.class);
        if (verdict == Outcome.VALID && !violations.isEmpty()) {
            throw new IllegalArgumentException("it is valid, but has violations");
        }
        List<String> ownGaps = new ArrayList<>(gaps);
        outageGap.ifPresent(ownGaps::remove);
        RunOutcome.Checked checked = new RunOutcome.Checked(
                verdict,
                message,
                violations,
                findings.stream().map(Group::withoutTicket).toList(),
                ownGaps,
                StrictJson.read(json, NAME, Liveness.class),
                details.stream().skip(remarks).toList(),
                GuaranteesJson.read(json),
                ProvenanceJson.read(json),
                Set.copyOf(inapplicable),
                new RunFigures(outageMs, outageUntilHeal, p99Ms, followers));
        return failed ? new RunOutcome.HarnessError(checked) : checked;
    }

    /** Returns records that have the same effect as those from which the line was written. */
    private List<TriageRecord> triage(Progress progress) {
        List<ViolationGroup> groups = new ArrayList<>();
        Map<ViolationGroup, FindingAttribution> answers = new HashMap<>();
        for (Group each : findings) {
            ViolationGroup group = each.withoutTicket();
            groups.add(group.withTicket(each.ticket));
            each.comparison.ifPresent(
                    kind -> answers.put(group, new FindingAttribution(kind, each.cause, each.evidence)));
        }
        List<TriageRecord> records = new ArrayList<>(List.of(
                new TriageRecord.Classified(List.copyOf(groups)),
                new TriageRecord.Simulated(progress.steps),
                new TriageRecord.Compared(answers, 0),
                new TriageRecord.OutageCompared(outageGap),
                new TriageRecord.FollowedUp(progress.triage, progress.triageSeconds.doubleValue())));
        origin.ifPresent(known -> records.add(new TriageRecord.Enqueued(known)));
        details.stream().limit(remarks).forEach(text -> records.addFirst(new TriageRecord.Remark(text)));
        return records;
    }

    private static AnomalyKind kind(String name) {
        return AnomalyKind.named(name)
                .orElseThrow(() -> new IllegalArgumentException("unknown anomaly '" + name + "'"));
    }
}
