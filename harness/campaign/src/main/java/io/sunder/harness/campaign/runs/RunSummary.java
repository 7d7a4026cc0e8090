package io.sunder.harness.campaign.runs;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.decision.EvidenceGaps;
import io.sunder.harness.decision.Item;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.decision.Result;
import io.sunder.harness.decision.RunItem;
import io.sunder.harness.decision.Standing;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.ClientSuspicion;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of one run.
 *
 * @param status the verdict, or a harness error
 * @param expected the verdict that the scenario expects
 * @param violations the number of violations by anomaly name, the most severe anomaly first; empty unless invalid
 * @param liveness the findings about progress, other than violations
 * @param message one sentence that says what went wrong, and why; empty if the run is valid and nothing was lost or
 *     duplicated
 * @param seconds the duration of the run
 * @param runPath the path of the run directory; empty if it was deleted or never created
 * @param details sentences about the first violation: its truncations and elections, then the faults around it
 * @param provenance what was tested; empty if the run has no verdict
 * @param findings the violations by signature
 * @param origin how to build its scenario again; present in the results of a campaign or hunt
 */
public record RunSummary(
        RunKey key,
        Status status,
        Status expected,
        Map<String, Long> violations,
        Liveness liveness,
        String message,
        double seconds,
        String runPath,
        List<String> details,
        Optional<Provenance> provenance,
        RunFindings findings,
        Optional<Origin> origin) {

    public RunSummary {
        violations = Collections.unmodifiableMap(new LinkedHashMap<>(violations));
        details = List.copyOf(details);
    }

    /** A verdict, or the lack of one. */
    public enum Status {
        VALID,
        INVALID,
        UNKNOWN,
        /** The harness could not carry out the run. This says nothing about the system under test. */
        HARNESS_ERROR;

        /** Returns the name in files and messages, such as {@code harness-error}. */
        public String json() {
            return YamlValue.keyword(this);
        }

        /**
         * Returns the status with this {@link #json} name.
         *
         * @throws IllegalArgumentException if there is none
         */
        public static Status of(String json) {
            return Arrays.stream(values())
                    .filter(status -> status.json().equals(json))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("unknown status '" + json + "'"));
        }
    }

    /**
     * The findings about progress in a run.
     *
     * @param unavailableMs the longest outage of writes or reads if it exceeded the scenario's
     *     {@code unavailable-limit}, otherwise 0
     * @param recovered false if the cluster did not recover, or could not be read, after all faults were healed
     * @param tested false if no record was acknowledged before the last fault ended
     * @param started false if the cluster never became ready
     * @param error the exception or the protocol error that came with a stall
     */
    public record Liveness(
            long unavailableMs, boolean recovered, boolean tested, boolean started, Optional<String> error) {
        /** No finding. */
        public static final Liveness OK = new Liveness(0, true, true, true, Optional.empty());

        /** Returns the findings of a run. A failed read that one of its violations explains is not a further one. */
        static Liveness of(RunResult run) {
            Verdict verdict = run.verdict();
            long unavailableMs = verdict.impacts().stream()
                    .flatMap(impact -> impact.longestOutage().stream())
                    .mapToLong(FaultImpact.Downtime::ms)
                    .filter(ms -> ms > verdict.unavailableLimitMs())
                    .max()
                    .orElse(0);
            // A harness failure, such as a fault that was not healed, can keep a correct cluster from recovering.
            boolean clusterFailed = EvidenceGaps.unexplained(verdict.unknown(), run.violations()).stream()
                            .anyMatch(reason -> reason.category() == UnknownReason.Category.CLUSTER)
                    && !verdict.hasUnknown(UnknownReason.Category.MACHINE)
                    && !verdict.hasUnknown(UnknownReason.Category.HARNESS);
            boolean tested = verdict.unknown().stream()
                    .noneMatch(reason -> reason.kind() == UnknownReason.Kind.NOTHING_ACKNOWLEDGED_BEFORE_HEAL);
            boolean started = verdict.unknown().stream()
                    .noneMatch(reason -> reason.kind() == UnknownReason.Kind.CLUSTER_NOT_READY);
            return new Liveness(unavailableMs, !clusterFailed, tested, started, run.stallError());
        }
    }

    /** Returns a result without duration, run directory and details. */
    public static RunSummary of(
            RunKey key, Status status, Status expected, Map<String, Long> violations, String message) {
        return new RunSummary(
                key,
                status,
                expected,
                violations,
                Liveness.OK,
                message,
                0,
                "",
                List.of(),
                Optional.empty(),
                RunFindings.NONE,
                Optional.empty());
    }

    /** Returns the result of a checked run, without a duration. */
    public static RunSummary of(RunKey key, ExpectedVerdict expected, RunResult run) {
        Verdict verdict = run.verdict();
        List<Findings> findings = verdict.violations();
        Map<String, Long> violations = new LinkedHashMap<>();
        findings.forEach(found -> violations.merge(found.kind().json(), found.count(), Long::sum));
        Optional<Findings> worst = findings.stream().findFirst();
        return new RunSummary(
                key,
                Status.of(verdict.outcome().json()),
                Status.of(expected.verdict()),
                violations,
                Liveness.of(run),
                messageOf(verdict),
                0,
                run.directory().path().toString(),
                worst.map(found -> detailsOf(found, verdict)).orElse(List.of()),
                verdict.provenance(),
                new RunFindings(
                        run.violations(),
                        EvidenceGaps.messages(verdict, expected, run.violations()),
                        expected.anomalies(),
                        verdict.guarantees()),
                Optional.empty());
    }

    private static String messageOf(Verdict verdict) {
        Stream<String> found = verdict.leading().stream()
                .flatMap(any -> Stream.concat(
                        Stream.of(verdict.guarantees().headline()),
                        Stream.concat(verdict.reasons().stream().limit(1), verdict.responsibility().stream())));
        Stream<String> doubts = verdict.unknownMessages().stream()
                .filter(any -> verdict.violations().isEmpty());
        return Stream.concat(found, doubts).collect(Collectors.joining("; "));
    }

    private static List<String> detailsOf(Findings found, Verdict verdict) {
        List<String> lines = new ArrayList<>();
        found.extents().get(0).causes().forEach(cause -> lines.add(cause.text()));
        if (found.examples().get(0).step().isEmpty()) { // the message has its explanation
            lines.add("for example, " + found.examples().get(0).explanation());
        }
        found.examples().get(0).context().forEach(event -> lines.add("context: " + event));
        ClientSuspicion.of(verdict).ifPresent(suspicion -> lines.add(suspicion.describe()));
        return lines;
    }

    /** Returns what happened, and the status of each guarantee. */
    public Guarantees guarantees() {
        return findings.guarantees();
    }

    /** Returns false for a harness error, which counts neither as a hit nor as a miss in any rate. */
    public boolean hasVerdict() {
        return status != Status.HARNESS_ERROR;
    }

    /** Returns this run as one of a job's many items. */
    public Item item() {
        return item(expectation());
    }

    /** Like {@link #item()}, with another expectation than that of its scenario. */
    public Item item(ExpectedVerdict expectation) {
        if (!hasVerdict()) {
            return new Item.HarnessError(key + " could not be run");
        }
        // If a violation has no group, nothing can accept it.
        List<ViolationGroup> groups = findings.cover(violations) ? findings.groups() : List.of();
        List<RunItem.Finding> found = groups.stream()
                .map(group -> new RunItem.Finding(
                        group,
                        findings.standing(group, expectation),
                        findings.attribution(group)
                                .filter(answer -> answer.kind() == ReferenceAnswer.REGRESSION)
                                .map(FindingAttribution::cause)))
                .toList();
        return new RunItem(
                Optional.of(key.toString()),
                Outcome.valueOf(status.name()),
                expectation,
                found,
                findings.gaps(),
                guarantees());
    }

    /** Returns whether this run has passed. */
    public Result result() {
        return item().result();
    }

    /** Returns whether the run has failed, whatever a comparison with a reference may still show. */
    public boolean hasCertainlyFailed() {
        return result() == Result.FAILED && !isPending();
    }

    /** See {@link RunItem#awaitsReference}. */
    public boolean isPending() {
        return item() instanceof RunItem run && run.awaitsReference();
    }

    /** See {@link RunItem#hasPendingLoss}. */
    public boolean hasPendingLoss() {
        return item() instanceof RunItem run && run.hasPendingLoss();
    }

    /** Returns how one of this run's groups of violations counts. */
    public Standing standing(ViolationGroup group) {
        return findings.standing(group, expectation());
    }

    private ExpectedVerdict expectation() {
        return new ExpectedVerdict(expected.json(), findings.expectedAnomalies());
    }

    /** Returns this result with the tickets of a baseline, in place of any that it had. */
    public RunSummary against(Baseline baseline) {
        return withFindings(
                findings.withGroups(baseline.classify(findings.groups(), key.testedScenario(), provenance)));
    }

    /** Returns whether there are violations, and each of them matches the baseline or is pre-existing. */
    public boolean hasOnlyKnownFindings() {
        return status == Status.INVALID
                && !findings.groups().isEmpty()
                && findings.cover(violations)
                && findings.groups().stream().allMatch(findings::isKnown);
    }

    /** Returns the violations that are new or pending. */
    public List<ViolationGroup> newFindings() {
        return findings.groups().stream()
                .filter(group -> status == Status.INVALID && !standing(group).isAccepted())
                .toList();
    }

    /** Returns the new finding to investigate: the first regression, or else the most severe. */
    public Optional<ViolationGroup> leadingFinding() {
        return newFindings().stream()
                .min(Comparator.comparing(group -> findings.attribution(group)
                        .map(FindingAttribution::kind)
                        .orElse(ReferenceAnswer.INCOMPARABLE)));
    }

    /** Returns the tickets of the known violations, sorted. */
    public List<String> tickets() {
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
        String compared = findings.describeComparison();
        if (hasOnlyKnownFindings()) {
            String matches = tickets().isEmpty() ? "" : "matches " + String.join(", ", tickets());
            return Stream.concat(Stream.of(matches, compared), findings.gaps().stream())
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining("; "));
        }
        if (!compared.isEmpty() && !newFindings().isEmpty()) {
            return Stream.concat(Stream.of(compared, message), findings.gaps().stream())
                    .collect(Collectors.joining("; "));
        }
        if (status == Status.INVALID && result() == Result.UNKNOWN) {
            return String.join("; ", findings.gaps());
        }
        return newFindings().isEmpty()
                        || newFindings().size() == findings.groups().size()
                ? message
                : newFindings().stream().map(ViolationGroup::describe).collect(Collectors.joining("; ", "new: ", ""));
    }

    /** Returns a text such as {@code invalid, expected valid: ...}. */
    public String reason() {
        return status.json() + ", expected " + expectation().describe()
                + (headline().isEmpty() ? "" : ": " + headline());
    }

    /** Returns the violations as a text such as {@code lost-write 12, duplicate 1}. */
    public String anomalies() {
        return describe(violations);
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
        return withRunPath("");
    }

    public RunSummary withOrigin(Origin origin) {
        return new RunSummary(
                key,
                status,
                expected,
                violations,
                liveness,
                message,
                seconds,
                runPath,
                details,
                provenance,
                findings,
                Optional.of(origin));
    }

    public RunSummary withKey(RunKey key) {
        return new RunSummary(
                key,
                status,
                expected,
                violations,
                liveness,
                message,
                seconds,
                runPath,
                details,
                provenance,
                findings,
                origin);
    }

    public RunSummary withStatus(Status status) {
        return new RunSummary(
                key,
                status,
                expected,
                violations,
                liveness,
                message,
                seconds,
                runPath,
                details,
                provenance,
                findings,
                origin);
    }

    /** Returns a copy that counts as a run without any symptom. */
    public RunSummary asMiss() {
        return new RunSummary(
                key,
                Status.UNKNOWN,
                expected,
                violations,
                Liveness.OK,
                message,
                seconds,
                runPath,
                details,
                provenance,
                findings,
                origin);
    }

    public RunSummary withSeconds(double seconds) {
        return new RunSummary(
                key,
                status,
                expected,
                violations,
                liveness,
                message,
                seconds,
                runPath,
                details,
                provenance,
                findings,
                origin);
    }

    public RunSummary withRunPath(String runPath) {
        return new RunSummary(
                key,
                status,
                expected,
                violations,
                liveness,
                message,
                seconds,
                runPath,
                details,
                provenance,
                findings,
                origin);
    }

    public RunSummary withDetails(List<String> details) {
        return new RunSummary(
                key,
                status,
                expected,
                violations,
                liveness,
                message,
                seconds,
                runPath,
                details,
                provenance,
                findings,
                origin);
    }

    /** Returns a copy with a sentence before its details. */
    public RunSummary withRemark(String remark) {
        return withDetails(Stream.concat(Stream.of(remark), details.stream()).toList());
    }

    public RunSummary withFindings(RunFindings findings) {
        return new RunSummary(
                key,
                status,
                expected,
                violations,
                liveness,
                message,
                seconds,
                runPath,
                details,
                provenance,
                findings,
                origin);
    }
}
