package io.sunder.harness.search.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.sunder.harness.search.trial.FindingAttribution.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateComparisonTest {
    private static RateComparison of(int build, int reference, int runs) {
        return new RateComparison(new Proportion(build, runs), new Proportion(reference, runs));
    }

    @ParameterizedTest
    @CsvSource({
        "18, 0, 20, REGRESSION",
        "6, 0, 6, REGRESSION",
        "5, 0, 6, UNDECIDED",
        "20, 10, 20, REGRESSION",
        "12, 8, 12, UNDECIDED",
        "6, 6, 6, PRE_EXISTING",
        "5, 5, 20, PRE_EXISTING",
        "0, 8, 20, PRE_EXISTING",
        "3, 3, 40, UNDECIDED",
        "0, 2, 6, UNDECIDED",
        "0, 0, 40, UNDECIDED",
        "0, 0, 0, UNDECIDED"
    })
    void aFindingIsPreExistingOnlyIfAMuchHigherRateIsExcluded(int build, int reference, int runs, Kind expected) {
        assertThat(of(build, reference, runs).kind()).isEqualTo(expected);
    }

    @Test
    void aBuildWithoutAVerdictIsNotSimilarToTheReference() {
        assertThat(new RateComparison(new Proportion(0, 0), new Proportion(6, 6)).kind())
                .isEqualTo(Kind.UNDECIDED);
    }

    /** With a certain hit on the build, only the reference's rate is uncertain. */
    @Test
    void theRatioFollowsFromTheIntervals() {
        assertThat(of(6, 6, 6).maxRatio())
                .isCloseTo(1 / new Proportion(6, 6).interval().low(), within(1e-9));
    }

    @Test
    void theRunsEndEarlyForAFindingThatIsTooRare() {
        assertThat(of(0, 0, 6).needsMoreRuns(6, 40)).isTrue();
        assertThat(of(0, 0, 12).needsMoreRuns(12, 40)).isFalse();
        assertThat(of(2, 0, 12).needsMoreRuns(12, 40)).isTrue();
        assertThat(of(12, 0, 12).needsMoreRuns(12, 40)).isFalse();
    }
}
