package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.RunOutcome.Checked;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.Measure.Figure;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A row of a {@link ResultTable}: the runs of one scenario, or one checked history. */
public final class ResultRow {
    private static final Checked UNMEASURED = Checked.unknown("");

    final String name;
    final Coordinates cell;
    /** The number of planned runs without a result. */
    final int notRun;

    final List<Checked> checked;

    private final Decision decision;
    private final List<Result> results;
    private final Map<Measure, Figure> figures = new EnumMap<>(Measure.class);
    private final Map<String, Long> violations = new LinkedHashMap<>();

    private ResultRow(
            String name, Coordinates cell, Decision decision, List<Result> results, int notRun, List<Checked> runs) {
        this.name = name;
        this.cell = cell;
        this.decision = decision;
        this.results = results;
        this.notRun = notRun;
        this.checked = runs;
        Stream.of(Measure.values()).forEach(measure -> figures.put(measure, measure.worstOf(runs)));
        runs.forEach(run -> run.violations().forEach((kind, count) -> violations.merge(kind, count, Long::sum)));
    }

    /**
     * Returns the row of a scenario. A run without a verdict could have had the worst figures, and a missing run also
     * keeps the row from passing.
     *
     * @param counted those of the results that decide
     */
    static ResultRow of(ScenarioResults scenario, Coordinates cell, List<RunSummary> counted, int planned) {
        int notRun = Math.max(0, planned - scenario.results().size());
        List<Criterion> criteria = new ArrayList<>();
        counted.forEach(result -> criteria.add(result.criterion()));
        List<Checked> runs = new ArrayList<>();
        scenario.results().forEach(result -> runs.add(result.outcome().checked()));
        if (notRun > 0) {
            criteria.add(new Criterion.Untested("not run"));
        }
        if (notRun > 0 || !scenario.results().stream().allMatch(RunSummary::hasVerdict)) {
            runs.add(UNMEASURED);
        }
        List<Result> results =
                scenario.results().stream().map(RunSummary::result).toList();
        return new ResultRow(scenario.scenario(), cell, Decision.of(criteria), results, notRun, runs);
    }

    /** Returns the row of a history, with its value of each varied key. */
    public static ResultRow of(String name, Map<String, String> values, Verdict verdict) {
        return single(new Coordinates(name, values), Decision.of(verdict), Checked.of(verdict));
    }

    /** Returns the row of a history that could not be checked. */
    public static ResultRow ofError(String name) {
        return single(
                new Coordinates(name, Map.of()), Decision.of(List.of(new Criterion.HarnessError(name))), UNMEASURED);
    }

    private static ResultRow single(Coordinates cell, Decision decision, Checked run) {
        return new ResultRow(cell.scenario(), cell, decision, List.of(decision.result()), 0, List.of(run));
    }

    String value(String key) {
        return cell.values().getOrDefault(key, "");
    }

    /** Returns the first word that a job with only these runs would print. */
    String label() {
        return results.isEmpty() ? "NOT RUN" : decision.label();
    }

    /** Returns the name of the row's colour in HTML. */
    String tone() {
        return HtmlTemplates.tone(decision.result(), decision.damaged());
    }

    int planned() {
        return results.size() + notRun;
    }

    int count(Result result) {
        return Collections.frequency(results, result);
    }

    /** Returns a text such as {@code 1 failed, 2 passed, 1 not run}. */
    String runs() {
        return Stream.concat(
                        List.of(Result.values()).reversed().stream()
                                .filter(results::contains)
                                .map(result -> count(result) + " " + result.json()),
                        notRun == 0 ? Stream.empty() : Stream.of(notRun + " not run"))
                .collect(Collectors.joining(", "));
    }

    /** Returns the failures among the runs that have passed or failed. */
    Proportion failures() {
        return new Proportion(count(Result.FAILED), count(Result.FAILED) + count(Result.PASSED));
    }

    Figure figure(Measure measure) {
        return Objects.requireNonNull(figures.get(measure));
    }

    String text(Measure measure) {
        return measure.format(figure(measure));
    }

    /** Returns the violations of all runs as a text such as {@code lost-write 12, duplicate 1}. */
    String anomalies() {
        return RunSummary.describe(violations);
    }
}
