package io.sunder.harness.campaign;

import io.sunder.harness.campaign.CaseResult.Meaning;
import io.sunder.harness.run.RunException;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What GitHub Actions shows of a campaign: an annotation for each case that did not end as expected, and a step summary. */
public final class GitHubNotes {
    private static final String SUMMARY = "GITHUB_STEP_SUMMARY";

    /** GitHub drops a summary of more than 1 MiB. */
    private static final int MOST_CASES = 50;

    private GitHubNotes() {}

    /** The lines that make annotations; none where this isn't GitHub Actions. */
    public static List<String> annotations(List<CaseResult> results, Map<String, String> environment) {
        List<String> lines = new ArrayList<>();
        if (!"true".equals(environment.get("GITHUB_ACTIONS"))) {
            return lines;
        }
        for (CaseResult result : results) {
            if (result.meaning() != Meaning.AS_EXPECTED) {
                String level = result.meaning() == Meaning.FAILED ? "error" : "warning";

                lines.add(
                        "::" + level + " title=" + property("sunder: " + result.key()) + "::" + data(result.reason()));
            }
        }
        return lines;
    }

    /**
     * Adds the table to the step's summary, where there is one.
     *
     * @throws RunException if it can't be written
     */
    public static void summarise(CampaignReport report, Map<String, String> environment) {
        Optional.ofNullable(environment.get(SUMMARY))
                .filter(file -> !file.isBlank())
                .map(Path::of)
                .ifPresent(file -> {
                    try {
                        Files.writeString(file, markdown(report), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                    } catch (IOException e) {
                        throw new RunException(SUMMARY + " " + file + " can't be written: " + IoReason.of(e), e);
                    }
                });
    }

    private static String markdown(CampaignReport report) {
        StringBuilder text = new StringBuilder("## Sunder campaign\n\n");
        text.append(CampaignReport.markdownTable(report.results())).append('\n');
        List<CaseResult> unexpected = report.results().stream()
                .filter(result -> result.meaning() != Meaning.AS_EXPECTED)
                .sorted(Comparator.comparing(CaseResult::meaning))
                .toList();
        // Indented lines are code, whatever they hold.
        unexpected.stream()
                .limit(MOST_CASES)
                .forEach(result -> text.append(
                        "### " + result.key() + "\n\n" + report.account(result).indent(4) + "\n"));
        if (unexpected.size() > MOST_CASES) {
            text.append(unexpected.size() - MOST_CASES).append(" more are in summary.html.\n\n");
        }
        report.remarks().forEach(line -> text.append(line).append("\n\n"));
        report.comparison().ifPresent(each -> text.append(each.markdown()).append('\n'));
        return text.toString();
    }

    private static String data(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private static String property(String text) {
        return data(text).replace(":", "%3A").replace(",", "%2C");
    }
}
