package io.sunder.harness.campaign.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.Liveness;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunFigures;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunOutcome;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Provenance.ChangedSetting;
import io.sunder.histories.history.Provenance.Software;
import io.sunder.histories.verdict.DurabilitySettings;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestedSummaryTest {
    private static RunSummary result(String scenario, String version, String... defects) {
        return result(scenario, version, Guarantees.NONE, defects);
    }

    private static RunSummary result(String scenario, String version, Guarantees guarantees, String... defects) {
        Provenance provenance = new Provenance(
                "7.7.7",
                "",
                new Software("kafka", Optional.of(version), Optional.empty()),
                List.of(),
                new Software("sarama", Optional.of("1.62"), Optional.empty()),
                false,
                List.of(defects),
                List.of("acks=all"),
                List.of(new ChangedSetting("broker", "num.io.threads", "2", Optional.of("8"), false)),
                false,
                List.of("log.roll.hours is not in effect"));
        RunOutcome outcome = new RunOutcome.Checked(
                Outcome.VALID,
                "",
                Map.of(),
                List.of(),
                List.of(),
                Liveness.OK,
                List.of(),
                guarantees,
                Optional.of(provenance),
                Set.of(),
                RunFigures.NONE);
        return Results.timed(RunSummary.of(new RunKey(scenario, 1), outcome, ""), 1);
    }

    @Test
    void everySummaryOfAPassedCampaignSaysWhatWasTested(@TempDir Path directory) throws IOException {
        ResultFile file = new ResultFile(directory);
        var effective = new DurabilitySettings(
                List.of(3), List.of(1, 2), List.of("all"), List.of(false), Optional.of(1), List.of());
        file.add(result("calm", "4.3.1", Guarantees.NONE.with(effective), "KIP-101"));
        CampaignPlan plan = new CampaignPlan(List.of(new RunKey("calm", 1)), "1", Map.of());
        CampaignReport report = CampaignReport.of(plan, file, new RunStore(directory));
        Path stepSummary = directory.resolve("step.md");

        GitHubNotes.summarize(report, Map.of("GITHUB_STEP_SUMMARY", stepSummary.toString()));

        assertThat(List.of(
                        JUnitXml.of(report),
                        CampaignHtml.of(report, CampaignTrend.EMPTY),
                        Files.readString(stepSummary)))
                .allSatisfy(text -> assertThat(text)
                        .contains("kafka 4.3.1", "KIP-101", "sarama 1.62", "requires acks", "Sunder 7.7.7")
                        .contains(
                                "replication factor 3, minimum ISR 1 or 2",
                                "off; smallest ISR at an acknowledgement: 1")
                        .contains("num.io.threads", "(Kafka: 8)", "log.roll.hours is not in effect"));
    }

    @Test
    void aLineThatHoldsForSomeScenariosNamesThem() {
        TestedSummary summary = TestedSummary.of(List.of(result("a", "4.4.0"), result("b", "3.9.1")));

        assertThat(summary.programs())
                .hasSize(2)
                .last()
                .asString()
                .contains("3.9.1")
                .endsWith(", in b");
        assertThat(summary.settings()).containsExactly("broker num.io.threads=2 (Kafka: 8)");
    }

    @Test
    void aComparisonNamesAChangedVersion() {
        List<RunSummary> earlier = List.of(result("a", "4.3.1"), result("b", "3.9.1"));
        List<RunSummary> now = List.of(result("a", "4.4.0"), result("b", "3.9.1"), result("c", "4.4.0"));

        assertThat(Comparison.of("last", earlier, now, List.of()).otherSettings())
                .containsExactly("other programs (then broker kafka 4.3.1; now broker kafka 4.4.0): a");
    }
}
