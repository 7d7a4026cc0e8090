package io.sunder.harness.fault;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** SIGSTOP of nodes; the heal continues them. Its witness: the operating system says that they are stopped. */
public record PauseFault(Selector nodes) implements NodeFault {
    static final FaultKind KIND = FaultKind.of(
            "pause",
            "freezes nodes (SIGSTOP), then lets them continue (SIGCONT)",
            "[2, controller]",
            (value, names) -> new PauseFault(names.nodes(value)));

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new PauseFault(replacement.apply(nodes));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new Pausing(context, nodes));
    }

    private static final class Pausing extends NodeInjection {
        /** How many of them were seen to stand still. */
        private int still;

        Pausing(FaultContext context, Selector nodes) {
            super(context, nodes);
        }

        @Override
        public FaultEffects does() {
            return Effect.STILLS.on(affected);
        }

        @Override
        public void begin() {
            for (int id : ids) {
                requireRunning(id, "paused");
                // Noted before: one that is told to stand still and is slow to do so has to be let go as well.
                struck.add(id);
                cluster.pause(id);
                still++;
            }
        }

        @Override
        public Optional<String> witness() {
            return still == ids.size() && struck.stream().allMatch(this::isPaused)
                    ? Optional.of(targets().stream()
                            .map(name -> name + " was stopped and its process stood still")
                            .collect(Collectors.joining("; ")))
                    : Optional.empty();
        }

        private boolean isPaused(int id) {
            return cluster.state(id) == NodeState.PAUSED;
        }

        @Override
        public void heal() {
            Injection.healEach(struck, id -> {
                if (isPaused(id)) {
                    cluster.resume(id);
                }
            });
        }
    }
}
