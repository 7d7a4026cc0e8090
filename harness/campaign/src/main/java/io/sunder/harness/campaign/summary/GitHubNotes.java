package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Result;
import io.sunder.harness.error.RunException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** Output for GitHub Actions: an annotation for each unexpected result, and a step summary. */
public final class GitHubNotes {
    private static final String SUMMARY_VARIABLE = "GITHUB_STEP_SUMMARY";

    /** GitHub discards a summary that is larger than 1 MiB. */
    private static final int MAX_RUNS = 50;

    private GitHubNotes() {}

    /** Returns the workflow commands that create the annotations, or none outside GitHub Actions. */
    public static List<String> annotations(List<RunSummary> results, Map<String, String> environment) {
        if (!"true".equals(environment.get("GITHUB_ACTIONS"))) {
            return List.of();
        }
        return results.stream()
                .filter(result -> result.result() != Result.PASSED)
                .map(result -> (result.result() == Result.FAILED ? "::error" : "::warning") + " title="
                        + escapeProperty("sunder: " + result.key()) + "::" + escapeData(result.reason()))
                .toList();
    }

    /**
     * Appends the report to the step summary, if the environment has one.
     *
     * @throws RunException if the file cannot be written
     */
    public static void summarize(CampaignReport report, Map<String, String> environment) {
        String file = environment.getOrDefault(SUMMARY_VARIABLE, "");
        if (!file.isBlank()) {
            RunException.wrapIo(
                    SUMMARY_VARIABLE + " " + file + " cannot be written",
                    () -> Files.writeString(
                            Path.of(file), markdown(report), StandardOpenOption.CREATE, StandardOpenOption.APPEND));
        }
    }

    private static String markdown(CampaignReport report) {
        StringBuilder text = new StringBuilder(
                "## Sunder campaign\n\n" + report.decision().firstLine().indent(4) + "\n"
                        + report.damage()
                                .map(damage -> "> [!WARNING]\n> " + damage + "\n\n")
                                .orElse("") + report.groupedTable().markdown() + "\n\n");
        text.append(report.findings().markdown());
        List<RunSummary> unexpected = report.unexpected();
        // Markdown renders indented lines as code, so they need no escaping.
        unexpected.stream()
                .limit(MAX_RUNS)
                .forEach(result -> text.append(
                        "### " + result.key() + "\n\n" + report.describe(result).indent(4) + "\n"));
        if (unexpected.size() > MAX_RUNS) {
            text.append(unexpected.size() - MAX_RUNS).append(" more are in summary.html.\n\n");
        }
        report.notes().forEach(line -> text.append(line).append("\n\n"));
        report.comparison().ifPresent(comparison -> text.append(comparison.markdown() + "\n"));
        return text.append(TestedSummary.of(report.results()).markdown()).toString();
    }

    private static String escapeData(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private static String escapeProperty(String text) {
        return escapeData(text).replace(":", "%3A").replace(",", "%2C");
    }
}
