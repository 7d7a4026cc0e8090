package io.sunder.harness.campaign;

import io.sunder.harness.campaign.CaseResult.Meaning;
import io.sunder.harness.report.Pages;
import io.sunder.harness.report.Pages.FileLink;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code summary.html}: every case of a campaign that did not end as expected, with a link to its page; a row a scenario; the nights before;
 * and what was run.
 */
public final class CampaignPage {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private CampaignPage() {}

    /** The page. Its links lead to files beside it. */
    public static String of(CampaignReport report, Nights nights) {
        Map<Boolean, List<Map<String, Object>>> cases = report.results().stream()
                .filter(result -> result.meaning() != Meaning.AS_EXPECTED
                        || !result.folder().isEmpty())
                .collect(Collectors.partitioningBy(
                        result -> result.meaning() == Meaning.AS_EXPECTED,
                        Collectors.mapping(result -> oneCase(report, result), Collectors.toList())));
        return Pages.render(
                "campaign",
                "Sunder campaign",
                Map.of(
                        "about",
                        TIME.format(report.at()) + ", seeds " + report.plan().seeds() + ": "
                                + report.results().size() + " of "
                                + report.plan().cases().size() + " cases run.",
                        "remarks",
                        report.remarks(),
                        "unexpected",
                        cases.get(false),
                        "kept",
                        cases.get(true),
                        "rows",
                        CampaignReport.rows(report.results()).stream()
                                .map(row -> Map.of(
                                        "row",
                                        row,
                                        "seconds",
                                        Math.round(row.seconds()),
                                        "counts",
                                        Stream.of(Meaning.values())
                                                .map(row::count)
                                                .toList()))
                                .toList(),
                        "grid",
                        Nights.grid(nights.all()),
                        "comparisons",
                        report.comparison().stream()
                                .map(comparison -> Map.of(
                                        "comparison",
                                        comparison,
                                        "changes",
                                        comparison.rows().stream()
                                                .map(row -> Map.of(
                                                        "row", row, "p", String.format(Locale.ROOT, "%.3f", row.p())))
                                                .toList()))
                                .toList(),
                        // The settings begin with the target.
                        "settings",
                        report.plan().settings().entrySet().stream()
                                .map(each -> Map.of(
                                        "scenario",
                                        each.getKey(),
                                        "parts",
                                        List.of(each.getValue().split(", ", 2))))
                                .toList()));
    }

    private static Map<String, Object> oneCase(CampaignReport report, CaseResult result) {
        return Map.of(
                "result",
                result,
                "tone",
                result.meaning() == Meaning.FAILED ? "failed" : "unknown",
                "command",
                report.plan().command(result.key()),
                "files",
                report.files().getOrDefault(result.key(), List.of()).stream()
                        .map(Path::of)
                        .map(file -> FileLink.to(file, file.getFileName().toString()))
                        .toList());
    }
}
