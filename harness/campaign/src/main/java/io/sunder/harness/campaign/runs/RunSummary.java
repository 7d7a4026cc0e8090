package io.sunder.harness.campaign.runs;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.EvidenceGaps;
import io.sunder.harness.decision.FindingStatus;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.decision.Result;
import io.sunder.harness.decision.RunCriterion;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of a job: how it has ended, and what triage has learned about it since.
 *
 * @param expected what its scenario expects
 * @param seconds the duration of the run; 0 if that counts for another result, or was not measured
 * @param runPath the path of the run directory; empty if it was deleted or never created
 * @param triage the oldest record first
 */
public record RunSummary(
        RunKey key,
        ExpectedVerdict expected,
        RunOutcome outcome,
        double seconds,
        String runPath,
        List<TriageRecord> triage) {

    static final String HARNESS_ERROR = "harness-error";

    public RunSummary {
        triage = List.copyOf(triage);
    }

    /** Returns the result of a run that should be valid, without a duration. */
    public static RunSummary of(RunKey key, RunOutcome outcome, String runPath) {
        return new RunSummary(key, ExpectedVerdict.VALID, outcome, 0, runPath, List.of());
    }

    /** Returns the result of a checked run, without a duration. */
    public static RunSummary of(RunKey key, ExpectedVerdict expected, RunResult run) {
        RunOutcome outcome =
                RunOutcome.Checked.of(run, EvidenceGaps.messages(run.verdict(), expected, run.violations()));
        return new RunSummary(key, expected, outcome, 0, run.directory().path().toString(), List.of());
    }

    /** Returns this result with further records of triage. */
    public RunSummary with(TriageRecord... records) {
        List<TriageRecord> all =
                Stream.concat(triage.stream(), Stream.of(records)).toList();
        return new RunSummary(key, expected, outcome, seconds, runPath, all);
    }

    /** Returns this result with another path of its run directory, or with an empty one. */
    public RunSummary movedTo(String path) {
        return new RunSummary(key, expected, outcome, seconds, path, triage);
    }

    /** Returns a result in place of this one, which a search counts as a run that has not shown its symptom. */
    public RunSummary asMiss() {
        return new RunSummary(key, expected, RunOutcome.Checked.unknown(message()), seconds, runPath, List.of());
    }

    /** Returns the findings, as triage has left them. */
    public RunFindings findings() {
        return RunFindings.of(outcome, triage);
    }

    /** Returns false for a harness error, which counts neither as a hit nor as a miss in any rate. */
    public boolean hasVerdict() {
        return outcome instanceof RunOutcome.Checked;
    }

    /** Returns whether the run has this verdict. */
    public boolean hasVerdict(Outcome verdict) {
        return outcome instanceof RunOutcome.Checked checked && checked.verdict() == verdict;
    }

    /** Returns the word for the outcome in files and messages: the verdict, or {@code harness-error}. */
    public String status() {
        return switch (outcome) {
            case RunOutcome.Checked checked -> checked.verdict().json();
            case RunOutcome.HarnessError _ -> HARNESS_ERROR;
        };
    }

    public String message() {
        return outcome.message();
    }

    public Map<String, Long> violations() {
        return outcome.checked().violations();
    }

    public Liveness liveness() {
        return outcome.checked().liveness();
    }

    public Guarantees guarantees() {
        return outcome.checked().guarantees();
    }

    public Optional<Provenance> provenance() {
        return outcome.checked().provenance();
    }

    public Optional<Origin> origin() {
        return findings().origin();
    }

    /** Returns the remarks of triage, and then the details about the first violation. */
    public List<String> details() {
        return Stream.concat(findings().remarks().stream(), outcome.checked().details().stream())
                .toList();
    }

    /** Returns this run as one of a job's many criteria. */
    public Criterion criterion() {
        return criterion(expected);
    }

    /** Like {@link #criterion()}, with another expectation than that of its scenario. */
    public Criterion criterion(ExpectedVerdict expectation) {
        if (!hasVerdict()) {
            return new Criterion.HarnessError(key + " could not be run");
        }
        RunFindings findings = findings();
        // If a violation has no group, nothing can accept it.
        List<ViolationGroup> groups = findings.cover(violations()) ? findings.groups() : List.of();
        List<RunCriterion.Finding> found = groups.stream()
                .map(group -> new RunCriterion.Finding(
                        group,
                        findings.statusOf(group, expectation),
                        findings.attribution(group)
                                .filter(answer -> answer.kind() == ReferenceAnswer.REGRESSION)
                                .map(answer -> new FindingCause(answer.cause())
                                        .nameFor(List.of(FindingCause.origin(group, groups))))))
                .toList();
        return new RunCriterion(
                Optional.of(key.toString()),
                outcome.checked().verdict(),
                expectation,
                found,
                findings.gaps(),
                guarantees());
    }

    /** Returns whether this run has passed. */
    public Result result() {
        return criterion().result();
    }

    /** Returns whether the run has failed, whatever a comparison with a reference may still show. */
    public boolean hasCertainlyFailed() {
        return result() == Result.FAILED && !isPending();
    }

    /** See {@link RunCriterion#awaitsReference}. */
    public boolean isPending() {
        return criterion() instanceof RunCriterion run && run.awaitsReference();
    }

    /** See {@link RunCriterion#hasPendingLoss}. */
    public boolean hasPendingLoss() {
        return criterion() instanceof RunCriterion run && run.hasPendingLoss();
    }

    /** Returns how one of this run's groups of violations counts. */
    public FindingStatus statusOf(ViolationGroup group) {
        return findings().statusOf(group, expected);
    }

    /** Returns this result with the tickets of a baseline, in place of any that it had. */
    public RunSummary against(Baseline baseline) {
        List<ViolationGroup> groups = findings().groups();
        List<ViolationGroup> classified = baseline.classify(groups, key.testedScenario(), provenance());
        return classified.equals(groups) ? this : with(new TriageRecord.Classified(classified));
    }

    /** Returns whether there are violations, and each of them matches the baseline or is pre-existing. */
    public boolean hasOnlyKnownFindings() {
        RunFindings findings = findings();
        return hasVerdict(Outcome.INVALID)
                && !findings.groups().isEmpty()
                && findings.cover(violations())
                && findings.groups().stream().allMatch(findings::isKnown);
    }

    /** Returns the violations that are new or pending. */
    public List<ViolationGroup> newFindings() {
        return findings().groups().stream()
                .filter(group -> hasVerdict(Outcome.INVALID) && !statusOf(group).isAccepted())
                .toList();
    }

    /** Returns the new finding to investigate: the first regression, or else the most severe. */
    public Optional<ViolationGroup> leadingFinding() {
        return newFindings().stream()
                .min(Comparator.comparing(group -> findings()
                        .attribution(group)
                        .map(FindingAttribution::kind)
                        .orElse(ReferenceAnswer.INCOMPARABLE)));
    }

    /** Returns the tickets of the known violations, sorted. */
    public List<String> tickets() {
        RunFindings findings = findings();
        return findings.groups().stream()
                .filter(findings::isKnown)
                .flatMap(group -> group.ticket().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns one line on the result. It is the {@link #message}, with the result of any comparison with a reference.
     * If the message may describe an accepted violation, the line names the tickets, gaps or new findings instead.
     */
    public String headline() {
        RunFindings findings = findings();
        String compared = findings.describeComparison();
        if (hasOnlyKnownFindings()) {
            String matches = tickets().isEmpty() ? "" : "matches " + String.join(", ", tickets());
            return Stream.concat(Stream.of(matches, compared), findings.gaps().stream())
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining("; "));
        }
        if (!compared.isEmpty() && !newFindings().isEmpty()) {
            return Stream.concat(Stream.of(compared, message()), findings.gaps().stream())
                    .collect(Collectors.joining("; "));
        }
        if (hasVerdict(Outcome.INVALID) && result() == Result.UNKNOWN) {
            return String.join("; ", findings.gaps());
        }
        return newFindings().isEmpty()
                        || newFindings().size() == findings.groups().size()
                ? message()
                : newFindings().stream().map(ViolationGroup::describe).collect(Collectors.joining("; ", "new: ", ""));
    }

    /** Returns a text such as {@code invalid, expected valid: ...}. */
    public String reason() {
        return status() + ", expected " + expected.describe() + (headline().isEmpty() ? "" : ": " + headline());
    }

    /** Returns the violations as a text such as {@code lost-write 12, duplicate 1}. */
    public String anomalies() {
        return describe(violations());
    }

    /** Formats numbers of violations as {@link #anomalies} does. */
    public static String describe(Map<String, Long> violations) {
        return violations.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining(", "));
    }

    /** Returns the run directory, unless it was deleted or never created. */
    public Optional<RunDirectory> directory() {
        return runPath.isEmpty() ? Optional.empty() : Optional.of(RunDirectory.of(Path.of(runPath)));
    }

    /** Deletes the run directory, if any, and returns this result without it. */
    public RunSummary deleteRun() {
        directory().ifPresent(RunDirectory::delete);
        return movedTo("");
    }
}
