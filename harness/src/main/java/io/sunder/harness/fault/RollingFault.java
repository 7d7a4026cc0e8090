package io.sunder.harness.fault;

import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.YamlMapping;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Restarts nodes one at a time with a controlled shutdown, optionally upgrading each.
 *
 * @param nodes the nodes in restart order
 * @param eachWithin the maximum time for each node to rejoin after it starts
 * @param upgrade the new version; empty for a plain restart
 */
public record RollingFault(Selector nodes, Duration eachWithin, Optional<Upgrade> upgrade) implements NodeFault {
    static final FaultKind RESTART = FaultKind.of(
                    "rolling-restart",
                    "restarts nodes one by one with a controlled shutdown: brokers, controllers, all, or a list",
                    "{nodes: [3, leader(orders-0)], each-within: 30s}",
                    RollingFault::restart)
            .excludedFromRandom("its duration depends on the nodes, and random faults are short");

    static final FaultKind UPGRADE = FaultKind.of(
                    "upgrade",
                    "restarts nodes one by one with another version: to, nodes, finalize",
                    "{to: 'kafka:4.4.0', nodes: [1], finalize: true, each-within: 70s}",
                    RollingFault::upgrade)
            .excludedFromRandom("the version must be specified, and an upgrade cannot be undone");

    public static final Duration EACH_WITHIN = Duration.ofSeconds(60);

    /**
     * The version to upgrade to.
     *
     * @param target the new target, in the syntax of the scenario's {@code target}
     * @param finalizing whether to raise the cluster's metadata version after all nodes have rejoined
     */
    public record Upgrade(String target, boolean finalizing) {}

    private static Fault restart(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("nodes", "each-within");
        return new RollingFault(names.restartOrder(entries.required("nodes")), eachWithin(entries), Optional.empty());
    }

    private static Fault upgrade(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("to", "nodes", "finalize", "each-within");
        YamlValue to = entries.required("to");
        try {
            JvmTarget.parse(to.text());
        } catch (IllegalArgumentException e) {
            throw to.error(String.valueOf(e.getMessage()));
        }
        Selector nodes = entries.find("nodes").map(names::restartOrder).orElseGet(names::allNodes);
        boolean finalizing = entries.flag("finalize");
        return new RollingFault(nodes, eachWithin(entries), Optional.of(new Upgrade(to.text(), finalizing)));
    }

    private static Duration eachWithin(Entries entries) {
        return entries.duration("each-within", EACH_WITHIN);
    }

    @Override
    public FaultKind kind() {
        return upgrade.isPresent() ? UPGRADE : RESTART;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of(
                "to", upgrade.map(Upgrade::target),
                "nodes", nodes.yaml(),
                "finalize", upgrade.map(Upgrade::finalizing),
                "each-within", eachWithin);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new RollingFault(replacement.apply(nodes), eachWithin, upgrade);
    }

    @Override
    public FaultSupport requiredSupport() {
        return upgrade.map(
                        change -> new FaultSupport(List.of(Target.parse(change.target())), OptionalLong.empty(), false))
                .orElseGet(FaultSupport::none);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new RollingInjection(context, this));
    }
}
