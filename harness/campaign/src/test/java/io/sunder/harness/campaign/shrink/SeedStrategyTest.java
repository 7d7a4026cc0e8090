package io.sunder.harness.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.shrink.ShrinkResult.Decision;
import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shrinks with a fake simulation, whose result is a function of the scenario and its seed. */
class SeedStrategyTest {
    private static final int SEEDS = 3;
    private static final Scenario ORIGINAL =
            ScenarioFile.parse("four", """
            name: four
            seed: 10
            time-limit: 60s
            faults:
              - {id: noise, at: 1s, pause: 1, for: 500ms}
              - {id: cause, at: 2s, pause: 2, for: 500ms}
              - {id: effect, at: 3s, pause: 3, for: 500ms}
              - {id: late, at: 50s, pause: 1, for: 500ms}
            """).inFull().compile();

    @TempDir
    private Path directory;

    private final List<Scenario> executed = new CopyOnWriteArrayList<>();

    private static List<String> ids(Scenario scenario) {
        return scenario.faults().stream().map(FaultSpec::id).toList();
    }

    /** Without the noise, the bug needs another seed than the original's. */
    private static Status bug(Scenario scenario) {
        boolean shown = ids(scenario).containsAll(List.of("cause", "effect"))
                && scenario.seed() == (ids(scenario).contains("noise") ? 10 : 12);
        return shown ? Status.INVALID : Status.VALID;
    }

    private ShrinkResult shrink(Path folder, int jobs, Function<Scenario, Status> simulation)
            throws InterruptedException {
        Rerun rerun = candidate -> {
            executed.add(candidate);
            Status status = simulation.apply(candidate);
            return Optional.of(Results.of(
                    "four", candidate.seed(), status, status == Status.INVALID ? Map.of("lost-write", 1L) : Map.of()));
        };
        TimeBudget budget = new TimeBudget(TimeBudget.UNLIMITED);
        return Shrinker.forSimulation(
                        rerun,
                        Symptom.anyOf(List.of("lost-write")),
                        SEEDS,
                        jobs,
                        folder,
                        budget,
                        new ShrinkListener() {})
                .shrink(ORIGINAL, ORIGINAL, List.of(Duration.ofSeconds(4)));
    }

    @Test
    void theResultHasASeedThatShowsTheSymptomAndNoPairIsRunTwice() throws InterruptedException {
        Scenario smallest =
                shrink(directory, 1, SeedStrategyTest::bug).smallest().orElseThrow();

        assertThat(ids(smallest)).containsExactly("cause", "effect");
        assertThat(smallest.seed()).isEqualTo(12);
        assertThat(executed).doesNotHaveDuplicates();
    }

    @Test
    void aSymptomThatNeighbouringSeedsShowIsShrunkWithOneSeed() throws InterruptedException {
        ShrinkResult shrunk =
                shrink(directory, 1, scenario -> ids(scenario).contains("cause") ? Status.INVALID : Status.VALID);

        assertThat(ids(shrunk.smallest().orElseThrow())).containsExactly("cause");
        assertThat(executed)
                .filteredOn(candidate -> candidate.seed() != 10)
                .containsExactly(
                        ORIGINAL.document().with("seed", 11).compile(),
                        ORIGINAL.document().with("seed", 12).compile());
    }

    @Test
    void candidatesThatCannotRunDoNotStopTheShrinkingWhileOthersRun() throws InterruptedException {
        ShrinkResult shrunk =
                shrink(directory, 1, scenario -> ids(scenario).size() == 4 ? Status.INVALID : Status.HARNESS_ERROR);

        assertThat(shrunk.unfinished()).isEmpty();
    }

    @Test
    void theTimeAfterTheAnomalyIsCutFirst() throws InterruptedException {
        shrink(directory, 1, SeedStrategyTest::bug);

        assertThat(executed.subList(2, executed.size())).isNotEmpty().allSatisfy(candidate -> {
            assertThat(candidate.limits().time()).isLessThanOrEqualTo(Duration.ofSeconds(5));
            assertThat(ids(candidate)).doesNotContain("late");
        });
    }

    @Test
    void theDecisionsDoNotDependOnTheNumberOfJobs(@TempDir Path other) throws InterruptedException {
        assertThat(shrink(other, 2, SeedStrategyTest::bug).decisions())
                .map(Decision::candidate)
                .isEqualTo(shrink(directory, 1, SeedStrategyTest::bug).decisions().stream()
                        .map(Decision::candidate)
                        .toList());
    }

    @Test
    void harnessErrorsStopTheShrinkingAndOnlyTheyAreRunAgain() throws InterruptedException {
        ShrinkResult stopped =
                shrink(directory, 1, scenario -> executed.size() > 3 ? Status.HARNESS_ERROR : bug(scenario));
        assertThat(stopped.unfinished()).get().asString().contains("can no longer run");
        executed.clear();

        ShrinkResult resumed = shrink(directory, 1, SeedStrategyTest::bug);

        assertThat(ids(resumed.smallest().orElseThrow())).containsExactly("cause", "effect");
        assertThat(executed).doesNotContain(ORIGINAL);
    }

    @Test
    void anOriginalThatNoSeedShowsIsNotShrunk() throws InterruptedException {
        assertThat(shrink(directory, 2, scenario -> Status.VALID).unfinished()).isPresent();
        assertThat(executed).map(Scenario::seed).containsExactlyInAnyOrder(10L, 11L, 12L);
    }

    @Test
    void anOriginalThatCannotRunIsAnError() {
        assertThatThrownBy(() -> shrink(directory, 1, scenario -> Status.HARNESS_ERROR))
                .isInstanceOf(RunException.class);
    }
}
