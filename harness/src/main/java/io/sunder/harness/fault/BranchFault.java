package io.sunder.harness.fault;

import io.sunder.harness.yaml.KeySyntax;
import io.sunder.harness.yaml.ScalarSyntax;
import io.sunder.histories.history.FaultEffects;
import io.sunder.simulator.kernel.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Makes a simulation continue with other choices. Up to this fault, the run has the history that it has without it. The
 * fault harms nothing, so it is done as soon as it is injected, and there is nothing to heal.
 *
 * @param seed selects the continuation
 */
public record BranchFault(long seed) implements Fault {
    static final FaultKind KIND = FaultKind.of(
                    KeySyntax.key(
                            "branch",
                            ScalarSyntax.integer(Long.MIN_VALUE, Long.MAX_VALUE),
                            "continues with the thread order and the random numbers of another seed"),
                    "7",
                    (value, names) -> new BranchFault(value.number(Long.MIN_VALUE, Long.MAX_VALUE)))
            .onlyInSimulation()
            .excludedFromRandom("it is useful only in the repetition of an earlier run");

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return seed;
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new Injection() {
            private Optional<String> witness = Optional.empty();

            @Override
            public List<String> targets() {
                return List.of("simulation");
            }

            @Override
            public FaultEffects effects() {
                return FaultEffects.NONE;
            }

            @Override
            public void start() {
                Simulation.current().branch(seed);
                witness = Optional.of("the simulation continued with the seed " + seed);
            }

            @Override
            public Optional<String> witness() {
                return witness;
            }

            @Override
            public boolean isDone() {
                return true;
            }

            @Override
            public void heal() {}
        });
    }
}
