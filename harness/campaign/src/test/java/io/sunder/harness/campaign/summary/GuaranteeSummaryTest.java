package io.sunder.harness.campaign.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.decision.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuaranteeSummaryTest {
    private static final String LOSS = "2 acknowledged records were lost in 2 runs (allowed: acks=1)";

    @TempDir
    private Path directory;

    @Test
    void undecidedRecordsAreDamage() throws IOException {
        Path history = Files.writeString(directory.resolve("history.jsonl"), """
                {"format":"sunder-history/1"}
                {"index":0,"time":0,"process":1,"type":"invoke","f":"send","value":[["send","a-0",1]]}
                {"index":1,"time":1,"process":1,"type":"ok","f":"send","value":[["send","a-0",[0,1]]]}
                """);

        assertThat(new GuaranteeSummary(List.of(Results.checked("a", 1, history))).damage())
                .contains("1 acknowledged record could not be checked in 1 run");
    }

    @Test
    void aCampaignThatPassesSaysWhatWasLostAndWhatWasNotChecked() {
        ResultFile file = new ResultFile(directory);
        file.write(List.of(Results.allowedLoss("a", 1), Results.allowedLoss("a", 2)));
        List<RunKey> cases = List.of(new RunKey("a", 1), new RunKey("a", 2));

        CampaignReport report =
                CampaignReport.of(new CampaignPlan(cases, "1..2", Map.of()), file, new RunStore(directory));

        assertThat(report.decision().result()).isEqualTo(Result.PASSED);
        assertThat(report.decision().firstLine())
                .isEqualTo("ALLOWED  only allowed losses: 2 acknowledged records in 2 of 2 runs");
        for (String document : List.of(JUnitXml.of(report), CampaignHtml.of(report, CampaignTrend.EMPTY))) {
            assertThat(document.replace("&#x3D;", "=").replace("&#61;", "="))
                    .contains(LOSS, "replication checked in 0 of 2 runs; the invariants could not be checked")
                    .doesNotContain("atomicity checked");
        }
        assertThat(CampaignHtml.of(report, CampaignTrend.EMPTY))
                .containsSubsequence("<main>", "data-tone=\"allowed\"", "<h1>ALLOWED");
        assertThat(directory.resolve("results.jsonl")).content().contains("\"lost\":1", "\"allowed-by\":[\"acks=1\"]");
    }
}
