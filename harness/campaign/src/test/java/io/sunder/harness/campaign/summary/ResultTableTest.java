package io.sunder.harness.campaign.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.Liveness;
import io.sunder.harness.campaign.runs.ResultLine;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunFigures;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunOutcome.Checked;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.Measure.Figure;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.DurabilitySettings;
import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.TimeBounds;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ResultTableTest {
    private final List<RunKey> planned = new ArrayList<>();
    private final List<RunSummary> results = new ArrayList<>();
    private final Map<String, Coordinates> cells = new LinkedHashMap<>();

    private String cell(String latency, String fault) {
        Map<String, String> values = new LinkedHashMap<>(Map.of("latency", latency));
        values.put("fault", fault);
        String name = "wan_" + cells.size();
        cells.put(name, new Coordinates("wan", values));
        return name;
    }

    /** Adds a valid run whose follower was never outside the ISR. Its result takes the way through the journal. */
    private void run(String scenario, long outageMs, TimeBounds lag) {
        GuaranteeResult held = new GuaranteeResult(Guarantee.DURABILITY, GuaranteeResult.Status.HELD, "", List.of());
        Guarantees guarantees = new Guarantees(
                "none lost",
                List.of(),
                new RecordCounts(100, 0, 0, 0, 0),
                List.of(held),
                List.of(),
                DurabilitySettings.NONE);
        FollowerResult follower = new FollowerResult(
                2,
                "orders-0",
                1,
                lag,
                0,
                OptionalLong.empty(),
                false,
                OptionalLong.empty(),
                TimeBounds.ZERO,
                Map.of(),
                Optional.empty(),
                List.of());
        Checked outcome = new Checked(
                Outcome.VALID,
                "",
                Map.of(),
                List.of(),
                List.of(),
                Liveness.OK,
                List.of(),
                guarantees,
                Optional.empty(),
                Set.of(),
                new RunFigures(OptionalLong.of(outageMs), outageMs > 5000, OptionalLong.of(12), List.of(follower)));
        add(ResultLine.fromJson(ResultLine.toJson(RunSummary.of(new RunKey(scenario, planned.size()), outcome, ""))));
    }

    private void add(RunSummary result) {
        planned.add(result.key());
        results.add(result);
    }

    private static TimeBounds exactly(long ms) {
        return new TimeBounds(ms, OptionalLong.of(ms));
    }

    private CampaignReport report() {
        return CampaignReport.of(
                new CampaignPlan(planned, "", Map.of(), List.of(), cells, List.of()), results, Map.of());
    }

    @Test
    void eachRowHasItsValuesAndTheWorstFigureOfItsSeeds() {
        String near = cell("5ms", "kill");
        run(near, 300, exactly(20));
        run(near, 50, exactly(4200));
        run(cell("40ms", "kill"), 0, new TimeBounds(9000, OptionalLong.empty()));
        planned.add(new RunKey(cell("1s", "kill"), 1));

        assertThat(report().table().text().lines())
                .startsWith(
                        "latency  fault  result   lost  outage    p99  follower lag  outside ISR  runs",
                        "5ms      kill   PASSED      0  300 ms  12 ms         4.2 s         0 ms  2 passed",
                        "40ms     kill   PASSED      0    0 ms  12 ms       >=9.0 s         0 ms  1 passed",
                        "1s       kill   NOT RUN     ?       ?      ?             ?            ?  1 not run");
        assertThat(report().table().csv().lines())
                .containsExactly(
                        "scenario,latency,fault,result,lost,outage_ms,p99_ms,follower_lag_ms,outside_isr_ms,lower_bounds,passed,pending,unknown,error,failed,not_run,anomalies",
                        "wan_0,5ms,kill,PASSED,0,300,12,4200,0,,2,0,0,0,0,0,",
                        "wan_1,40ms,kill,PASSED,0,0,12,9000,0,follower_lag_ms,1,0,0,0,0,0,",
                        "wan_2,1s,kill,NOT RUN,,,,,,,0,0,0,0,0,1,");
    }

    @Test
    void aRunThatIsMissingOrHasNoVerdictLeavesOnlyLowerBoundsAndNoPass() {
        run("missing", 300, exactly(0));
        planned.add(new RunKey("missing", 7));
        run("broken", 300, exactly(0));
        add(Results.inconclusive("broken", 8, Status.HARNESS_ERROR));

        List<ResultRow> rows = report().table().rows();

        assertThat(rows).map(ResultRow::label).containsExactly("UNKNOWN", "ERROR");
        assertThat(rows).allSatisfy(row -> {
            assertThat(row.figure(Measure.OUTAGE)).isEqualTo(new Figure(300, false));
            assertThat(row.figure(Measure.LOST).isKnown()).isFalse();
            assertThat(row.figure(Measure.LAG).isKnown()).isFalse();
        });
    }

    @Test
    void anAcceptedLossIsCountedOnceAndNamed() {
        add(Results.allowedLoss("a", 1));
        add(Results.allowedLoss("a", 2));

        ResultRow row = report().table().rows().getFirst();

        assertThat(row.label()).isEqualTo("ALLOWED");
        assertThat(row.figure(Measure.LOST)).isEqualTo(new Figure(1, true));
    }

    @Test
    void aValueStaysTextInEveryForm() {
        run(cell("=1+1", "<b>|\u001b"), 0, exactly(0));
        ResultTable table = report().table();

        assertThat(table.csv()).contains(",'=1+1,");
        assertThat(table.markdown()).contains("| \\<b>\\|");
        assertThat(table.text()).doesNotContain("\u001b");
        assertThat(CampaignHtml.of(report(), CampaignTrend.EMPTY))
                .contains("&lt;b&gt;")
                .doesNotContain("<b>|");
    }

    @Test
    void theHtmlHasAGridAndPlotsANumericAxisInOrderWithAGapForWhatIsNotKnown() {
        for (String fault : List.of("kill", "pause")) {
            run(cell("1s", fault), 0, exactly(1000));
            run(cell("5ms", fault), 0, exactly(0));
            run(cell("40ms", fault), 0, fault.equals("kill") ? exactly(500) : new TimeBounds(0, OptionalLong.empty()));
        }

        assertThat(CampaignHtml.of(report(), CampaignTrend.EMPTY))
                .containsSubsequence(
                        "latency \\ fault</th><th>kill</th><th>pause</th>", ">1s</th>", "follower lag 1.0 s")
                .containsSubsequence("<b>follower lag</b> by latency", "M80 130L190 70L300 10", "M80 130M300 10")
                .doesNotContain("<b>outage</b>");
    }
}
