package io.sunder.harness.report;

import static io.sunder.histories.verdict.GuaranteeText.counted;

import io.sunder.harness.decision.Decision;
import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.harness.io.console.TerminalSummary.Rank;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.CleanupText;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.ClientSuspicion;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.RiskySetting;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.CompletionCounts;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.VerdictText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarizes a verdict for the terminal: what happened, why, the guarantees, and what was tested. {@link VerdictText}
 * has the rest.
 */
public final class TerminalVerdict {
    private static final int MAX_WARNINGS = 2;
    private static final int MAX_REASONS = 4;
    private static final int MAX_EVIDENCE = 3;
    private static final int MAX_UNCHECKED = 3;
    private static final int MAX_CLEANED_TOPICS = 2;
    private static final int MAX_COSTS = 2;

    private TerminalVerdict() {}

    /** Returns a summary to which the command adds its own statements and the next commands. */
    public static TerminalSummary of(Verdict verdict) {
        return of(verdict, Decision.of(verdict));
    }

    /** Like {@link #of(Verdict)}, for a job that has more to decide than this verdict. */
    public static TerminalSummary of(Verdict verdict, Decision decision) {
        Guarantees guarantees = verdict.guarantees();
        TerminalSummary summary = decision.summary();
        if (!decision.sentence().equals(guarantees.headline())) {
            summary.add(Rank.ESSENTIAL, "verdict", verdict.outcome().json() + ": " + guarantees.headline());
        }
        summary.addAll(Rank.ESSENTIAL, "waived", verdict.guarantees().waived(), MAX_WARNINGS);
        summary.addAll(Rank.ESSENTIAL, "warning", verdict.warnings(), MAX_WARNINGS);
        List<String> reasons = verdict.reasons();
        reasons.stream().limit(1).forEach(cause -> summary.addInFull("cause", cause));
        verdict.responsibility().ifPresent(text -> summary.addInFull("cause", text));
        reasons.stream().limit(MAX_EVIDENCE).skip(1).forEach(step -> summary.add(Rank.OPTIONAL, "cause", step));
        if (verdict.outcome() == Outcome.UNKNOWN) {
            summary.addAll(Rank.ESSENTIAL, "because", verdict.unknownMessages(), MAX_REASONS);
        }
        guarantees
                .results()
                .forEach(result -> summary.addRow(colour(result.status()), result.label(), result.describe()));
        guarantees.settings().abbreviate().ifPresent(text -> summary.add(Rank.ESSENTIAL, "settings", text));
        if (!verdict.requirements().words().isEmpty()) {
            summary.add(Rank.ESSENTIAL, "require", verdict.requirements().toString());
        }
        verdict.clients().ifPresent(coverage -> addClients(summary, coverage, verdict));
        counts(verdict, AnomalyClass.VIOLATION).ifPresent(text -> summary.add(Rank.IMPORTANT, "violated", text));
        if (verdict.outcome() == Outcome.INVALID) {
            summary.addAll(Rank.IMPORTANT, "also", verdict.unknownMessages(), 1);
        }
        ClientSuspicion.of(verdict).ifPresent(suspicion -> summary.add(Rank.IMPORTANT, "client", suspicion.describe()));
        counts(verdict, AnomalyClass.UNDECIDED).ifPresent(text -> summary.add(Rank.OPTIONAL, "undecided", text));
        counts(verdict, AnomalyClass.ALLOWED).ifPresent(text -> summary.add(Rank.OPTIONAL, "allowed", text));
        if (!verdict.riskySettings().isEmpty()) {
            summary.add(Rank.IMPORTANT, "risky", RiskySetting.summarize(verdict.riskySettings()));
        }
        verdict.application()
                .ifPresent(application -> summary.addAll(Rank.ESSENTIAL, "note", application.notes(), MAX_UNCHECKED));
        // The cause of a broker's violation matters more than the number of operations.
        boolean secondary =
                verdict.outcome() == Outcome.INVALID && verdict.application().isEmpty();
        addCosts(summary, verdict, secondary ? Rank.OPTIONAL : Rank.IMPORTANT);
        summary.add(secondary ? Rank.OPTIONAL : Rank.IMPORTANT, "workload", workload(verdict));
        summary.addAll(Rank.IMPORTANT, "cleanup", CleanupText.lines(verdict), MAX_CLEANED_TOPICS);
        verdict.provenance().ifPresent(tested -> summary.add(Rank.IMPORTANT, "tested", describe(tested)));
        return summary;
    }

    /**
     * Adds the costliest faults, and the time without faults for comparison. An application's sends are not recorded.
     */
    private static void addCosts(TerminalSummary summary, Verdict verdict, Rank first) {
        List<FaultImpact> rows = verdict.application().isPresent() ? List.of() : verdict.impacts();
        List<FaultImpact> costliest = rows.stream()
                .filter(row -> !row.faults().isEmpty())
                .sorted(Comparator.comparingDouble(FaultImpact::costMs).reversed())
                .limit(MAX_COSTS)
                .toList();
        List<String> texts = Stream.concat(
                        costliest.stream(),
                        rows.stream()
                                .filter(row ->
                                        row.faults().isEmpty() && row.latency().isPresent()))
                .map(TerminalVerdict::describe)
                .toList();
        for (int i = 0; i < texts.size(); i++) {
            String caveat = i == 0 && verdict.isSimulated() ? " (" + FaultImpact.SIMULATED + ")" : "";
            summary.add(i == 0 ? first : Rank.OPTIONAL, "cost", texts.get(i) + caveat);
        }
    }

    private static String describe(FaultImpact row) {
        return row.label() + ": " + row.describe()
                + row.longestOutage()
                        .flatMap(FaultImpact.Downtime::reason)
                        .map(reason -> "; " + reason)
                        .orElse("");
    }

    private static void addClients(TerminalSummary summary, ClientCoverage coverage, Verdict verdict) {
        summary.add(Rank.ESSENTIAL, "clients", coverage.headline());
        coverage.firstLoss()
                .filter(loss -> !verdict.reasons().contains(loss))
                .ifPresent(loss -> summary.addInFull("clients", loss));
        summary.addAll(Rank.IMPORTANT, "unchecked", coverage.limits(), MAX_UNCHECKED);
    }

    private static Colour colour(Status status) {
        return switch (status) {
            case VIOLATED -> Colour.RED;
            case ALLOWED, UNDECIDED -> Colour.YELLOW;
            case HELD -> Colour.GREEN;
            case NOT_CHECKED -> Colour.PLAIN;
        };
    }

    /** Returns a text such as {@code lost-write 12, duplicate 1}; empty if there is no anomaly of the class. */
    private static Optional<String> counts(Verdict verdict, AnomalyClass anomalyClass) {
        return Optional.of(verdict.findings().stream()
                        .filter(found -> found.anomalyClass() == anomalyClass)
                        .map(found -> String.format(
                                Locale.ROOT, "%s %,d", found.kind().json(), found.count()))
                        .collect(Collectors.joining(", ")))
                .filter(text -> !text.isEmpty());
    }

    private static String workload(Verdict verdict) {
        List<String> parts = new ArrayList<>();
        verdict.application().ifPresent(application -> parts.add(application.describe()));
        verdict.witness().ifPresent(found -> parts.add(found.describe()));
        for (OperationKind kind : List.of(OperationKind.SEND, OperationKind.TXN, OperationKind.POLL)) {
            CompletionCounts counts = verdict.operations().get(kind.json());
            if (counts != null && verdict.application().isEmpty()) {
                long all = counts.ok() + counts.fail() + counts.info();
                parts.add(counted(all, kind == OperationKind.TXN ? "transaction" : kind.json())
                        + (all == counts.ok() ? "" : String.format(Locale.ROOT, " (%,d ok)", counts.ok())));
            }
        }
        parts.add(counted(verdict.faults().size(), "fault"));
        parts.add(counted(verdict.events(), "event"));
        return String.join(", ", parts);
    }

    /** Planted defects come first: without them, the verdict would be taken for that of a release. */
    private static String describe(Provenance tested) {
        List<String> parts = new ArrayList<>();
        if (!tested.defects().isEmpty()) {
            parts.add((tested.defects().size() == 1 ? "planted defect " : "planted defects ")
                    + String.join(", ", tested.defects()));
        }

        parts.add(name(tested.broker()) + (tested.simulated() ? " in simulation" : ""));
        if (!tested.upgrades().isEmpty()) {
            parts.add("switched to " + String.join(", ", tested.upgrades()));
        }
        if (!tested.builtInClient()) {
            parts.add("client " + name(tested.client()));
        }
        if (!tested.settings().isEmpty()) {
            parts.add(counted(tested.settings().size(), "non-default setting"));
        }
        return String.join("; ", parts);
    }

    private static String name(Provenance.Software program) {
        return program.name() + program.version().map(version -> " " + version).orElse("");
    }
}
