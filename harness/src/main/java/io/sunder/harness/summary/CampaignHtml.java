package io.sunder.harness.summary;

import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.report.HtmlTemplates.FileLink;
import io.sunder.harness.trial.TrialResult;
import io.sunder.harness.trial.TrialResult.Category;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The HTML summary of a campaign: one row per scenario, the trend, each unexpected case with links to its files, and
 * the settings.
 */
public final class CampaignHtml {
    /** The name of the file in a campaign's directory. */
    public static final String FILE = "summary.html";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private CampaignHtml() {}

    /** Returns the document. Its links are relative to the campaign's directory. */
    public static String of(CampaignReport report, CampaignTrend trend) {
        CampaignPlan plan = report.plan();
        Map<String, Object> model = new HashMap<>();
        model.put(
                "about",
                TIME.format(report.at()) + ", seeds " + plan.seeds() + ": "
                        + report.results().size() + " of " + plan.cases().size() + " cases run.");
        model.put("remarks", report.notes());
        model.put("rows", ScenarioResults.of(report.results()));
        model.put("findings", report.findings().sections());
        model.put("grid", CampaignTrend.grid(trend.all()));
        model.put("unexpected", cases(report, result -> result.category() != Category.AS_EXPECTED));
        Predicate<TrialResult> isKept = result -> result.directory().isPresent();
        model.put("kept", cases(report, isKept.and(result -> result.category() == Category.AS_EXPECTED)));
        model.put("comparisons", report.comparison().stream().toList());
        // The first part of the settings is the target, which has its own column.
        List<Map<String, Object>> settings = new ArrayList<>();
        plan.settings()
                .forEach((name, line) -> settings.add(Map.of("scenario", name, "parts", List.of(line.split(", ", 2)))));
        model.put("settings", settings);
        model.put("tested", TestedSummary.of(report.results()));
        return HtmlTemplates.render("campaign", "Sunder campaign", model);
    }

    private static List<Map<String, Object>> cases(CampaignReport report, Predicate<TrialResult> selected) {
        return report.results().stream()
                .filter(selected)
                .map(result -> caseModel(report, result))
                .toList();
    }

    private static Map<String, Object> caseModel(CampaignReport report, TrialResult result) {
        List<FileLink> files = report.files().getOrDefault(result.key(), List.of()).stream()
                .map(Path::of)
                .map(file -> FileLink.to(file, file.getFileName().toString()))
                .toList();
        String tone = result.category() == Category.FAILED ? "failed" : "unknown";
        return Map.of("result", result, "tone", tone, "command", report.plan().command(result.key()), "files", files);
    }
}
