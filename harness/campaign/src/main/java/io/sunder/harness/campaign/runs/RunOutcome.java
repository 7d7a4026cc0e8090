package io.sunder.harness.campaign.runs;

import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.runner.RunResult;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.ClientSuspicion;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How a run has ended. It never changes: what is learned about the run later is a {@link TriageRecord}. */
public sealed interface RunOutcome {

    /** Returns one sentence on what went wrong and why; empty if the run is valid, without a loss or a duplicate. */
    String message();

    /** Returns what the check of the run's history has found, which is nothing if there was no check. */
    Checked checked();

    /**
     * The run has a verdict.
     *
     * @param violations the number of violations by anomaly name, the most severe anomaly first; empty unless invalid
     * @param groups the violations by signature, without tickets
     * @param gaps the reasons for an unknown verdict that keep the run from passing
     * @param details sentences about the first violation: its truncations and elections, then the faults around it
     * @param provenance what was tested
     * @param inapplicable the guarantees that do not {@linkplain Verdict#applies apply} to the run
     */
    record Checked(
            Outcome verdict,
            String message,
            Map<String, Long> violations,
            List<ViolationGroup> groups,
            List<String> gaps,
            Liveness liveness,
            List<String> details,
            Guarantees guarantees,
            Optional<Provenance> provenance,
            Set<Guarantee> inapplicable,
            RunFigures figures)
            implements RunOutcome {

        public Checked {
            violations = Collections.unmodifiableMap(new LinkedHashMap<>(violations));
            groups = List.copyOf(groups);
            gaps = List.copyOf(gaps);
            details = List.copyOf(details);
            inapplicable = Collections.unmodifiableSet(new TreeSet<>(inapplicable));
        }

        /** Returns an outcome that has only a verdict, and the numbers of violations. */
        public static Checked of(Outcome verdict, String message, Map<String, Long> violations) {
            return new Checked(
                    verdict,
                    message,
                    violations,
                    List.of(),
                    List.of(),
                    Liveness.OK,
                    List.of(),
                    Guarantees.NONE,
                    Optional.empty(),
                    Set.of(),
                    RunFigures.NONE);
        }

        /** Returns the outcome of a run that has shown nothing. */
        public static Checked unknown(String reason) {
            return of(Outcome.UNKNOWN, reason, Map.of());
        }

        /** Returns the outcome of a run, with those of its gaps that count. */
        public static Checked of(RunResult run, List<String> gaps) {
            Verdict verdict = run.verdict();
            return of(
                    verdict,
                    run.violations(),
                    gaps,
                    run.stallError(),
                    verdict.violations().isEmpty() ? List.of() : detailsOf(verdict));
        }

        /** Returns the outcome of a history that was only checked, and not diagnosed. */
        public static Checked of(Verdict verdict) {
            return of(verdict, List.of(), verdict.unknownMessages(), Optional.empty(), List.of());
        }

        private static Checked of(
                Verdict verdict,
                List<ViolationGroup> groups,
                List<String> gaps,
                Optional<String> stallError,
                List<String> details) {
            Map<String, Long> violations = new LinkedHashMap<>();
            verdict.violations().forEach(found -> violations.merge(found.kind().json(), found.count(), Long::sum));
            return new Checked(
                    verdict.outcome(),
                    messageOf(verdict),
                    violations,
                    groups,
                    gaps,
                    Liveness.of(verdict, groups, stallError),
                    details,
                    verdict.guarantees(),
                    verdict.provenance(),
                    Stream.of(Guarantee.values())
                            .filter(guarantee -> !verdict.applies(guarantee))
                            .collect(Collectors.toSet()),
                    RunFigures.of(verdict));
        }

        private static String messageOf(Verdict verdict) {
            List<String> parts = new ArrayList<>();
            if (verdict.leading().isPresent()) {
                parts.add(verdict.guarantees().headline());
                verdict.reasons().stream().findFirst().ifPresent(parts::add);
                verdict.responsibility().ifPresent(parts::add);
            }
            if (verdict.violations().isEmpty()) {
                parts.addAll(verdict.unknownMessages());
            }
            return String.join("; ", parts);
        }

        private static List<String> detailsOf(Verdict verdict) {
            Findings found = verdict.violations().getFirst();
            List<String> lines = new ArrayList<>();
            found.extents().getFirst().causes().forEach(cause -> lines.add(cause.text()));
            if (found.examples().getFirst().step().isEmpty()) { // the message has its explanation
                lines.add("for example, " + found.examples().getFirst().explanation());
            }
            found.examples().getFirst().context().forEach(event -> lines.add("context: " + event));
            ClientSuspicion.of(verdict).ifPresent(suspicion -> lines.add(suspicion.describe()));
            return lines;
        }

        @Override
        public Checked checked() {
            return this;
        }
    }

    /**
     * The harness could not carry out the run. This says nothing about the system under test.
     *
     * @param checked what the incomplete history shows. Summaries list its known findings, but its verdict never counts
     */
    record HarnessError(Checked checked) implements RunOutcome {
        /** Creates the error of a run that was not checked. */
        public HarnessError(String message) {
            this(Checked.unknown(message));
        }

        @Override
        public String message() {
            return checked.message;
        }
    }
}
