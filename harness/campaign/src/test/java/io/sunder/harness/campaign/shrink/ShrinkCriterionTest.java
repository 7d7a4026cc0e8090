package io.sunder.harness.campaign.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.shrink.ShrinkCriterion.Rating;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShrinkCriterionTest {
    @ParameterizedTest
    @CsvSource({
        "3,3, 0,1, WORSE", "3,3, 1,1, UNDECIDED", "3,3, 3,3, GOOD", "3,3, 2,3, WORSE",
        "5,5, 0,1, WORSE", "5,5, 4,4, UNDECIDED", "5,5, 5,5, GOOD", "5,5, 1,2, WORSE",
        "8,10, 8,8, GOOD", "8,10, 5,7, UNDECIDED", "8,10, 5,8, WORSE", "8,10, 7,10, WORSE",
    })
    void decidesAsSoonAsNoFurtherRunCouldChangeTheRating(
            int hits, int attempts, int shown, int completed, Rating rating) {
        ShrinkCriterion criterion = ShrinkCriterion.of(new Proportion(hits, attempts), attempts);

        assertEquals(rating, criterion.rate(new Proportion(shown, completed)));
    }

    @Test
    void aRareAnomalyNeedsMoreRunsThanAFrequentOne() {
        assertEquals(5, ShrinkCriterion.of(new Proportion(5, 5), 5).maxRuns());
        assertEquals(20, ShrinkCriterion.of(new Proportion(1, 20), 5).maxRuns());
    }

    @Test
    void aCandidateWithoutHitsIsNeverGood() {
        ShrinkCriterion criterion = ShrinkCriterion.of(new Proportion(1, 20), 5);

        for (int completed = 0; completed <= criterion.maxRuns(); completed++) {
            assertTrue(criterion.rate(new Proportion(0, completed)) != Rating.GOOD);
        }
        assertEquals(Rating.WORSE, criterion.rate(new Proportion(0, criterion.maxRuns())));
    }

    @Test
    void aCandidateAsGoodAsTheOriginalIsMostlyKeptAndOneMuchWorseHardlyEver() {
        ShrinkCriterion criterion = ShrinkCriterion.of(new Proportion(9, 10), 10);

        assertTrue(rejected(criterion, 0.9) < 0.4, () -> rejected(criterion, 0.9) + " of the equal ones rejected");
        assertTrue(rejected(criterion, 0.5) > 0.95, () -> rejected(criterion, 0.5) + " of the worse ones rejected");
    }

    private static double rejected(ShrinkCriterion criterion, double rate) {
        SplittableRandom random = new SplittableRandom(4);
        int rejected = 0;
        for (int i = 0; i < 2_000; i++) {
            Proportion shown = new Proportion(0, 0);
            while (criterion.rate(shown) == Rating.UNDECIDED) {
                shown = new Proportion(shown.hits() + (random.nextDouble() < rate ? 1 : 0), shown.runs() + 1);
            }
            rejected += criterion.rate(shown) == Rating.WORSE ? 1 : 0;
        }
        return rejected / 2_000.0;
    }
}
