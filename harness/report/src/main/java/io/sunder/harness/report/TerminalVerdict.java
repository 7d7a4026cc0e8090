package io.sunder.harness.report;

import static io.sunder.histories.verdict.Plurals.counted;
import static org.apache.commons.lang3.StringUtils.rightPad;

import io.sunder.harness.decision.Decision;
import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.console.TerminalSummary;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.TargetText;
import io.sunder.histories.verdict.CleanupText;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.ClientSuspicion;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.FollowerText;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.ImpactText;
import io.sunder.histories.verdict.RiskySetting;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.FaultSummary;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.VerdictText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Summarizes a verdict for the terminal: the answer, the guarantees that did not simply hold, the cause, the cost
 * of the faults, and how the followers fared. {@link VerdictText} has the rest.
 */
public final class TerminalVerdict {
    private static final int MAX_WARNINGS = 2;
    private static final int MAX_REASONS = 4;
    private static final int MAX_CAUSES = 2;
    private static final int MAX_UNCHECKED = 3;
    private static final int MAX_CLEANED_TOPICS = 2;
    private static final int MAX_COSTS = 3;
    private static final int MAX_LABEL_LENGTH = 30;

    private final Verdict verdict;
    private final TerminalSummary summary;

    private TerminalVerdict(Verdict verdict, TerminalSummary summary) {
        this.verdict = verdict;
        this.summary = summary;
    }

    /** Returns a summary to which the command adds its own statements and the next commands. */
    public static TerminalSummary of(Verdict verdict) {
        return of(verdict, List.of(), Decision.of(verdict), false);
    }

    /**
     * Like {@link #of(Verdict)}, for a job that has more to decide than this verdict.
     *
     * @param clues what the trace and the server logs add to the cause
     * @param verbose whether to list all guarantees, and the settings
     */
    public static TerminalSummary of(Verdict verdict, List<String> clues, Decision decision, boolean verbose) {
        TerminalSummary summary = decision.summary();
        TerminalVerdict text = new TerminalVerdict(verdict, summary);
        text.addGuarantees(verbose);
        summary.addInFull("", "");
        if (!decision.sentence().equals(verdict.guarantees().headline())) {
            summary.addInFull(
                    "verdict",
                    verdict.outcome().json() + ": " + verdict.guarantees().headline());
        }
        text.addReasons(clues);
        text.addCaveats();
        if (verbose) {
            verdict.guarantees().settings().abbreviate().ifPresent(line -> summary.addInFull("settings", line));
        } else if (verdict.application().isEmpty()) { // an application's sends are not recorded
            text.addCosts();
        }
        if (!verbose) {
            FollowerText.brief(verdict.followers()).forEach(line -> summary.addInFull("followers", line));
        }
        return summary;
    }

    private void addGuarantees(boolean all) {
        List<GuaranteeResult> results = verdict.guarantees().results();
        List<GuaranteeResult> listed = all
                ? results
                : results.stream()
                        .filter(this::needsRow)
                        .sorted(Comparator.comparing(GuaranteeResult::status).reversed())
                        .toList();
        int nameWidth = listed.stream()
                .mapToInt(result -> result.guarantee().json().length())
                .max()
                .orElse(0);
        int statusWidth = listed.stream()
                .mapToInt(result -> result.status().word().length())
                .max()
                .orElse(0);
        for (GuaranteeResult result : listed) {
            String label = rightPad(result.guarantee().json(), nameWidth) + "  "
                    + rightPad(result.status().word(), statusWidth);
            summary.addRow(colour(result.status()), label, result.describe());
        }
        List<Guarantee> held = results.stream()
                .filter(result -> result.status() == Status.HELD && !listed.contains(result))
                .map(GuaranteeResult::guarantee)
                .toList();
        List<String> parts = new ArrayList<>(held.stream()
                .filter(guarantee -> guarantee == Guarantee.DURABILITY || guarantee == Guarantee.MONOTONIC_READS)
                .map(Guarantee::json)
                .toList());
        if (held.size() > parts.size()) {
            parts.add(counted(held.size() - parts.size(), "other guarantee"));
        }
        if (!parts.isEmpty()) {
            summary.addRow(Colour.GREEN, TargetText.joined(parts) + " held", "");
        }
    }

    /** Returns whether a guarantee was broken, or lacks evidence. */
    private boolean needsRow(GuaranteeResult result) {
        return switch (result.status()) {
            case VIOLATED, UNDECIDED, ALLOWED -> true;
            case HELD -> !result.gaps().isEmpty();
            case NOT_CHECKED -> verdict.applies(result.guarantee());
        };
    }

    private void addReasons(List<String> clues) {
        verdict.reasons().stream().limit(MAX_CAUSES).forEach(cause -> summary.addInFull("cause", cause));
        clues.forEach(clue -> summary.addInFull("cause", clue));
        verdict.responsibility().ifPresent(text -> summary.addInFull("cause", text));
        if (verdict.outcome() == Outcome.UNKNOWN) {
            addAll("because", verdict.unknownMessages(), MAX_REASONS);
        } else if (verdict.outcome() == Outcome.INVALID) {
            addAll("also", verdict.unknownMessages(), 1);
        }
        ClientSuspicion.of(verdict).ifPresent(suspicion -> summary.addInFull("client", suspicion.describe()));
        if (!verdict.riskySettings().isEmpty()) {
            summary.addInFull("risky", RiskySetting.summarize(verdict.riskySettings()));
        }
    }

    /** Adds what limits the meaning of the verdict. */
    private void addCaveats() {
        addAll("waived", verdict.guarantees().waived(), MAX_WARNINGS);
        addAll("warning", verdict.warnings(), MAX_WARNINGS);
        if (!verdict.requirements().words().isEmpty()) {
            summary.addInFull("require", verdict.requirements().toString());
        }
        verdict.clients().ifPresent(this::addClients);
        verdict.application().ifPresent(application -> addAll("note", application.notes(), MAX_UNCHECKED));
        addAll("cleanup", CleanupText.lines(verdict), MAX_CLEANED_TOPICS);
        // Without this line, the verdict would be taken for that of a release.
        verdict.provenance()
                .map(Provenance::defects)
                .filter(defects -> !defects.isEmpty())
                .ifPresent(defects -> summary.addInFull(
                        "tested",
                        "planted " + (defects.size() == 1 ? "defect " : "defects ") + String.join(", ", defects)));
    }

    private void addClients(ClientCoverage coverage) {
        summary.addInFull("clients", coverage.headline());
        coverage.firstLoss()
                .filter(loss -> !verdict.reasons().contains(loss))
                .ifPresent(loss -> summary.addInFull("clients", loss));
        addAll("unchecked", coverage.limits(), MAX_UNCHECKED);
    }

    /** Adds the first {@code limit} texts in full, and the number of the others. */
    private void addAll(String label, List<String> texts, int limit) {
        texts.stream().limit(limit).forEach(text -> summary.addInFull(label, text));
        if (texts.size() > limit) {
            summary.addInFull(label, "(and " + (texts.size() - limit) + " more)");
        }
    }

    /** Adds a table of the costliest faults, in the order of the timeline. Faults that overlap share a row. */
    private void addCosts() {
        List<List<String>> rows = new ArrayList<>();
        verdict.impacts().stream()
                .filter(row -> !row.faults().isEmpty())
                .sorted(Comparator.comparingDouble(FaultImpact::costMs).reversed())
                .limit(MAX_COSTS)
                .sorted(Comparator.comparingLong(row -> row.faults().get(0).beginNanos()))
                .forEach(row -> rows.addAll(costs(row)));
        if (!rows.isEmpty()) {
            rows.add(0, List.of("faults", "no writes", "no reads", "p99", "failed sends"));
            ImpactText.aligned(rows, rows.get(0).size()).forEach(line -> summary.addInFull("cost", line));
            if (verdict.isSimulated()) {
                summary.addInFull("cost", "(" + FaultImpact.SIMULATED + ")");
            }
        }
    }

    /** Returns the rows for some overlapping faults. The names that do not fit beside the figures precede them. */
    private static List<List<String>> costs(FaultImpact row) {
        String time = " at " + Extent.seconds(row.faults().get(0).beginNanos());
        List<List<String>> rows = new ArrayList<>();
        String names = "";
        for (String kind :
                row.faults().stream().map(FaultSummary::kind).distinct().toList()) {
            if (!names.isEmpty() && (names + ", " + kind + time).length() > MAX_LABEL_LENGTH) {
                rows.add(List.of(names + ",", "", "", "", ""));
                names = "";
            }
            names += (names.isEmpty() ? "" : ", ") + kind;
        }
        rows.add(List.of(
                names + time,
                ImpactText.length(row.writeOutage()),
                ImpactText.length(row.readOutage()),
                row.latency().map(sends -> FaultImpact.time(sends.p99Ms())).orElse("-"),
                String.format(Locale.ROOT, "%,d", row.failedSends())));
        return rows;
    }

    private static Colour colour(Status status) {
        return switch (status) {
            case VIOLATED -> Colour.RED;
            case ALLOWED, UNDECIDED -> Colour.YELLOW;
            case HELD -> Colour.GREEN;
            case NOT_CHECKED -> Colour.PLAIN;
        };
    }
}
