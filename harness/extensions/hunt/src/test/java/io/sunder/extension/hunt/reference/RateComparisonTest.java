package io.sunder.extension.hunt.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.sunder.harness.campaign.runs.Proportion;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateComparisonTest {

    private static List<Long> runs(int hits, int runs) {
        return IntStream.range(0, runs).mapToObj(run -> run < hits ? 1L : 0L).toList();
    }

    private static RateComparison of(int build, int reference, int runs) {
        return new RateComparison(runs(build, runs), runs(reference, runs));
    }

    @ParameterizedTest
    @CsvSource({
        "6, 0, 6, true, false",
        "5, 0, 6, false, false",
        "20, 10, 20, true, false",
        "12, 8, 12, false, false",
        "6, 6, 6, false, true",
        "5, 5, 5, false, false",
        "5, 3, 10, false, false",
        "3, 0, 10, false, false",
        "1, 1, 10, false, true",
        "1, 1, 9, false, false",
        "0, 0, 0, false, false"
    })
    void ratesAreSimilarOnlyAfterEnoughRunsWithoutSuspicion(
            int build, int reference, int runs, boolean regression, boolean similar) {
        assertThat(of(build, reference, runs).isRegression()).isEqualTo(regression);
        assertThat(of(build, reference, runs).isSimilar()).isEqualTo(similar);
    }

    /** With a certain hit on the build, only the reference's rate is uncertain. */
    @Test
    void theRatioFollowsFromTheIntervals() {
        assertThat(of(6, 6, 6).maxRatio())
                .isCloseTo(1 / new Proportion(6, 6).interval().low(), within(1e-9));
    }

    @Test
    void equalRatesInEachScenarioStayEqualWhenTheyArePooled() {
        RateComparison frequent = new RateComparison(runs(20, 20), runs(2, 2));
        RateComparison absent = new RateComparison(runs(0, 2), runs(0, 20));

        assertThat(RateComparison.pooled(List.of(frequent, absent)).isSuspicious())
                .isFalse();
    }
}
