package io.sunder.harness.fault;

import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Orderly restarts, one node after the other; with {@code upgrade} every node becomes another program on its way.
 *
 * @param nodes the nodes in the order of their turns
 * @param eachWithin how long each may take from its start until it is back
 * @param upgrade what they become; empty if they stay what they are
 */
public record RollingFault(Selector nodes, Duration eachWithin, Optional<Upgrade> upgrade) implements Fault {
    static final FaultKind RESTART = FaultKind.of(
                    "rolling-restart",
                    "restarts nodes one by one with a controlled shutdown: brokers, controllers, all, or a list",
                    "{nodes: [3, leader(orders-0)], each-within: 30s}",
                    RollingFault::restart)
            .notAtRandom("it takes as long as the nodes need, and random faults are short");

    static final FaultKind UPGRADE = FaultKind.of(
                    "upgrade",
                    "restarts nodes one by one with another version: to, nodes, finalize",
                    "{to: 'kafka:4.4.0', nodes: [1], finalize: true, each-within: 70s}",
                    RollingFault::upgrade)
            .notAtRandom("somebody has to say which version, and nothing takes it back");

    private static final Duration EACH_WITHIN = Duration.ofSeconds(60);

    /**
     * Another program.
     *
     * @param target the program, as {@code target} takes it
     * @param finalizing whether the cluster's metadata version is raised when all nodes are back; else it stays what it was
     */
    public record Upgrade(String target, boolean finalizing) {}

    private static Fault restart(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("nodes", "each-within");
        return new RollingFault(names.inTurn(entries.required("nodes")), eachWithin(entries), Optional.empty());
    }

    private static Fault upgrade(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("to", "nodes", "finalize", "each-within");
        YamlValue to = entries.required("to");
        try {
            JvmTarget.parse(to.text());
        } catch (IllegalArgumentException e) {
            throw to.error(String.valueOf(e.getMessage()));
        }
        Selector nodes = entries.find("nodes").map(names::inTurn).orElseGet(names::everybody);
        boolean finalizing = entries.find("finalize").map(YamlValue::truth).orElse(false);
        return new RollingFault(nodes, eachWithin(entries), Optional.of(new Upgrade(to.text(), finalizing)));
    }

    private static Duration eachWithin(Entries entries) {
        return entries.find("each-within").map(YamlValue::duration).orElse(EACH_WITHIN);
    }

    @Override
    public FaultKind kind() {
        return upgrade.isPresent() ? UPGRADE : RESTART;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        upgrade.ifPresent(change -> value.put("to", change.target()));
        value.put("nodes", nodes.yaml());
        upgrade.ifPresent(change -> value.put("finalize", change.finalizing()));
        value.put("each-within", DurationText.format(eachWithin));
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new RollingFault(replacement.apply(nodes), eachWithin, upgrade);
    }

    @Override
    public Optional<Selector> takesAway() {
        return Optional.of(nodes);
    }

    @Override
    public FaultSupport needs() {
        return upgrade.map(
                        change -> new FaultSupport(List.of(Target.parse(change.target())), OptionalLong.empty(), false))
                .orElseGet(FaultSupport::none);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new Rolling(context, this));
    }
}
