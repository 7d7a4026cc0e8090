package io.sunder.harness.scenario;

import io.sunder.harness.broker.BootstrapTarget;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.Selector;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Derives what the cluster of a scenario will offer, without starting it. */
public final class ScenarioCapabilities {
    private ScenarioCapabilities() {}

    /**
     * Returns the capabilities by which faults are adapted. No fault is dropped for want of a runtime or a remote
     * store.
     */
    public static Capabilities of(Scenario scenario) {
        return of(
                scenario,
                EnumSet.of(Capability.SIMULATED_MACHINES, Capability.HOST_PROCESSES, Capability.REMOTE_STORE));
    }

    /** Returns the capabilities on a runtime that has the given ones. */
    public static Capabilities of(Scenario scenario, Set<Capability> ofRuntime) {
        Target target = scenario.target();
        ClusterSettings cluster = scenario.cluster();
        Map<String, String> properties = cluster.properties();
        Topology topology = target.topology(cluster.brokers(), cluster.controllers());
        LogDirs logDirs = LogDirs.of(properties);
        boolean combined = Topology.isCombined(properties);
        Set<Capability> offered = EnumSet.noneOf(Capability.class);
        offered.addAll(ofRuntime);
        offered.addAll(target.capabilities());
        BiConsumer<Capability, Boolean> offerIf = (capability, condition) -> {
            if (condition) {
                offered.add(capability);
            }
        };
        offerIf.accept(Capability.SEVERAL_LOG_DIRS, logDirs.areSeveral());
        offerIf.accept(
                Capability.REMOTE_STORE,
                RemoteStore.isUsed(properties)
                        && scenario.topics().stream().anyMatch(TopicSpec::isTiered)
                        && target.jvm().filter(JvmTarget::supportsRemoteStore).isPresent());
        offerIf.accept(Capability.ISR_REPORTS, target.recoveryCriterion() == Target.RecoveryCriterion.ISR);
        offerIf.accept(Capability.LINKS, target.existingCluster().isEmpty() || BootstrapTarget.allowsLinks(properties));
        offerIf.accept(Capability.NODE_LINKS, topology.hasLinksTo(Node.Role.BROKER, Node.Role.CONTROLLER));
        offerIf.accept(Capability.CONTROLLER_LINKS, !combined);
        offerIf.accept(Capability.PLAINTEXT_CLIENT_LINKS, !cluster.security().encrypts(Purpose.CLIENT));
        offerIf.accept(Capability.PLAINTEXT_NODE_LINKS, !cluster.security().encrypts(Purpose.INTERNAL));
        return new Capabilities(
                target,
                offered,
                logDirs,
                combined ? cluster.controllers() : 0,
                nodes -> exists(nodes, scenario, topology),
                any -> true);
    }

    /** Returns whether the scenario's cluster offers everything that its faults require. */
    public static boolean supportFaults(Scenario scenario) {
        Capabilities cluster = of(scenario);
        return scenario.faults().stream()
                .allMatch(spec -> spec.missingIn(cluster).isEmpty());
    }

    private static boolean exists(Selector selector, Scenario scenario, Topology topology) {
        if (isOfApplication(selector, scenario)) {
            return true;
        }
        if (selector instanceof Selector.ByService service) {
            return topology.nodes().stream().anyMatch(node -> node.name().equals(service.name()));
        }
        if (selector instanceof Selector.ByRack rack) {
            return Racks.of(scenario).contains(rack.name());
        }
        if (selector instanceof Selector.ById byId) {
            return topology.nodes().stream().anyMatch(node -> node.id() == byId.id());
        }
        return !selector.isFollower() || scenario.cluster().brokers() > 1;
    }

    /** Returns whether a selector names a service of the scenario's application. */
    public static boolean isOfApplication(Selector selector, Scenario scenario) {
        return selector instanceof Selector.ByService named
                ? scenario.workload().application().stream()
                        .flatMap(application -> application.services().stream())
                        .anyMatch(service -> service.name().equals(named.name()))
                : selector instanceof Selector.ById byId && byId.id() >= Node.FIRST_APPLICATION_SERVICE;
    }
}
