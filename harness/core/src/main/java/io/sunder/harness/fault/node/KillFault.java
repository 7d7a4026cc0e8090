package io.sunder.harness.fault.node;

import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Kills nodes with SIGKILL. The heal restarts them with their data. The witness is that the processes are gone. */
public record KillFault(Selector nodes) implements Fault {
    public static final FaultKind KIND = FaultKind.ofNodesOrInstances(
                    "kill",
                    "kills nodes or instances (SIGKILL), then restarts them",
                    "leader(orders-0)",
                    (value, names) -> new KillFault(names.nodesOrInstances(value)))
            .worded("{targets} {is|are} killed", "{targets} {restarts|restart}")
            .terminatingNodes()
            .withSynonyms("restart", "crash", "sigkill");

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
        return new KillFault(replacement.apply(nodes));
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(PossibleEffects.disabling(nodes, Effect.CRASH)
                .withIf(nodes.isInstance(), PossibleEffects.Trait.ON_INSTANCES));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(
                nodes.isInstance()
                        ? InstanceFaults.installed().injection(context, nodes, InstanceFaults.Action.KILL)
                        : new KillInjection(context, nodes, List.of(Effect.CRASH)));
    }

    /** Also the base class of injections that change the disk of a killed broker. */
    public static class KillInjection extends NodeInjection {
        protected KillInjection(FaultContext context, Selector nodes, List<Effect> effects) {
            super(context, nodes, effects);
        }

        @Override
        public void start() {
            for (int id : ids) {
                if (!isAlive(id)) {
                    throw new FaultException("cannot kill " + name(id) + ": it is not running");
                }
                // Record the node first: it must be restarted even if the kill times out.
                injected.add(id);
                cluster.node(id).kill();
            }
        }

        @Override
        public Optional<String> witness() {
            return injected.equals(ids) && injected.stream().noneMatch(this::isAlive)
                    ? eachTarget(" was killed and its process is gone")
                    : Optional.empty();
        }
    }
}
