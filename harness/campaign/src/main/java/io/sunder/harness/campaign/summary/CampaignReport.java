package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.suite.SuiteScope;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.histories.verdict.Plurals;
import io.sunder.histories.verdict.Printable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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
 * @param episodes whether the results are those of a hunt's generated episodes
 */
public record CampaignReport(
        Instant at,
        CampaignPlan plan,
        List<RunSummary> results,
        Map<RunKey, List<String>> files,
        List<String> remarks,
        List<String> shortfalls,
        Optional<Comparison> comparison,
        Baseline baseline,
        boolean episodes) {

    private static final int MAX_NAMED_RUNS = 10;

    public CampaignReport {
        results = List.copyOf(results);
        files = Map.copyOf(files);
        remarks = List.copyOf(remarks);
        shortfalls = List.copyOf(shortfalls);
    }

    /**
     * Returns the current report on the results and runs in a campaign's directory. The results that triage has added
     * count as planned runs.
     */
    public static CampaignReport of(CampaignPlan given, ResultFile file, RunStore runs) {
        Set<RunKey> planned = Set.copyOf(given.entries());
        Stream<RunKey> added = file.latest().stream()
                .filter(result -> !planned.contains(result.key())
                        && (result.key().isInTriage()
                                || !result.findings().attributions().isEmpty()))
                .map(RunSummary::key);
        CampaignPlan plan =
                given.withEntries(Stream.concat(given.entries().stream(), added).toList());
        List<RunSummary> results = file.latest(plan.entries());
        return of(plan, results, results.stream().collect(Collectors.toMap(RunSummary::key, runs::files)))
                .withRemarks(Stream.concat(
                                plan.suites().stream()
                                        .flatMap(suite -> suite.notes().stream())
                                        .distinct(),
                                notShown(file.latest(), Set.copyOf(plan.entries())).stream())
                        .toList());
    }

    /** Returns a report that has only these results and their files. */
    public static CampaignReport of(CampaignPlan plan, List<RunSummary> results, Map<RunKey, List<String>> files) {
        return new CampaignReport(
                Instant.now(), plan, results, files, List.of(), plan.skipped(), Optional.empty(), Baseline.NONE, false);
    }

    public CampaignReport withPlan(CampaignPlan plan) {
        return new CampaignReport(at, plan, results, files, remarks, shortfalls, comparison, baseline, episodes);
    }

    public CampaignReport withBaseline(Baseline baseline) {
        return new CampaignReport(at, plan, results, files, remarks, shortfalls, comparison, baseline, episodes);
    }

    /** Returns a copy whose results are generated episodes. */
    public CampaignReport asEpisodes() {
        return new CampaignReport(at, plan, results, files, remarks, shortfalls, comparison, baseline, true);
    }

    /** Returns the result and the first line. The criteria are the planned runs, and the shortfalls. */
    public Decision decision() {
        List<Criterion> criteria = new ArrayList<>(sample().stream().toList());
        results.stream().filter(result -> !isEpisode(result)).forEach(result -> criteria.add(result.criterion()));
        shortfalls.forEach(reason -> criteria.add(new Criterion.Untested(reason)));
        int planned = plan.entries().size();
        if (results.size() < planned) {
            criteria.add(new Criterion.Untested(
                    (planned - results.size()) + " of " + Plurals.counted(planned, "run") + " did not take place"));
        }
        Decision decision = Decision.of(criteria);
        return plan.suites().stream().allMatch(SuiteScope::ofUsersFiles)
                ? decision
                : new Decision(
                        decision.result(),
                        decision.label(),
                        decision.sentence() + "; your settings were not tested (no --from)",
                        decision.damaged());
    }

    /**
     * Returns whether a result is an episode of a hunt. The reruns that triage has added are not, so they cannot
     * make up for episodes without a verdict.
     */
    private boolean isEpisode(RunSummary result) {
        return episodes && !result.key().scenario().equals(RunKey.HUNT_RERUN);
    }

    private Optional<Criterion.Sample> sample() {
        List<Criterion> drawn = results.stream()
                .filter(this::isEpisode)
                .map(RunSummary::criterion)
                .toList();
        return episodes ? Optional.of(new Criterion.Sample(drawn)) : Optional.empty();
    }

    /** Returns the results that count: all, unless they are episodes of which enough were judged. */
    public List<RunSummary> counted() {
        boolean enough = sample().filter(Criterion.Sample::hasEnough).isPresent();
        return results.stream()
                .filter(result -> !enough || !isEpisode(result) || Criterion.Sample.isJudged(result.criterion()))
                .toList();
    }

    /** Says how many records are lost or undecided, and whether there are allowed duplicates. */
    public Optional<String> damage() {
        return new GuaranteeSummary(results).damage();
    }

    /** Returns the findings as new, known and no longer seen. */
    public FindingSummary findings() {
        return FindingSummary.of(
                results, baseline, comparison.map(Comparison::earlierTickets).orElse(Set.of()));
    }

    public CampaignReport withRemarks(List<String> remarks) {
        return new CampaignReport(at, plan, results, files, remarks, shortfalls, comparison, baseline, episodes);
    }

    public CampaignReport withShortfalls(List<String> more) {
        List<String> all =
                Stream.concat(shortfalls.stream(), more.stream()).distinct().toList();
        return new CampaignReport(at, plan, results, files, remarks, all, comparison, baseline, episodes);
    }

    /** Returns the remarks, followed by the shortfalls. */
    public List<String> notes() {
        return Stream.concat(remarks.stream(), shortfalls.stream().map(reason -> "incomplete: " + reason))
                .toList();
    }

    public CampaignReport withComparison(Comparison comparison) {
        return new CampaignReport(
                at, plan, results, files, remarks, shortfalls, Optional.of(comparison), baseline, episodes);
    }

    /**
     * Returns one line per result for the unexpected results that are not in the plan. Without these lines, rerunning
     * one seed in a nightly directory would remove the night's other failures from the report.
     */
    static List<String> notShown(List<RunSummary> all, Set<RunKey> shown) {
        List<String> lines = new ArrayList<>();
        for (Result severity : List.of(Result.FAILED, Result.ERROR, Result.UNKNOWN, Result.PENDING)) {
            List<String> keys = all.stream()
                    .filter(result -> result.result() == severity && !shown.contains(result.key()))
                    .map(result -> result.key().toString())
                    .toList();
            if (!keys.isEmpty()) {
                lines.add("not shown: " + keys.size() + " " + severity.json()
                        + (keys.size() == 1 ? " run" : " runs") + " of other seeds or scenarios in this directory: "
                        + keys.stream().limit(MAX_NAMED_RUNS).collect(Collectors.joining(", "))
                        + (keys.size() > MAX_NAMED_RUNS ? " and " + (keys.size() - MAX_NAMED_RUNS) + " more" : ""));
            }
        }
        return lines;
    }

    /** Returns the results that count and have not passed, the worst first. */
    public List<RunSummary> unexpected() {
        return counted().stream()
                .filter(result -> result.result() != Result.PASSED)
                .sorted(Comparator.comparing(RunSummary::result).reversed())
                .toList();
    }

    /** Describes an unexpected result in plain text: its reason, its details, and how to investigate it. */
    String describe(RunSummary result) {
        List<String> lines = new ArrayList<>(List.of("seed " + result.key().seed() + ": " + result.reason()));
        lines.addAll(result.details());
        files.getOrDefault(result.key(), List.of()).stream().findFirst().ifPresent(file -> lines.add("see: " + file));
        plan.command(result).ifPresent(command -> lines.add("try again: " + command));
        return Printable.lines(String.join("\n  ", lines), false);
    }

    /** Returns lines with the programs, planted defects, requirements and effective settings that were tested. */
    public List<String> tested() {
        return TestedSummary.of(results).programs();
    }

    /** Returns the ways in which runs may differ from their scenarios, such as settings that were not in effect. */
    public List<String> warnings() {
        return TestedSummary.of(results).warnings();
    }

    /** Returns the table, with a row for each planned scenario, even if it has not run. */
    public ResultTable table() {
        return new ResultTable(
                "scenario",
                Stream.concat(plan.entries().stream(), results.stream().map(RunSummary::key))
                        .map(RunKey::scenario)
                        .distinct()
                        .map(name ->
                                row(List.of(name), plan.cells().getOrDefault(name, new Coordinates(name, Map.of()))))
                        .toList());
    }

    /** Returns the table that people read, in which the rows of a suite may be {@linkplain OutcomeGroups grouped}. */
    public ResultTable groupedTable() {
        return OutcomeGroups.of(table(), plan, this::row);
    }

    private ResultRow row(List<String> scenarios, Coordinates cell) {
        Set<String> names = Set.copyOf(scenarios);
        Predicate<RunKey> own = key -> names.contains(key.scenario());
        return ResultRow.of(
                new ScenarioResults(
                        scenarios.getFirst(),
                        results.stream()
                                .filter(result -> own.test(result.key()))
                                .toList()),
                cell,
                counted().stream().filter(result -> own.test(result.key())).toList(),
                (int) plan.entries().stream().filter(own).count());
    }
}
