package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.ClusterRuntime;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rarest kinds need thousands of episodes. */
@Tag("search")
class DrawnFaultKindsTest {
    @ParameterizedTest
    @ValueSource(strings = {"process", "simulation"})
    void everyFaultKindIsDrawn(String runtimeName) {
        ClusterRuntime runtime = Runtimes.named(runtimeName);
        EpisodeGenerator generator = EpisodeGeneratorTest.generator(runtime);
        RandomDraws draws = new RandomDraws(new SplittableRandom(1));
        // These are drawn only if the user gives them.
        Set<String> kinds = new TreeSet<>(Set.of("upgrade", "disk-full", "clock-skew", "run"));
        if (runtime.hasRealNodes()) {
            kinds.add("raise-metadata-version"); // only simulations draw it
        }
        kinds.add("silence"); // blackholes cover it
        kinds.add("crash-point"); // it needs an application
        List<String> expected = FaultKinds.ALL.stream()
                .filter(kind -> runtime.has(Capability.SIMULATED_MACHINES) || !kind.needsSimulation())
                .map(FaultKind::name)
                .toList();

        for (int i = 0; i < 20_000 && !kinds.containsAll(expected); i++) {
            generator
                    .scenario(generator.draw(draws), i)
                    .faults()
                    .forEach(spec -> kinds.add(spec.fault().name()));
        }

        assertThat(kinds).containsExactlyInAnyOrderElementsOf(expected);
    }
}
