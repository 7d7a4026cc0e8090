package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.FindingAttribution;
import io.sunder.harness.campaign.runs.FindingAttribution.Kind;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Category;
import io.sunder.harness.campaign.summary.CampaignPlan.PlanEntry;
import io.sunder.histories.verdict.GuaranteeText;
import io.sunder.histories.verdict.Printable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of all summaries of a campaign or hunt.
 *
 * @param at the time of the report
 * @param results the results of the planned runs that are done
 * @param files the files of each run, as returned by {@link RunStore#files}
 * @param remarks additional lines for every summary
 * @param shortfalls the reasons, other than missing runs, why the work cannot pass even if no result fails
 * @param comparison the comparison with an earlier campaign, if one was requested
 * @param baseline the known findings that were applied to the results
 */
public record CampaignReport(
        Instant at,
        CampaignPlan plan,
        List<RunSummary> results,
        Map<RunKey, List<String>> files,
        List<String> remarks,
        List<String> shortfalls,
        Optional<Comparison> comparison,
        Baseline baseline) {

    private static final int MAX_NAMED_RUNS = 10;

    public CampaignReport {
        results = List.copyOf(results);
        files = Map.copyOf(files);
        remarks = List.copyOf(remarks);
        shortfalls = List.copyOf(shortfalls);
    }

    /**
     * Returns the current report on the results and runs in a campaign's directory. The results that a comparison with
     * a reference has added count as planned runs.
     */
    public static CampaignReport of(CampaignPlan given, ResultFile file, RunStore runs) {
        Set<RunKey> planned = Set.copyOf(given.keys());
        Stream<PlanEntry> added = file.latest().stream()
                .filter(result -> !planned.contains(result.key())
                        && !result.findings().attributions().isEmpty())
                .map(result -> new PlanEntry(
                        result.key().scenario(),
                        result.key().seed(),
                        result.directory()
                                .map(run -> run.scenario().toString())
                                .orElse(result.key().scenario())));
        CampaignPlan plan =
                given.withEntries(Stream.concat(given.entries().stream(), added).toList());
        List<RunSummary> results = file.latest(plan.keys());
        return new CampaignReport(
                Instant.now(),
                plan,
                results,
                results.stream().collect(Collectors.toMap(RunSummary::key, runs::files)),
                notShown(file.latest(), Set.copyOf(plan.keys())),
                List.of(),
                Optional.empty(),
                Baseline.NONE);
    }

    public CampaignReport withPlan(CampaignPlan plan) {
        return new CampaignReport(at, plan, results, files, remarks, shortfalls, comparison, baseline);
    }

    public CampaignReport withBaseline(Baseline baseline) {
        return new CampaignReport(at, plan, results, files, remarks, shortfalls, comparison, baseline);
    }

    /** Returns the worst outcome of the results. A missing run, or a shortfall, counts as unknown. */
    public CampaignOutcome outcome() {
        return CampaignOutcome.of(results, results.size() >= plan.entries().size() && shortfalls.isEmpty());
    }

    /**
     * Returns what follows the outcome in the first line: why it has not passed, the {@link #damage}, and the numbers
     * of runs.
     */
    public String headline() {
        return Stream.of(reason(), damage(), Optional.of(counts()))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
    }

    private Optional<String> reason() {
        CampaignOutcome outcome = outcome();
        if (outcome == CampaignOutcome.PASSED) {
            return Optional.empty();
        } else if (outcome == CampaignOutcome.UNDECIDED) {
            return Optional.of("the reference may or may not have " + causes(Kind.UNDECIDED));
        } else if (!causes(Kind.REGRESSION).isEmpty()) {
            return Optional.of("regression: " + causes(Kind.REGRESSION));
        }
        return unexpected().stream()
                .filter(result -> CampaignOutcome.of(List.of(result), true) == outcome)
                .findFirst()
                .map(result -> result.key() + " " + reasonOf(result))
                .or(() -> shortfalls.stream().findFirst())
                .or(() -> Optional.of("not all runs are done"));
    }

    private static String reasonOf(RunSummary result) {
        if (result.category() != Category.FAILED) {
            return result.hasVerdict() ? "has an unknown verdict" : "could not be run";
        }
        return result.leadingFinding()
                .map(finding -> "has " + finding.describe())
                .orElse("is " + result.status().json() + ", which was not expected");
    }

    /** Names the causes with one result of the comparison; empty if there is none. */
    private String causes(Kind kind) {
        List<String> causes = results.stream()
                .flatMap(result ->
                        result.newFindings().stream().flatMap(group -> result.findings().attribution(group).stream()))
                .filter(found -> found.kind() == kind)
                .map(FindingAttribution::cause)
                .distinct()
                .toList();
        return causes.stream().limit(1).collect(Collectors.joining())
                + (causes.size() > 1 ? " (and " + GuaranteeText.counted(causes.size() - 1, "more cause") + ")" : "");
    }

    /** Says how many records are lost or undecided, and whether there are allowed duplicates. Such a pass is amber. */
    public Optional<String> damage() {
        return new GuaranteeSummary(results).damage();
    }

    /** Returns a text such as {@code 5 runs: 4 as expected, 1 failed}. */
    private String counts() {
        String counts = results.stream()
                .sorted(Comparator.comparing(RunSummary::category))
                .collect(Collectors.groupingBy(
                        result -> result.isUndecided()
                                ? "undecided"
                                : result.category().describe(),
                        LinkedHashMap::new,
                        Collectors.counting()))
                .entrySet()
                .stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
        return counts.isEmpty() ? "no results" : results.size() + (results.size() == 1 ? " run: " : " runs: ") + counts;
    }

    /** Returns the findings as new, known and no longer seen. */
    public FindingSummary findings() {
        return FindingSummary.of(
                results, baseline, comparison.map(Comparison::earlierTickets).orElse(Set.of()));
    }

    public CampaignReport withRemarks(List<String> remarks) {
        return new CampaignReport(at, plan, results, files, remarks, shortfalls, comparison, baseline);
    }

    public CampaignReport withShortfalls(List<String> more) {
        List<String> all =
                Stream.concat(shortfalls.stream(), more.stream()).distinct().toList();
        return new CampaignReport(at, plan, results, files, remarks, all, comparison, baseline);
    }

    /** Returns the remarks, followed by the shortfalls. */
    public List<String> notes() {
        return Stream.concat(remarks.stream(), shortfalls.stream().map(reason -> "incomplete: " + reason))
                .toList();
    }

    public CampaignReport withComparison(Comparison comparison) {
        return new CampaignReport(at, plan, results, files, remarks, shortfalls, Optional.of(comparison), baseline);
    }

    /**
     * Returns one line per category for the unexpected results that are not in the plan. Without these lines, rerunning
     * one seed in a nightly directory would remove the night's other failures from the report.
     */
    static List<String> notShown(List<RunSummary> all, Set<RunKey> shown) {
        List<String> lines = new ArrayList<>();
        for (Category category : List.of(Category.FAILED, Category.UNKNOWN, Category.HARNESS_ERROR)) {
            List<String> keys = all.stream()
                    .filter(result -> result.category() == category && !shown.contains(result.key()))
                    .map(result -> result.key().toString())
                    .toList();
            if (!keys.isEmpty()) {
                lines.add("not shown: " + keys.size() + " " + category.describe()
                        + (keys.size() == 1 ? " run" : " runs") + " of other seeds or scenarios in this directory: "
                        + keys.stream().limit(MAX_NAMED_RUNS).collect(Collectors.joining(", "))
                        + (keys.size() > MAX_NAMED_RUNS ? " and " + (keys.size() - MAX_NAMED_RUNS) + " more" : ""));
            }
        }
        return lines;
    }

    /** Returns the results that did not end as expected, failures first. */
    public List<RunSummary> unexpected() {
        return results.stream()
                .filter(result -> result.category() != Category.AS_EXPECTED)
                .sorted(Comparator.comparing(RunSummary::isUndecided).thenComparing(RunSummary::category))
                .toList();
    }

    /** Describes an unexpected result in plain text: its reason, its details, and how to investigate it. */
    String describe(RunSummary result) {
        List<String> lines = new ArrayList<>(List.of("seed " + result.key().seed() + ": " + result.reason()));
        lines.addAll(result.details());
        files.getOrDefault(result.key(), List.of()).stream().findFirst().ifPresent(file -> lines.add("see: " + file));
        lines.add("try again: " + plan.command(result.key()));
        return Printable.lines(String.join("\n  ", lines), false);
    }

    /** Returns lines with the programs, planted defects, claims and effective settings that were tested. */
    public List<String> tested() {
        return TestedSummary.of(results).programs();
    }

    /** Returns the ways in which runs may differ from their scenarios, such as settings that were not in effect. */
    public List<String> warnings() {
        return TestedSummary.of(results).warnings();
    }

    /** Returns a table for the terminal, with a heading and one row per scenario. */
    public String table() {
        List<ScenarioResults> rows = ScenarioResults.of(results);
        int width = rows.stream().mapToInt(row -> row.scenario().length()).reduce(8, Math::max);
        return table("%-" + width + "s  %4s %6s %7s %7s  %-40s %s", List.of(), UnaryOperator.identity());
    }

    String markdownTable() {
        return table(
                "| %s | %s | %s | %s | %s | %s | %s |",
                List.of("|---|---|---|---|---|---|---|"), name -> name.replace("|", "\\|"));
    }

    private String table(String format, List<String> rule, UnaryOperator<String> escape) {
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT, format, "scenario", "ok", "failed", "unknown", "harness", "failure rate", "anomalies"));
        lines.addAll(rule);
        for (ScenarioResults row : ScenarioResults.of(results)) {
            lines.add(String.format(
                    Locale.ROOT,
                    format,
                    escape.apply(row.scenario()),
                    row.count(Category.AS_EXPECTED),
                    row.count(Category.FAILED),
                    row.count(Category.UNKNOWN),
                    row.count(Category.HARNESS_ERROR),
                    row.failures(),
                    row.anomalies()));
        }
        return lines.stream().map(String::stripTrailing).collect(Collectors.joining("\n"));
    }
}
