package io.sunder.harness.fault.node;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.error.BestEffort;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Pauses nodes with SIGSTOP until the heal. The witness is the operating system reporting them as stopped. */
public record PauseFault(Selector nodes) implements Fault {
    public static final FaultKind KIND = FaultKind.ofNodesOrInstances(
                    "pause",
                    "freezes nodes or instances (SIGSTOP), then lets them continue (SIGCONT)",
                    "[2, controller]",
                    (value, names) -> new PauseFault(names.nodesOrInstances(value)))
            .worded("{targets} {is|are} paused", "{targets} {continues|continue}")
            .withSynonyms("freeze", "suspend", "hang", "sigstop");

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return nodes.yaml();
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new PauseFault(replacement.apply(nodes));
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(PossibleEffects.disabling(nodes, Effect.PAUSE)
                .withIf(nodes.isInstance(), PossibleEffects.Trait.ON_INSTANCES));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(
                nodes.isInstance()
                        ? InstanceFaults.installed().injection(context, nodes, InstanceFaults.Action.PAUSE)
                        : new PauseInjection(context, nodes));
    }

    private static final class PauseInjection extends NodeInjection {
        /** The number of nodes that were confirmed to be paused. */
        private int pausedCount;

        PauseInjection(FaultContext context, Selector nodes) {
            super(context, nodes, List.of(Effect.PAUSE));
        }

        @Override
        public void start() {
            for (int id : ids) {
                requireRunning(id, "pause");
                // Record the node first: it must be resumed even if the pause times out.
                injected.add(id);
                cluster.node(id).pause();
                pausedCount++;
            }
        }

        @Override
        public Optional<String> witness() {
            return pausedCount == ids.size() && injected.stream().allMatch(this::isPaused)
                    ? eachTarget(" was paused and its process was suspended")
                    : Optional.empty();
        }

        private boolean isPaused(int id) {
            return cluster.state(id) == NodeState.PAUSED;
        }

        @Override
        public boolean healsAtOnce() {
            return true;
        }

        @Override
        public void heal() {
            BestEffort.forEach(injected, id -> {
                if (isPaused(id)) {
                    cluster.node(id).resume();
                }
            });
        }
    }
}
