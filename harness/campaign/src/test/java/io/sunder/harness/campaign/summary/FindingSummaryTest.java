package io.sunder.harness.campaign.summary;

import static io.sunder.histories.verdict.AnomalyKind.DUPLICATE;
import static io.sunder.histories.verdict.AnomalyKind.END_OFFSET_REGRESSION;
import static io.sunder.histories.verdict.AnomalyKind.LOST_WRITE;
import static io.sunder.histories.verdict.AnomalyKind.PREMATURE_COMMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** New findings of many runs, such as those of merged shards, are grouped by cause. */
class FindingSummaryTest {
    private static ViolationGroup group(AnomalyKind anomaly, String partition, Fact... facts) {
        return new ViolationGroup(new Signature(anomaly, Set.of(facts)), Map.of(partition, 1L));
    }

    private static RunSummary run(long seed, ViolationGroup... groups) {
        return Results.found("hunt", seed, groups);
    }

    private static List<String> lines(RunSummary... runs) {
        return FindingSummary.of(List.of(runs), Baseline.NONE).lines();
    }

    @Test
    void oneMechanismIsOneFindingWhateverItsTopicAndCircumstances() {
        List<String> lines = lines(
                run(1, group(LOST_WRITE, "orders-0", Fact.RESULT_TRUNCATED, Fact.AFTER_ELECTION, Fact.AFTER_CRASH)),
                run(2, group(LOST_WRITE, "payments-3", Fact.RESULT_TRUNCATED, Fact.AFTER_ELECTION)));

        assertThat(lines)
                .singleElement()
                .asString()
                .contains("in 2 runs", "result-truncated")
                .doesNotContain("after-crash");
    }

    @Test
    void lossesAreOneFindingWithTheNamesThatTheirVerdictsHave() {
        RunSummary read = run(1, group(AnomalyKind.VANISHED_READ, "orders-0"));

        assertThat(lines(read))
                .singleElement()
                .asString()
                .contains(" vanished-read in 1 run")
                .doesNotContain("lost-write");
        assertThat(lines(read, run(2, group(LOST_WRITE, "orders-0"))))
                .singleElement()
                .asString()
                .contains(" lost-write or vanished-read in 2 runs");
    }

    @Test
    void thePageLinksTheRunThatAFindingNames() {
        RunSummary saved = run(1, group(LOST_WRITE, "orders-0")).movedTo("my runs/<x>");
        CampaignReport report = CampaignReport.of(
                new CampaignPlan(List.of(saved.key()), "1", Map.of()),
                List.of(saved),
                Map.of(saved.key(), List.of("runs/hunt/<x>/report.html")));

        assertThat(CampaignHtml.of(report, CampaignTrend.EMPTY))
                .contains(" in <a href=\"runs/hunt/%3Cx%3E/report.html\">my runs/&lt;x&gt;</a></p>");
    }

    @Test
    void twoMechanismsOfOneAnomalyAreTwoFindings() {
        assertThat(lines(
                        run(1, group(DUPLICATE, "orders-0", Fact.RESULT_BEFORE_COMMIT)),
                        run(2, group(DUPLICATE, "orders-0", Fact.INPUT_FETCHED_AGAIN))))
                .hasSize(2);
    }

    @Test
    void aResultJoinsTheInvariantThatWasBrokenInItsRun() {
        List<String> lines = lines(
                run(1, group(PREMATURE_COMMIT, "orders-0")),
                run(2, group(LOST_WRITE, "orders-1"), group(PREMATURE_COMMIT, "orders-1")),
                run(3, group(LOST_WRITE, "orders-1"), group(PREMATURE_COMMIT, "orders-2")),
                run(4, group(LOST_WRITE, "orders-1")));

        assertThat(lines).hasSize(2);
        assertThat(lines.get(0)).contains("premature-commit", "3 runs");
        assertThat(lines.get(1)).contains("lost-write", "1 run", "episode 4");
    }

    @Test
    void unexplainedFindingsJoinTheMostSevereOneInTheirPartition() {
        List<String> lines = lines(
                run(1, group(LOST_WRITE, "orders-0"), group(END_OFFSET_REGRESSION, "orders-0")),
                run(2, group(LOST_WRITE, "orders-1"), group(END_OFFSET_REGRESSION, "orders-2")),
                run(
                        3,
                        group(DUPLICATE, "orders-2", Fact.RESULT_BEFORE_COMMIT),
                        group(END_OFFSET_REGRESSION, "orders-2")));

        assertThat(lines).hasSize(3);
        assertThat(lines.get(0)).contains("lost-write", "2 runs");
        assertThat(lines.get(1)).contains("end-offset-regression", "2 runs", "episode 2");
        assertThat(lines.get(2)).contains("duplicate", "1 run");
    }
}
