package io.sunder.harness.campaign;

import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.campaign.CampaignPlan.CaseKey;
import io.sunder.harness.campaign.CaseResult.Meaning;
import io.sunder.histories.verdict.Printable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * All that the summaries of a campaign tell.
 *
 * @param at when it was summed up
 * @param plan what was asked for
 * @param results of the plan's cases, as far as there are any
 * @param files by case, what its run left to read, as of {@link RunFolders#files}
 * @param remarks lines for every summary, such as what else the folder has
 * @param comparison with an earlier campaign, if that was asked for
 */
public record CampaignReport(
        Instant at,
        CampaignPlan plan,
        List<CaseResult> results,
        Map<CaseKey, List<String>> files,
        List<String> remarks,
        Optional<Comparison> comparison) {
    private static final String MARKDOWN = """
            | scenario | ok | failed | unknown | harness | failure rate | anomalies |
            |---|---|---|---|---|---|---|
            """;

    /** How many other cases are named; the results have them all. */
    private static final int MOST_NAMED = 10;

    public CampaignReport {
        results = List.copyOf(results);
        files = Map.copyOf(files);
        remarks = List.copyOf(remarks);
    }

    /**
     * What there is to tell now.
     *
     * @param file all results of the campaign's folder
     * @param runs the folders of its runs
     */
    public static CampaignReport of(
            CampaignPlan plan, ResultFile file, RunFolders runs, Optional<Comparison> comparison, Instant at) {
        List<CaseResult> results = file.of(plan.cases());
        Set<CaseKey> shown = plan.cases().stream().map(CampaignCase::key).collect(Collectors.toSet());
        return new CampaignReport(
                at,
                plan,
                results,
                results.stream().collect(Collectors.toMap(CaseResult::key, runs::files)),
                notShown(file.last(), shown),
                comparison);
    }

    /**
     * What the folder has of cases that the latest call did not name, and that did not end as expected. Summaries are of that call alone:
     * without a word about the others, a night's failure would be gone from the report as soon as somebody tries one seed again.
     *
     * @param all the folder's results
     * @param shown the cases that the summaries tell of
     * @return a line for each way in which they ended; none if there are none
     */
    static List<String> notShown(List<CaseResult> all, Set<CaseKey> shown) {
        List<String> lines = new ArrayList<>();
        for (Meaning meaning : List.of(Meaning.FAILED, Meaning.UNKNOWN, Meaning.HARNESS_ERROR)) {
            List<String> cases = all.stream()
                    .filter(result -> result.meaning() == meaning && !shown.contains(result.key()))
                    .map(result -> result.key().toString())
                    .toList();
            if (!cases.isEmpty()) {
                lines.add("not shown: " + cases.size() + " "
                        + meaning.name().toLowerCase(Locale.ROOT).replace('_', ' ')
                        + (cases.size() == 1 ? " case" : " cases") + " of other seeds or scenarios in this folder: "
                        + cases.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                        + (cases.size() > MOST_NAMED ? " and " + (cases.size() - MOST_NAMED) + " more" : ""));
            }
        }
        return lines;
    }

    /** All that is known of a case that did not end as expected, as plain lines: the reason, what went on, how to look into it. */
    String account(CaseResult result) {
        List<String> lines = new ArrayList<>(List.of("seed " + result.key().seed() + ": " + result.reason()));
        lines.addAll(result.details());
        files.getOrDefault(result.key(), List.of()).stream().findFirst().ifPresent(file -> lines.add("see: " + file));
        lines.add("try again: " + plan.command(result.key()));
        return Printable.lines(String.join("\n  ", lines), false);
    }

    /**
     * One scenario's results.
     *
     * @param scenario its name
     * @param meanings how many cases ended how
     * @param failures failures among those that came to a verdict
     * @param violations anomalies found, summed up over its cases
     * @param seconds of all cases together
     */
    public record Row(
            String scenario,
            Map<Meaning, Integer> meanings,
            Proportion failures,
            Map<String, Long> violations,
            double seconds) {
        /** How many cases ended like this. */
        public int count(Meaning meaning) {
            return meanings.getOrDefault(meaning, 0);
        }

        /** {@code lost-write 12, duplicate 1}. */
        public String anomalies() {
            return CaseResult.anomalies(violations);
        }
    }

    /** The rows, in the order of each scenario's first result. */
    public static List<Row> rows(List<CaseResult> results) {
        Map<String, List<CaseResult>> byScenario = results.stream()
                .collect(Collectors.groupingBy(
                        result -> result.key().scenario(), LinkedHashMap::new, Collectors.toList()));
        List<Row> rows = new ArrayList<>();
        byScenario.forEach((scenario, cases) -> rows.add(row(scenario, cases)));
        return rows;
    }

    private static Row row(String scenario, List<CaseResult> cases) {
        Map<Meaning, Integer> meanings = new TreeMap<>();
        Map<String, Long> violations = new LinkedHashMap<>();
        double seconds = 0;
        for (CaseResult one : cases) {
            meanings.merge(one.meaning(), 1, Integer::sum);
            one.violations().forEach((kind, count) -> violations.merge(kind, count, Long::sum));
            seconds += one.seconds();
        }
        Proportion failures = Comparison.failures(cases).getOrDefault(scenario, new Proportion(0, 0));
        return new Row(scenario, meanings, failures, violations, seconds);
    }

    /** The rows as a table for people, with a heading. */
    public static String table(List<CaseResult> results) {
        List<Row> rows = rows(results);
        int width = rows.stream().mapToInt(row -> row.scenario().length()).max().orElse(8);
        String format = "%-" + Math.max(8, width) + "s  %4s %6s %7s %7s  %-40s %s%n";
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT, format, "scenario", "ok", "failed", "unknown", "harness", "failure rate", "anomalies"));
        for (Row row : rows) {
            text.append(String.format(
                    Locale.ROOT,
                    format,
                    row.scenario(),
                    row.count(Meaning.AS_EXPECTED),
                    row.count(Meaning.FAILED),
                    row.count(Meaning.UNKNOWN),
                    row.count(Meaning.HARNESS_ERROR),
                    row.failures(),
                    row.anomalies()));
        }
        return text.toString().lines().map(String::stripTrailing).collect(Collectors.joining("\n"));
    }

    /** The same in Markdown. */
    public static String markdownTable(List<CaseResult> results) {
        StringBuilder text = new StringBuilder(MARKDOWN);
        for (Row row : rows(results)) {
            text.append(String.format(
                    Locale.ROOT,
                    "| %s | %d | %d | %d | %d | %s | %s |%n",
                    row.scenario().replace("|", "\\|"),
                    row.count(Meaning.AS_EXPECTED),
                    row.count(Meaning.FAILED),
                    row.count(Meaning.UNKNOWN),
                    row.count(Meaning.HARNESS_ERROR),
                    row.failures(),
                    row.anomalies()));
        }
        return text.toString();
    }
}
