package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.report.HtmlTemplates.FileLink;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The HTML summary of a campaign: its outcome, one row per scenario, each unexpected result with links to its files,
 * the trend, and the settings.
 */
public final class CampaignHtml {
    /** The name of the file in a campaign's directory. */
    public static final String FILE = "summary.html";

    private static final int MAX_REASONS = 3;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private CampaignHtml() {}

    /** Returns the document. Its links are relative to the campaign's directory. */
    public static String of(CampaignReport report, CampaignTrend trend) {
        CampaignPlan plan = report.plan();
        Map<String, Object> model = new HashMap<>();
        List<RunSummary> unexpected = report.unexpected();
        Decision decision = report.decision();
        model.put("outcome", decision.label());
        model.put("tone", HtmlTemplates.tone(decision.result(), decision.damaged()));
        model.put("damage", report.damage().orElse(""));
        model.put("description", decision.sentence());
        model.put(
                "facts",
                List.of(
                        TIME.format(report.at()),
                        "seeds " + plan.seeds(),
                        report.results().size() + " of " + plan.entries().size() + " runs done"));
        model.put("reasons", unexpected.stream().limit(MAX_REASONS).toList());
        model.put(
                "moreReasons", unexpected.size() > MAX_REASONS ? List.of(unexpected.size() - MAX_REASONS) : List.of());
        model.put("remarks", report.notes());
        model.put("table", report.groupedTable().html());
        model.put("matrices", MatrixCharts.of(report.table()));
        model.put("findings", findings(report));
        model.put("grid", CampaignTrend.grid(trend.all()));
        model.put("unexpected", runModels(report, unexpected.stream()));
        model.put(
                "kept",
                runModels(
                        report,
                        report.results().stream()
                                .filter(result -> result.directory().isPresent() && result.result() == Result.PASSED)));
        model.put("comparisons", report.comparison().stream().toList());
        List<Map<String, Object>> settings = new ArrayList<>();
        plan.identities()
                .forEach((name, identity) -> settings.add(
                        Map.of("scenario", name, "parts", List.of(identity.target(), identity.describe()))));
        model.put("settings", settings);
        model.put("tested", TestedSummary.of(report.results()));
        return HtmlTemplates.render("campaign", decision.label() + ": " + decision.sentence(), model);
    }

    private static List<Map<String, Object>> findings(CampaignReport report) {
        Map<String, List<FileLink>> byPath = new HashMap<>();
        report.results()
                .forEach(result -> result.directory()
                        .ifPresent(run ->
                                byPath.put(HtmlTemplates.relative(run.path()).toString(), files(report, result))));
        return report.findings().sections().stream()
                .map(section -> Map.<String, Object>of(
                        "section",
                        section,
                        "lines",
                        section.lines().stream()
                                .map(line -> linked(line, byPath))
                                .toList()))
                .toList();
    }

    /** Splits a line before the path of the run that it ends with, which becomes a link to that run's first file. */
    private static Map<String, Object> linked(String line, Map<String, List<FileLink>> byPath) {
        for (int start = line.indexOf(' ') + 1; start > 0; start = line.indexOf(' ', start) + 1) {
            List<FileLink> files = byPath.getOrDefault(line.substring(start), List.of());
            if (!files.isEmpty()) {
                return Map.of(
                        "text", line.substring(0, start),
                        "run", List.of(new FileLink(files.getFirst().href(), line.substring(start))));
            }
        }
        return Map.of("text", line, "run", List.of());
    }

    private static List<FileLink> files(CampaignReport report, RunSummary result) {
        return report.files().getOrDefault(result.key(), List.of()).stream()
                .map(Path::of)
                .map(file -> FileLink.to(file, file.getFileName().toString()))
                .toList();
    }

    private static List<Map<String, Object>> runModels(CampaignReport report, Stream<RunSummary> results) {
        return results.map(result -> runModel(report, result)).toList();
    }

    private static Map<String, Object> runModel(CampaignReport report, RunSummary result) {
        String tone = result.result() == Result.FAILED ? "failed" : "unknown";
        List<String> command = report.plan().command(result).stream().toList();
        return Map.of("result", result, "tone", tone, "command", command, "files", files(report, result));
    }
}
