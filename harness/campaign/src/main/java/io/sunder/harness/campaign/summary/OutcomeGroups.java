package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.RunOutcome.Checked;
import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.campaign.suite.SuiteScope;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Merges the rows of a suite that have the same outcome, and describes each group below the table. */
final class OutcomeGroups {
    private static final int MAX_PHRASES = 4;

    /** What the faults of a row's runs have cost, the worst first. */
    enum Cost {
        LOSS("records lost"),
        LASTING_OUTAGE("outage until the heal"),
        OUTAGE("outage that ends by itself"),
        SMALLER_ISR("smaller ISR, no outage"),
        NONE("no effect"),
        UNKNOWN("not known");

        private final String text;

        Cost(String text) {
            this.text = text;
        }

        static Cost of(ResultRow row) {
            List<Checked> runs = row.checked;
            if (row.figure(Measure.LOST).value() > 0) {
                return LOSS;
            } else if (runs.stream().anyMatch(run -> run.figures().outageUntilHeal())) {
                return LASTING_OUTAGE;
            } else if (runs.stream().anyMatch(run -> run.liveness().unavailableMs() > 0)) {
                return OUTAGE;
            } else if (!row.figure(Measure.OUTAGE).exact()) {
                return UNKNOWN;
            }
            return row.figure(Measure.OUT_OF_ISR).value() > 0 ? SMALLER_ISR : NONE;
        }
    }

    private record Outcome(Cost cost, String label) {}

    private OutcomeGroups() {}

    /** Returns the table with groups. {@code merge} makes one row of the runs of some scenarios. */
    static ResultTable of(
            ResultTable table, CampaignPlan plan, BiFunction<List<String>, Coordinates, ResultRow> merge) {
        Map<String, Suite.Grouping> groupings = new LinkedHashMap<>();
        for (SuiteScope scope : plan.suites()) {
            Suite.all().stream()
                    .filter(suite -> suite.name().equals(scope.name()))
                    .flatMap(suite -> suite.grouping().stream())
                    .forEach(grouping -> groupings.put(scope.name(), grouping));
        }
        List<ResultRow> rows = new ArrayList<>();
        Map<Coordinates, List<ResultRow>> comparable = new LinkedHashMap<>();
        for (ResultRow row : table.rows()) {
            Optional.ofNullable(groupings.get(row.cell.scenario()))
                    .filter(grouping -> row.cell.values().containsKey(grouping.key()))
                    .map(grouping ->
                            comparable.computeIfAbsent(without(row.cell, grouping.key()), _ -> new ArrayList<>()))
                    .orElse(rows)
                    .add(row);
        }
        List<String> notes = new ArrayList<>();
        int ungrouped = rows.size();
        comparable.forEach((place, alike) -> {
            Suite.Grouping grouping = Objects.requireNonNull(groupings.get(place.scenario()));
            // The cells of the other shards count too, or a phrase could claim their outcome.
            Set<String> all = plan.cells().values().stream()
                    .filter(cell -> without(cell, grouping.key()).equals(place))
                    .map(cell -> cell.values().getOrDefault(grouping.key(), ""))
                    .collect(Collectors.toSet());
            byOutcome(alike).forEach((outcome, group) -> {
                String number = Integer.toString(rows.size() - ungrouped + 1);
                Map<String, String> values = new LinkedHashMap<>(Map.of("group", number));
                values.putAll(place.values());
                values.put("outcome", outcome.cost.text);
                rows.add(merge.apply(
                        group.stream().map(row -> row.name).toList(), new Coordinates(place.scenario(), values)));
                Set<String> own =
                        group.stream().map(row -> row.value(grouping.key())).collect(Collectors.toSet());
                notes.addAll(lines(number, grouping.describe(own, all)));
            });
        });
        return new ResultTable(table.subject(), rows, notes);
    }

    private static Coordinates without(Coordinates cell, String key) {
        Map<String, String> values = new LinkedHashMap<>(cell.values());
        values.remove(key);
        return new Coordinates(cell.scenario(), values);
    }

    private static Map<Outcome, List<ResultRow>> byOutcome(List<ResultRow> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(
                        row -> new Outcome(Cost.of(row), row.label()),
                        () -> new TreeMap<>(Comparator.comparing(Outcome::cost).thenComparing(Outcome::label)),
                        Collectors.toList()));
    }

    private static List<String> lines(String number, List<String> phrases) {
        List<String> lines = new ArrayList<>();
        phrases.stream().limit(MAX_PHRASES).forEach(phrase -> lines.add("group " + number + ": " + phrase));
        if (phrases.size() > MAX_PHRASES) {
            lines.add("group " + number + ": others, which " + ResultTable.FILE + " lists");
        }
        return lines;
    }
}
