package io.sunder.harness.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.fault.BranchFault;
import io.sunder.harness.hunt.PartitionStates.Change;
import io.sunder.harness.hunt.feature.FeatureChoice;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.nemesis.RandomDraws;
import io.sunder.harness.run.RunSettings.RuntimeKind;
import io.sunder.harness.scenario.Scenario;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BranchesTest {
    private final RandomDraws draws = new RandomDraws(new SplittableRandom(1));

    private static EpisodeGenerator generator(Set<String> with, Set<String> without) {
        return EpisodeGeneratorTest.generator(RuntimeKind.SIMULATION, new FeatureChoice(with, without));
    }

    /** Returns the branches after 100 episodes with a common state, of which the seventh also had a rare one. */
    private List<EpisodePlan> branches(EpisodeGenerator generator) {
        Branches branches = new Branches(generator);
        EpisodePlan plan = generator.draw(1, draws);
        for (int seed = 1; seed <= 100; seed++) {
            branches.learn(plan, seed, seed == 7 ? Map.of("common", 500, "rare", 1_234) : Map.of("common", 500));
        }
        return Stream.generate(() -> branches.next(draws))
                .limit(200)
                .flatMap(Optional::stream)
                .toList();
    }

    @Test
    void aRareStateGetsAFewBranchesWithTheSeedOfItsEpisode() {
        assertThat(branches(generator(Set.of("branching"), Set.of())))
                .hasSize(4)
                .doesNotHaveDuplicates()
                .allMatch(plan -> plan.seed(999) == 7 && plan.branches().get(0).atMs() == 1_234);
    }

    @Test
    void branchingCanBeSwitchedOff() {
        assertThat(branches(generator(Set.of(), Set.of("branching")))).isEmpty();
    }

    @Test
    void aBranchChangesNothingBeforeItsTime() {
        EpisodeGenerator generator = generator(Set.of(), Set.of());
        for (int i = 1; i <= 20; i++) {
            EpisodePlan plan = generator.draw(i, draws);
            Scenario parent = generator.scenario(plan, "t", i);
            Scenario child = generator.scenario(generator.branch(plan, i, 900, draws), "t", i);

            int shared = parent.faults().size();
            List<FaultSpec> added =
                    child.faults().subList(shared, child.faults().size());
            assertThat(child.withFaults(child.faults().subList(0, shared))).isEqualTo(parent);
            assertThat(added.get(0).fault()).isInstanceOf(BranchFault.class);
            assertThat(added).allMatch(fault -> fault.anchor().earliestTime().equals(Duration.ofMillis(900)));
        }
    }

    @Test
    void aStateIsThreeChangesInQuickSuccessionOnAnyBrokers() {
        Map<String, Integer> times = new HashMap<>();
        List<Change> changes = List.of(
                new Change(100, "leads", 1),
                new Change(2_000, "leads", 3),
                new Change(2_100, "truncates", 1),
                new Change(2_200, "leads", 1),
                new Change(3_000, "leads", 2));

        PartitionStates.add(changes, 0, 2_900, times);

        assertThat(times).isEqualTo(Map.of("A leads, B truncates, B leads", 2_200));
    }
}
