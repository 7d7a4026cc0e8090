package io.sunder.harness.campaign;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.JobFile;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.summary.CampaignTrend;
import io.sunder.harness.campaign.summary.Comparison;
import io.sunder.harness.error.UsageException;
import java.nio.file.Path;
import java.util.List;

/**
 * An earlier campaign to compare with. It is read in advance, because the new campaign may replace it.
 *
 * @param results the results of the scenarios that the new campaign also has
 * @param differences one line for each difference in settings
 */
record EarlierCampaign(Path directory, List<RunSummary> results, List<String> differences, CampaignTrend trend) {
    static EarlierCampaign read(Path directory, CampaignPlan plan, Baseline baseline) {
        ResultFile file = new ResultFile(directory);
        if (!file.exists()) {
            throw new UsageException("--compare: " + directory + " has no results of a campaign");
        }
        return new EarlierCampaign(
                directory,
                file.latest().stream()
                        .filter(result ->
                                plan.identities().containsKey(result.key().testedScenario()))
                        .map(result -> result.against(baseline))
                        .toList(),
                JobFile.differences(new JobFile(directory).read(), plan.identities()),
                CampaignTrend.read(directory));
    }

    /** Returns the report with a comparison to this campaign. */
    CampaignReport compare(CampaignReport report) {
        return report.withComparison(Comparison.of(directory.toString(), results, report.results(), differences));
    }
}
