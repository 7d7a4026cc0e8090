package io.sunder.harness.campaign.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.Comparison.ComparisonRow;
import io.sunder.harness.decision.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    @Test
    void aScenarioIsNewNotSeenOrStillFailing() {
        List<RunSummary> earlier =
                List.of(Results.valid("a", 1), Results.invalid("b", 1), Results.invalid("c", 1), Results.valid("d", 1));
        List<RunSummary> now =
                List.of(Results.invalid("a", 1), Results.valid("b", 1), Results.invalid("c", 1), Results.valid("d", 1));
        List<ComparisonRow> rows =
                Comparison.of("nightly", earlier, now, List.of()).rows();
        assertEquals(
                List.of("new", "not seen", "still failing"),
                rows.stream().map(ComparisonRow::change).toList());
        assertEquals(
                List.of("a", "b", "c"),
                rows.stream().map(ComparisonRow::scenario).toList());
    }

    @Test
    void aRowHasBothRates() {
        List<RunSummary> earlier = new ArrayList<>();
        List<RunSummary> now = new ArrayList<>();
        for (int seed = 1; seed <= 10; seed++) {
            earlier.add(Results.valid("a", seed));
            now.add(seed % 2 == 0 ? Results.invalid("a", seed) : Results.valid("a", seed));
        }
        ComparisonRow row =
                Comparison.of("nightly", earlier, now, List.of()).rows().get(0);

        assertEquals("new             a: 0 of 10 before, 5 of 10 now; not found before: lost-write", row.text());
    }

    @Test
    void resultsWithoutAVerdictDoNotCountAsFixed() {
        List<RunSummary> now = List.of(
                Results.inconclusive("a", 1, Status.HARNESS_ERROR), Results.inconclusive("a", 2, Status.UNKNOWN));
        ComparisonRow row = Comparison.of("nightly", List.of(Results.invalid("a", 1)), now, List.of())
                .rows()
                .get(0);
        assertEquals("no verdict now  a: 1 of 1 before, 0 of 0 now", row.text());
        assertEquals(
                "compared with nightly: no scenario failed in either",
                Comparison.of("nightly", List.of(Results.valid("a", 1)), now, List.of())
                        .text());
    }

    @Test
    void aScenarioThatTheEarlierCampaignDidNotHaveIsNew() {
        ComparisonRow row = Comparison.of("nightly", List.of(), List.of(Results.invalid("a", 1)), List.of())
                .rows()
                .get(0);
        assertEquals("new", row.change());
    }

    @Test
    void anAnomalyThatWasNotFoundBeforeIsNamed() {
        RunSummary other = Results.of("a", 2, Status.INVALID, Map.of("duplicate", 1L, "lost-write", 2L));
        ComparisonRow row = Comparison.of("nightly", List.of(Results.invalid("a", 1)), List.of(other), List.of())
                .rows()
                .get(0);
        assertEquals("still failing", row.change());
        assertEquals("duplicate", row.anomalies());
    }

    @Test
    void otherSettingsAreReportedEvenIfNothingFailed() {
        List<RunSummary> results = List.of(Results.valid("a", 1));
        Comparison comparison = Comparison.of("nightly", results, results, List.of("other settings (now x): a"));
        assertEquals(
                "compared with nightly: no scenario failed in either\n  other settings (now x): a", comparison.text());
        assertTrue(comparison.markdown().endsWith("\n\nother settings (now x): a\n"), comparison.markdown());
    }

    @Test
    void anInvalidControlIsAsExpected() {
        assertEquals(Result.PASSED, Results.control(1, Status.INVALID).result());
        assertEquals(Result.FAILED, Results.control(1, Status.VALID).result());
        assertEquals(Result.UNKNOWN, Results.control(1, Status.UNKNOWN).result());
        assertEquals(Result.ERROR, Results.control(1, Status.HARNESS_ERROR).result());
    }
}
