package io.sunder.harness.report;

import static io.sunder.harness.report.HtmlTemplates.counted;

import io.sunder.harness.report.Console.Colour;
import io.sunder.harness.report.TerminalSummary.Rank;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.CleanupText;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.ClientSuspicion;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Headline;
import io.sunder.histories.verdict.RiskySetting;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.Verdict.CompletionCounts;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.VerdictText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Summarizes a verdict for the terminal: the cause, its result, and what was tested. {@link VerdictText} has the rest. */
public final class TerminalVerdict {
    private static final int MAX_WARNINGS = 2;
    private static final int MAX_REASONS = 4;
    private static final int MAX_EVIDENCE = 3;
    private static final int MAX_UNCHECKED = 3;
    private static final int MAX_CLEANED_TOPICS = 2;

    private TerminalVerdict() {}

    /** Returns a summary to which the command adds its own statements and the next commands. */
    public static TerminalSummary of(Verdict verdict) {
        TerminalSummary summary =
                new TerminalSummary(colour(verdict.outcome()), verdict.outcome().name(), VerdictText.describe(verdict));
        summary.addAll(Rank.ESSENTIAL, "warning", verdict.warnings(), MAX_WARNINGS);
        verdict.headline().ifPresent(headline -> addHeadline(summary, headline, verdict.violations()));
        verdict.clients().ifPresent(coverage -> addClients(summary, coverage, verdict));
        if (verdict.outcome() == Outcome.UNKNOWN) {
            summary.addAll(Rank.ESSENTIAL, "because", verdict.unknownMessages(), MAX_REASONS);
        }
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
        summary.add(verdict.application().isPresent() ? Rank.IMPORTANT : Rank.OPTIONAL, "workload", workload(verdict));
        summary.addAll(Rank.IMPORTANT, "cleanup", CleanupText.lines(verdict), MAX_CLEANED_TOPICS);
        verdict.provenance().ifPresent(tested -> summary.add(Rank.IMPORTANT, "tested", describe(tested)));
        return summary;
    }

    private static void addClients(TerminalSummary summary, ClientCoverage coverage, Verdict verdict) {
        // The explanation of a violation is shown as its example.
        coverage.firstLoss()
                .filter(loss -> verdict.violations().stream()
                        .limit(1)
                        .noneMatch(
                                found -> found.examples().get(0).explanation().equals(loss)))
                .ifPresent(loss -> summary.add(Rank.ESSENTIAL, "lost", loss));
        summary.addAll(
                Rank.ESSENTIAL,
                "unchecked",
                coverage.unchecked().stream()
                        .map(ClientCoverage.Unchecked::describe)
                        .toList(),
                MAX_UNCHECKED);
        if (!coverage.processingChecked()) {
            summary.add(Rank.IMPORTANT, "unchecked", ClientCoverage.PROCESSING_NOT_CHECKED);
        }
    }

    private static Colour colour(Outcome outcome) {
        return switch (outcome) {
            case VALID -> Colour.GREEN;
            case INVALID -> Colour.RED;
            case UNKNOWN -> Colour.YELLOW;
        };
    }

    /** Without a broken invariant, the cause is not known: the truncations and elections may all be correct. */
    private static void addHeadline(TerminalSummary summary, Headline headline, List<Findings> violations) {
        headline.cause()
                .ifPresent(cause ->
                        summary.add(Rank.ESSENTIAL, "cause", cause.example().explanation()));
        headline.result()
                .ifPresent(
                        text -> summary.add(Rank.ESSENTIAL, headline.cause().isPresent() ? "result" : "found", text));
        if (headline.cause().isEmpty()) {
            Findings first = violations.get(0);
            // The headline of a loss says what it is. Other headlines only name the kind.
            if (!first.kind().isAcknowledgedLoss()
                    && first.kind() != AnomalyKind.VANISHED_READ
                    && !first.kind().concernsApplication()) {
                summary.add(Rank.IMPORTANT, "meaning", first.kind().description());
            }
            List<String> steps = first.extents().stream()
                    .limit(1)
                    .flatMap(extent -> extent.causes().stream().map(Extent.Cause::text))
                    .toList();
            if (steps.isEmpty()) {
                first.examples().stream()
                        .limit(1)
                        .forEach(example -> summary.add(Rank.IMPORTANT, "example", example.explanation()));
            } else {
                summary.add(Rank.IMPORTANT, "after", steps.get(0));
                steps.stream().limit(MAX_EVIDENCE).skip(1).forEach(step -> summary.add(Rank.OPTIONAL, "after", step));
            }
        }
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
        for (OperationKind kind : List.of(OperationKind.SEND, OperationKind.TXN, OperationKind.POLL)) {
            CompletionCounts counts = verdict.operations().get(kind.json());
            if (counts != null && verdict.application().isEmpty()) {
                long all = counts.ok() + counts.fail() + counts.info();
                parts.add(counted(all, kind == OperationKind.TXN ? "transaction" : kind.json())
                        + (all == counts.ok() ? "" : String.format(Locale.ROOT, " (%,d ok)", counts.ok())));
            }
        }
        parts.add(counted(verdict.faults().size(), "fault"));
        verdict.availability().values().stream()
                .filter(partition -> !partition.windows().isEmpty())
                .mapToLong(Availability::longestMs)
                .max()
                .ifPresent(millis -> parts.add("longest outage " + Extent.seconds(millis * 1_000_000)));
        return String.join(", ", parts);
    }

    /** Planted defects and claims come first: without them, the verdict would be taken for that of a release. */
    private static String describe(Provenance tested) {
        List<String> parts = new ArrayList<>();
        if (!tested.defects().isEmpty()) {
            parts.add((tested.defects().size() == 1 ? "planted defect " : "planted defects ")
                    + String.join(", ", tested.defects()));
        }
        tested.claims().forEach((field, value) -> parts.add("claim " + field + "=" + value));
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
