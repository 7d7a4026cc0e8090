package io.sunder.harness.campaign.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.campaign.summary.Comparison.ComparisonRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    /** Fisher's lady tasting tea: 3 of 4 against 1 of 4 has p = 0.4857. */
    @Test
    void pValuesMatchFishersExample() {
        assertEquals(0.4857, new Proportion(3, 4).pDifferent(new Proportion(1, 4)), 0.0001);
        assertEquals(0.0286, new Proportion(4, 4).pDifferent(new Proportion(0, 4)), 0.0001);
        assertEquals(1, new Proportion(0, 50).pDifferent(new Proportion(0, 7)), 1e-9);
    }

    @Test
    void aScenarioIsNewFixedOrStillFailing() {
        List<RunSummary> earlier =
                List.of(Results.valid("a", 1), Results.invalid("b", 1), Results.invalid("c", 1), Results.valid("d", 1));
        List<RunSummary> now =
                List.of(Results.invalid("a", 1), Results.valid("b", 1), Results.invalid("c", 1), Results.valid("d", 1));
        List<ComparisonRow> rows =
                Comparison.of("nightly", earlier, now, List.of()).rows();
        assertEquals(
                List.of("new", "perhaps fixed", "still failing"),
                rows.stream().map(ComparisonRow::change).toList());
        assertEquals(
                List.of("a", "b", "c"),
                rows.stream().map(ComparisonRow::scenario).toList());
        assertFalse(rows.get(0).isSignificant(), "one run proves no change");
    }

    @Test
    void manyRunsProveAChange() {
        List<RunSummary> earlier = new ArrayList<>();
        List<RunSummary> now = new ArrayList<>();
        for (int seed = 1; seed <= 10; seed++) {
            earlier.add(Results.valid("a", seed));
            now.add(seed % 2 == 0 ? Results.invalid("a", seed) : Results.valid("a", seed));
        }
        ComparisonRow row =
                Comparison.of("nightly", earlier, now, List.of()).rows().get(0);
        assertTrue(row.isSignificant(), row.text());
        assertEquals(
                "new             a: 0 of 10 before, 5 of 10 now; p = 0.033, significant; not found before: lost-write",
                row.text());
    }

    @Test
    void resultsWithoutAVerdictDoNotCountAsFixed() {
        List<RunSummary> now = List.of(
                Results.inconclusive("a", 1, Status.HARNESS_ERROR), Results.inconclusive("a", 2, Status.UNKNOWN));
        ComparisonRow row = Comparison.of("nightly", List.of(Results.invalid("a", 1)), now, List.of())
                .rows()
                .get(0);
        assertEquals("no verdict now  a: 1 of 1 before, 0 of 0 now; p = 1.000, nothing to compare with", row.text());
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
        assertTrue(row.assessment().startsWith("nothing to compare with"), row.assessment());
    }

    @Test
    void anAnomalyThatWasNotFoundBeforeIsNamed() {
        RunSummary other = Results.of("a", 2, Status.INVALID, Map.of("duplicate", 1L, "lost-write", 2L));
        ComparisonRow row = Comparison.of("nightly", List.of(Results.invalid("a", 1)), List.of(other), List.of())
                .rows()
                .get(0);
        assertEquals("still failing", row.change());
        assertEquals("not significant; not found before: duplicate", row.assessment());
    }

    @Test
    void anInsignificantImprovementIsNotCalledFixed() {
        List<RunSummary> earlier = new ArrayList<>();
        List<RunSummary> now = new ArrayList<>();
        for (int seed = 1; seed <= 10; seed++) {
            earlier.add(Results.invalid("often", seed));
            earlier.add(seed == 1 ? Results.invalid("once", seed) : Results.valid("once", seed));
            now.add(Results.valid("often", seed));
            now.add(Results.valid("once", seed));
        }
        assertEquals(
                List.of("fixed", "perhaps fixed"),
                Comparison.of("nightly", earlier, now, List.of()).rows().stream()
                        .map(ComparisonRow::change)
                        .toList());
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
        assertEquals(
                RunSummary.Category.AS_EXPECTED,
                Results.control(1, Status.INVALID).category());
        assertEquals(
                RunSummary.Category.FAILED, Results.control(1, Status.VALID).category());
        assertEquals(
                RunSummary.Category.UNKNOWN, Results.control(1, Status.UNKNOWN).category());
        assertEquals(
                RunSummary.Category.HARNESS_ERROR,
                Results.control(1, Status.HARNESS_ERROR).category());
    }
}
