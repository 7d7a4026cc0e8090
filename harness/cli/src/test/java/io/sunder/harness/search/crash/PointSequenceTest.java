package io.sunder.harness.search.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.application.CrashPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class PointSequenceTest {
    private final List<CrashPoint> points = new ArrayList<>();

    /** Each effect is written as its instance and its name, such as {@code 1Produce}. */
    private PointSequence sequence(String effects, IntFunction<String> programs) {
        boolean fetched = false;
        for (String effect : effects.split(" ", -1)) {
            for (boolean after : effect.equals("Fetch") ? List.<Boolean>of() : List.of(false, true)) {
                points.add(new CrashPoint(
                        points.size() + 1,
                        9,
                        effect.charAt(0) - '0',
                        effect.substring(1),
                        after,
                        1,
                        fetched && !after,
                        true,
                        0,
                        ""));
            }
            fetched = effect.equals("Fetch");
        }
        return new PointSequence(points, programs);
    }

    @Test
    void anEffectIsDistinctAfterAnotherEffectOfItsOwnInstance() {
        PointSequence sequence = sequence("1A 1B 2A 1A 2B 1B 1B", instance -> "same");

        assertThat(sequence.distinct()).extracting(CrashPoint::number).containsExactly(1, 2, 3, 4, 7, 8, 13, 14);
    }

    @Test
    void programsDoNotStandForEachOther() {
        assertThat(sequence("1A 2A", instance -> "program " + instance).distinct())
                .hasSize(4);
    }

    @Test
    void aPointThatWasTriedStandsForItselfAndTheFirstForTheOthers() {
        PointSequence sequence = sequence("1A 1A 1A 1A", instance -> "same");

        assertThat(sequence.representatives(Set.of(points.get(2), points.get(4))))
                .isEqualTo(Map.of(
                        points.get(2), points.get(2), points.get(4), points.get(4), points.get(6), points.get(2)));
    }

    @Test
    void aWindowEndsWithItsConsequenceAndIgnoresOtherInstances() {
        PointSequence sequence = sequence("1A 2A 1B 1C", instance -> "same");
        Map<Integer, String> consequences = Map.of(2, "loss", 5, "loss", 6, "duplicates", 8, "duplicates");

        assertThat(sequence.runs(point -> consequences.getOrDefault(point.number(), "")))
                .containsExactly(List.of(points.get(1), points.get(4)), List.of(points.get(5)), List.of(points.get(7)));
    }

    @Test
    void theFirstRecordOfABatchDoesNotStandForTheSecond() {
        assertThat(sequence("Fetch 1A Fetch 1A Fetch 1A 1A 1A", instance -> "same")
                        .distinct())
                .extracting(CrashPoint::number)
                .containsExactly(1, 2, 3, 4, 7, 8);
    }
}
