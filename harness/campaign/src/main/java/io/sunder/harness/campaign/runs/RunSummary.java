package io.sunder.harness.campaign.runs;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.ClientSuspicion;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
        RunFindings findings) {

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

    /** The status compared with the expected one. A control scenario that must be invalid passes when it is invalid. */
    public enum Category {
        AS_EXPECTED,
        /** An unexpected anomaly was found, or an expected one was not. */
        FAILED,
        UNKNOWN,
        HARNESS_ERROR;

        /** Returns the name for messages, such as {@code as expected}. */
        public String describe() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * The findings about progress in a run.
     *
     * @param unavailableMs the longest time without an acknowledgement if it exceeded the scenario's
     *     {@code unavailable-limit}, otherwise 0
     * @param recovered false if the cluster did not recover, or could not be read, after all faults were healed
     * @param tested false if no record was acknowledged before the last fault ended
     */
    public record Liveness(long unavailableMs, boolean recovered, boolean tested) {
        /** No finding. */
        public static final Liveness OK = new Liveness(0, true, true);

        /** Returns the findings of a verdict. */
        public static Liveness of(Verdict verdict) {
            long unavailableMs = verdict.availability().values().stream()
                    .filter(partition -> !partition.windows().isEmpty())
                    .mapToLong(partition -> partition.longestMs())
                    .max()
                    .orElse(0);
            // A harness failure, such as a fault that was not healed, can keep a correct cluster from recovering.
            boolean clusterFailed = verdict.hasUnknown(UnknownReason.Category.CLUSTER)
                    && !verdict.hasUnknown(UnknownReason.Category.MACHINE)
                    && !verdict.hasUnknown(UnknownReason.Category.HARNESS);
            boolean tested = verdict.unknown().stream()
                    .noneMatch(reason -> reason.kind() == UnknownReason.Kind.NOTHING_ACKNOWLEDGED_BEFORE_HEAL);
            return new Liveness(unavailableMs, !clusterFailed, tested);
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
                RunFindings.NONE);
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
                Liveness.of(verdict),
                messageOf(verdict),
                0,
                run.directory().path().toString(),
                worst.map(found -> detailsOf(found, verdict)).orElse(List.of()),
                verdict.provenance(),
                worst.isEmpty()
                        ? new RunFindings(List.of(), List.of(), Set.of(), verdict.guarantees())
                        : new RunFindings(
                                run.violations(),
                                verdict.unknownMessages(),
                                expected.anomalies(),
                                verdict.guarantees()));
    }

    private static String messageOf(Verdict verdict) {
        Stream<String> found = verdict.leading().stream()
                .flatMap(any -> Stream.concat(
                        Stream.of(verdict.guarantees().headline()),
                        verdict.reasons().stream().limit(1)));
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

    public Category category() {
        return hasOnlyUndecidedFindings() ? Category.UNKNOWN : categoryIfUndecidedFails();
    }

    /** Returns whether the run would fail only for findings that a reference may have too. */
    private boolean hasOnlyUndecidedFindings() {
        return categoryIfUndecidedFails() == Category.FAILED
                && (expected == Status.VALID || findings.groups().stream().anyMatch(findings::isExpected))
                && findings.cover(
                        violations,
                        group -> findings.isKnown(group)
                                || findings.isExpected(group)
                                || findings.is(FindingAttribution.Kind.UNDECIDED, group));
    }

    /** Returns whether nothing but an unfinished comparison with a reference keeps the run from passing. */
    public boolean isUndecided() {
        return hasOnlyUndecidedFindings() && findings.undecided().isEmpty();
    }

    private Category categoryIfUndecidedFails() {
        if (!hasVerdict()) {
            return Category.HARNESS_ERROR;
        }
        if (status == Status.INVALID && expected == Status.INVALID) {
            boolean accepted = findings.expectedAnomalies().isEmpty()
                    || (findings.groups().stream().anyMatch(findings::isExpected)
                            && findings.cover(
                                    violations, group -> findings.isKnown(group) || findings.isExpected(group)));
            if (!accepted) {
                return Category.FAILED;
            }
            // Like known violations, expected ones do not hide what else went wrong, such as a failed heal.
            return findings.undecided().isEmpty() ? Category.AS_EXPECTED : Category.UNKNOWN;
        }
        if (statusWithoutKnown() == expected) {
            return Category.AS_EXPECTED;
        }
        return statusWithoutKnown() == Status.UNKNOWN ? Category.UNKNOWN : Category.FAILED;
    }

    /** Returns this result with the tickets of a baseline, in place of any that it had. */
    public RunSummary against(Baseline baseline) {
        return withFindings(findings.withGroups(baseline.classify(findings.groups(), key.scenario(), provenance)));
    }

    /** Returns whether there are violations, and each of them matches the baseline or is pre-existing. */
    public boolean hasOnlyKnownFindings() {
        return status == Status.INVALID && findings.cover(violations, findings::isKnown);
    }

    /** Returns the status that the run would have without its known violations. */
    public Status statusWithoutKnown() {
        if (!hasOnlyKnownFindings()) {
            return status;
        }
        return findings.undecided().isEmpty() ? Status.VALID : Status.UNKNOWN;
    }

    /** Returns the violations that neither the baseline nor the scenario expects, and that are not pre-existing. */
    public List<ViolationGroup> newFindings() {
        boolean failed = categoryIfUndecidedFails() == Category.FAILED;
        return findings.groups().stream()
                .filter(group -> failed && !findings.isKnown(group) && !findings.isExpected(group))
                .toList();
    }

    /** Returns the new finding to investigate: the first regression, or else the most severe. */
    public Optional<ViolationGroup> leadingFinding() {
        return newFindings().stream()
                .min(Comparator.comparing(group -> findings.attribution(group)
                        .map(FindingAttribution::kind)
                        .orElse(FindingAttribution.Kind.INCOMPARABLE)));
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

    /** Returns the {@link #message}, unless that may describe a violation that is known or expected. */
    public String headline() {
        String compared = findings.describeComparison();
        if (hasOnlyKnownFindings()) {
            String matches = tickets().isEmpty() ? "" : "matches " + String.join(", ", tickets());
            return Stream.concat(Stream.of(matches, compared), findings.undecided().stream())
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining("; "));
        }
        if (!compared.isEmpty() && !newFindings().isEmpty()) {
            return Stream.concat(Stream.of(compared, message), findings.undecided().stream())
                    .collect(Collectors.joining("; "));
        }
        if (status == Status.INVALID && category() == Category.UNKNOWN) {
            return String.join("; ", findings.undecided());
        }
        return newFindings().isEmpty()
                        || newFindings().size() == findings.groups().size()
                ? message
                : newFindings().stream().map(ViolationGroup::describe).collect(Collectors.joining("; ", "new: ", ""));
    }

    /** Returns a text such as {@code invalid, expected valid: ...}. */
    public String reason() {
        List<String> anomalies =
                findings.expectedAnomalies().stream().map(AnomalySelector::json).toList();
        return status.json() + ", expected " + (anomalies.isEmpty() ? expected.json() : String.join(" or ", anomalies))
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

    public RunSummary withKey(RunKey key) {
        return new RunSummary(
                key, status, expected, violations, liveness, message, seconds, runPath, details, provenance, findings);
    }

    public RunSummary withStatus(Status status) {
        return new RunSummary(
                key, status, expected, violations, liveness, message, seconds, runPath, details, provenance, findings);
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
                findings);
    }

    public RunSummary withSeconds(double seconds) {
        return new RunSummary(
                key, status, expected, violations, liveness, message, seconds, runPath, details, provenance, findings);
    }

    public RunSummary withRunPath(String runPath) {
        return new RunSummary(
                key, status, expected, violations, liveness, message, seconds, runPath, details, provenance, findings);
    }

    public RunSummary withDetails(List<String> details) {
        return new RunSummary(
                key, status, expected, violations, liveness, message, seconds, runPath, details, provenance, findings);
    }

    /** Returns a copy with a sentence before its details. */
    public RunSummary withRemark(String remark) {
        return withDetails(Stream.concat(Stream.of(remark), details.stream()).toList());
    }

    public RunSummary withFindings(RunFindings findings) {
        return new RunSummary(
                key, status, expected, violations, liveness, message, seconds, runPath, details, provenance, findings);
    }
}
