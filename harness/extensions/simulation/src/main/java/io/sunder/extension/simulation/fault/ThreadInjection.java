package io.sunder.extension.simulation.fault;

import io.sunder.extension.simulation.runtime.SimulatedMachine;
import io.sunder.extension.simulation.runtime.SimulatedScheduler;
import io.sunder.extension.simulation.runtime.SimulatedScheduler.Interference;
import io.sunder.harness.cluster.Instance;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.NodeInjection;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Interferes with the threads of simulated nodes or instances until the heal. The witness is the threads that had to
 * wait.
 */
public abstract class ThreadInjection extends NodeInjection {
    private static final int MAX_LISTED_THREADS = 4;

    private final List<Instance> instances;
    private final Map<String, Interference> interferences = new LinkedHashMap<>();

    protected ThreadInjection(FaultContext context, Selector selected) {
        super(context, selected.isInstance() ? Selector.of(List.of()) : selected, List.of(Effect.SLOWDOWN));
        this.instances = selected.isInstance()
                ? selected.ids().stream().map(context::instance).toList()
                : List.of();
    }

    /** Returns the declaration of a fault on some nodes or instances. */
    public static Declaration declaration(Selector selected) {
        return Declaration.confined(
                selected.isInstance()
                        ? PossibleEffects.of().with(PossibleEffects.Trait.ON_INSTANCES)
                        : PossibleEffects.of(Effect.SLOWDOWN));
    }

    @Override
    public List<String> targets() {
        return instances.isEmpty()
                ? super.targets()
                : instances.stream().map(Instance::name).toList();
    }

    /** A slow instance excuses nothing in the cluster. */
    @Override
    public FaultEffects effects() {
        return instances.isEmpty() ? super.effects() : FaultEffects.NONE;
    }

    /** Starts the interference with one node or instance. */
    protected abstract Interference interfere(SimulatedScheduler scheduler);

    /** Completes the sentence "a node ...", given {@link Interference#count}. */
    protected abstract String describe(long count);

    @Override
    public void start() {
        ids.forEach(id -> interferences.put(
                name(id), interfere(SimulatedMachine.of(cluster.node(id)).scheduler())));
        instances.forEach(one -> interferences.put(one.name(), interfere(SimulatedScheduler.of(one))));
    }

    /** One affected node suffices: without a witness, the checkers would not know what has happened to it. */
    @Override
    public Optional<String> witness() {
        List<String> found = new ArrayList<>();
        interferences.forEach((name, interference) -> {
            if (interference.count() > 0) {
                found.add(name + " " + describe(interference.count()) + ": "
                        + abbreviate(interference.threads(), MAX_LISTED_THREADS));
            }
        });
        return found.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", found));
    }

    @Override
    public void heal() {
        interferences.values().forEach(Interference::end);
    }
}
