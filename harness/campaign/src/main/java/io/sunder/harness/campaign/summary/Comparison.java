package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The failure rate of each scenario, compared with an earlier campaign.
 *
 * @param with the name of the earlier campaign
 * @param rows the scenarios that failed in either campaign, sorted by name
 * @param otherSettings one line for each difference between the programs or the settings of the campaigns
 * @param earlierTickets the known findings of the earlier campaign
 */
public record Comparison(
        String with, List<ComparisonRow> rows, List<String> otherSettings, Set<String> earlierTickets) {

    private static final String MARKDOWN_HEADING = """
            | scenario | | before | now | not found before |
            |---|---|---|---|---|
            """;

    public Comparison {
        rows = List.copyOf(rows);
        otherSettings = List.copyOf(otherSettings);
        earlierTickets = Set.copyOf(earlierTickets);
    }

    /**
     * A scenario that failed in either campaign.
     *
     * @param earlier its failures in the earlier campaign
     * @param now its failures in this campaign
     * @param newAnomalies the anomalies that the earlier campaign did not find in this scenario
     */
    public record ComparisonRow(String scenario, Proportion earlier, Proportion now, List<String> newAnomalies) {
        public ComparisonRow {
            newAnomalies = List.copyOf(newAnomalies);
        }

        /** Returns the kind of change, such as {@code new}, {@code not seen} or {@code still failing}. */
        public String change() {
            if (now.runs() == 0) {
                return "no verdict now";
            }
            if (earlier.hits() == 0) {
                return "new";
            }
            return now.hits() > 0 ? "still failing" : "not seen";
        }

        /** Returns the {@link #newAnomalies}, separated by commas. */
        public String anomalies() {
            return String.join(", ", newAnomalies);
        }

        String text() {
            return String.format(
                    Locale.ROOT,
                    "%-15s %s: %d of %d before, %d of %d now%s",
                    change(),
                    scenario,
                    earlier.hits(),
                    earlier.runs(),
                    now.hits(),
                    now.runs(),
                    newAnomalies.isEmpty() ? "" : "; not found before: " + anomalies());
        }

        String markdown() {
            return Stream.of(scenario.replace("|", "\\|"), change(), earlier, now, anomalies())
                    .map(String::valueOf)
                    .collect(Collectors.joining(" | ", "| ", " |\n"));
        }
    }

    /** Compares the results of two campaigns. */
    public static Comparison of(
            String with, List<RunSummary> earlier, List<RunSummary> now, List<String> otherSettings) {
        List<ComparisonRow> rows = Stream.concat(earlier.stream(), now.stream())
                .filter(result -> result.result() == Result.FAILED)
                .map(result -> result.key().scenario())
                .distinct()
                .sorted()
                .map(scenario -> row(ScenarioResults.of(scenario, earlier), ScenarioResults.of(scenario, now)))
                .toList();
        List<String> differences = new ArrayList<>(TestedSummary.differences(earlier, now));
        differences.addAll(otherSettings);
        Set<String> tickets = earlier.stream()
                .flatMap(result -> result.findings().groups().stream())
                .flatMap(group -> group.ticket().stream())
                .collect(Collectors.toSet());
        return new Comparison(with, rows, differences, tickets);
    }

    private static ComparisonRow row(ScenarioResults earlier, ScenarioResults now) {
        List<String> newAnomalies = new ArrayList<>(now.failedAnomalies());
        newAnomalies.removeAll(earlier.failedAnomalies());
        return new ComparisonRow(now.scenario(), earlier.failures(), now.failures(), newAnomalies);
    }

    /** Returns the comparison for the terminal, with a heading. */
    public String text() {
        return "compared with " + with + (rows.isEmpty() ? ": no scenario failed in either" : "")
                + Stream.concat(rows.stream().map(ComparisonRow::text), otherSettings.stream())
                        .map(line -> "\n  " + line)
                        .collect(Collectors.joining());
    }

    String markdown() {
        String changes = rows.isEmpty()
                ? "No scenario failed in either.\n"
                : MARKDOWN_HEADING + rows.stream().map(ComparisonRow::markdown).collect(Collectors.joining());
        return "### Compared with " + with + "\n\n" + changes
                + otherSettings.stream().map(line -> "\n" + line + "\n").collect(Collectors.joining());
    }
}
