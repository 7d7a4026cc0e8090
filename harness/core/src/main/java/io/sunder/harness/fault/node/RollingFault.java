package io.sunder.harness.fault.node;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEffects.Effect;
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
public record RollingFault(Selector nodes, Duration eachWithin, Optional<Upgrade> upgrade) implements Fault {
    public static final Duration EACH_WITHIN = Duration.ofSeconds(60);

    private static final KeySyntax NODES = key(
            "nodes",
            ChoiceSyntax.keywordOr(List.of("brokers", "controllers", "all"), NameSyntax.NODES),
            "The nodes, in the order of their restarts.");
    private static final KeySyntax REJOIN_TIMEOUT = key(
                    "each-within", ScalarSyntax.DURATION, "The maximum time for each node to rejoin.")
            .orElse(EACH_WITHIN);

    public static final FaultKind RESTART = FaultKind.of(
                    "rolling-restart",
                    "restarts nodes one by one with a controlled shutdown: brokers, controllers, all, or a list",
                    "{nodes: [3, leader(orders-0)], each-within: 30s}",
                    MappingSyntax.withShorthand(NODES.required(), REJOIN_TIMEOUT),
                    RollingFault::restart)
            .worded("a rolling restart of {targets} begins", "the rolling restart ends")
            .withSynonyms("restart")
            .excludedFromRandom("its duration depends on the nodes, and random faults are short");

    public static final FaultKind UPGRADE = FaultKind.of(
                    "upgrade",
                    "restarts nodes one by one with another version: to, nodes, finalize",
                    "{to: 'kafka:4.4.0', nodes: [1], finalize: true, each-within: 70s}",
                    MappingSyntax.withShorthand(
                            key("to", ScalarSyntax.TEXT, "The new target, such as kafka:4.4.0.")
                                    .required()
                                    .withSynonyms("version"),
                            NODES.orElse("all"),
                            key("finalize", ScalarSyntax.BOOLEAN, "Whether to raise the metadata version afterwards."),
                            REJOIN_TIMEOUT),
                    RollingFault::upgrade)
            .worded("an upgrade of {targets} to {to} begins", "the upgrade ends")
            .excludedFromRandom("the version must be specified, and an upgrade cannot be undone");

    /**
     * The version to upgrade to.
     *
     * @param target the new target, in the syntax of the scenario's {@code target}
     * @param finalizing whether to raise the cluster's metadata version after all nodes have rejoined
     */
    public record Upgrade(String target, boolean finalizing) {}

    private static Fault restart(Entries entries, ClusterNames names) {
        return new RollingFault(names.restartOrder(entries.required("nodes")), eachWithin(entries), Optional.empty());
    }

    private static Fault upgrade(Entries entries, ClusterNames names) {
        YamlValue to = entries.required("to");
        try {
            JvmTarget.parse(to.text());
        } catch (IllegalArgumentException e) {
            throw to.error(String.valueOf(e.getMessage()));
        }
        Selector nodes = names.restartOrder(entries.required("nodes"));
        boolean finalizing = entries.flag("finalize");
        return new RollingFault(nodes, eachWithin(entries), Optional.of(new Upgrade(to.text(), finalizing)));
    }

    private static Duration eachWithin(Entries entries) {
        return entries.duration("each-within");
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
    public boolean endsByItself() {
        return true;
    }

    @Override
    public Declaration declaration() {
        Optional<String> target = upgrade.map(Upgrade::target);
        FaultSupport support =
                new FaultSupport(target.stream().map(Target::parse).toList(), OptionalLong.empty(), false);
        return new Declaration(
                List.of(new Requirement.Startup(support)),
                PossibleEffects.disabling(nodes, Effect.SHUTDOWN),
                target.stream()
                        .flatMap(to -> Privilege.ofTarget("", to).stream())
                        .toList());
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new RollingInjection(context, this));
    }
}
