package io.sunder.harness.fault;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.BrokerCluster;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * What a cluster offers to faults: its target with the scenario's settings, on a runtime.
 *
 * @param combinedNodes the number of brokers that are also controllers; they are the first ones
 * @param nodes whether the cluster can have the nodes of a selector
 * @param apis whether the cluster supports an API
 */
public record Capabilities(
        Target target,
        Set<Capability> offered,
        LogDirs logDirs,
        int combinedNodes,
        Predicate<Selector> nodes,
        Predicate<ApiKeys> apis) {

    /** Returns what can be told from a running cluster, for faults that the validation of the scenario has not seen. */
    static Capabilities of(BrokerCluster cluster) {
        Set<Capability> offered = EnumSet.allOf(Capability.class);
        int combinedNodes = 0;
        if (cluster.hasCombinedNodes()) {
            offered.remove(Capability.CONTROLLER_LINKS);
            combinedNodes = cluster.controllerAddresses().size();
        }
        return new Capabilities(cluster.target(), offered, cluster.logDirs(), combinedNodes, any -> true, any -> true);
    }

    public boolean has(Capability capability) {
        return offered.contains(capability);
    }

    /** Returns a copy for a cluster that has reported its APIs. */
    public Capabilities withApis(Predicate<ApiKeys> supported) {
        return new Capabilities(target, offered, logDirs, combinedNodes, nodes, supported);
    }

    /** Returns the first thing that a fault requires and the cluster lacks, to complete "the fault needs ...". */
    public Optional<String> missingFor(Fault fault) {
        return missingForKind(fault)
                .or(() -> Stream.concat(
                                fault.declaration().requirements().stream()
                                        .flatMap(one -> one.missingIn(this).stream()),
                                fault.selectors().stream()
                                        .flatMap(node -> node.definition().parts().stream())
                                        .filter(nodes.negate())
                                        .map(absent -> "the node " + absent))
                        .findFirst())
                .or(() -> missingCoordinator(fault));
    }

    private Optional<String> missingCoordinator(Fault fault) {
        for (Selector selector : fault.selectors()) {
            if (selector.definition() instanceof Selector.ByCoordinator coordinator
                    && !target.has(coordinator.role().capability())) {
                return Optional.of(coordinator.role().capability().description());
            }
        }
        return Optional.empty();
    }

    /** Returns what the cluster lacks whichever nodes the fault's roles select. */
    Optional<String> missingForKind(Fault fault) {
        FaultKind kind = fault.kind();
        if (kind.needsSimulation() && !has(Capability.SIMULATED_MACHINES)) {
            return Optional.of(Capability.SIMULATED_MACHINES.description());
        }
        PossibleEffects effects = fault.declaration().effects();
        if (effects.has(PossibleEffects.Trait.ON_INSTANCES)
                || target.supportsFault(kind.family())
                || (target.existingCluster().isPresent()
                        && effects.details(PossibleEffects.Leadership.class)
                                .findAny()
                                .isPresent())) {
            return Optional.empty();
        }
        return Optional.of(
                target.existingCluster().isPresent()
                        ? "a cluster started by Sunder"
                        : "'" + kind.family() + "' among the target's faults");
    }
}
