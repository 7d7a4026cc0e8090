package io.sunder.extension.kafka.clock;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.error.BestEffort;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.ContractListener;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.NodeInjection;
import io.sunder.harness.io.yaml.DurationText;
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
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Skews the clocks of nodes until the heal. The witness is the time that each node reports.
 *
 * @param by the offset: positive for ahead, negative for behind
 */
public record ClockSkewFault(Selector nodes, Duration by) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "clock-skew",
                    "moves the clocks of nodes forward or back (5s, -10m); needs libfaketime: nodes, by",
                    "{nodes: [any, controller], by: -1.5s}",
                    MappingSyntax.of(
                            key("nodes", NameSyntax.NODES, "The nodes whose clocks are moved.")
                                    .required()
                                    .withSynonyms("node"),
                            key(
                                            "by",
                                            ScalarSyntax.matching("-?" + DurationText.REGEX, ClockSkewFault::offset),
                                            "The offset, such as 5s or -10m.")
                                    .required()),
                    ClockSkewFault::read)
            .worded("the {clock|clocks} of {targets} {moves|move} by {by}", "{targets} {has|have} the right time again")
            .withSynonyms("clock", "skew")
            .excludedFromRandom("it needs libfaketime, which may not be installed");

    private static Fault read(Entries entries, ClusterNames names) {
        return new ClockSkewFault(names.nodes(entries.required("nodes")), offset(entries.required("by")));
    }

    private static Duration offset(YamlValue by) {
        boolean slow = by.text().startsWith("-");
        Duration length = DurationText.parse(slow ? by.text().substring(1) : by.text())
                .filter(one -> !one.isZero())
                .orElseThrow(() -> by.error("'" + by.text() + "' is not a clock offset; 5s or -10m was expected"));
        return slow ? length.negated() : length;
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of(
                "nodes", nodes.yaml(), "by", (by.isNegative() ? "-" : "") + DurationText.format(by.abs()));
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new ClockSkewFault(replacement.apply(nodes), by);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of(Effect.CLOCK_SKEW),
                new Requirement.Startup(new FaultSupport(List.of(), OptionalLong.empty(), true)));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new ClockSkewInjection(context));
    }

    private final class ClockSkewInjection extends NodeInjection {
        /**
         * Tolerance for the reported skew: setting a clock takes about a second, and it is reported a few times a
         * second. The tolerance is at most half the skew, so that an unchanged clock is never a witness.
         */
        private static final Duration TOLERANCE = Duration.ofSeconds(1);

        private final Set<String> skewedClocks;
        private final ContractListener contracts;

        ClockSkewInjection(FaultContext context) {
            super(context, nodes, List.of(Effect.CLOCK_SKEW));
            this.skewedClocks = context.lockedResources();
            this.contracts = context.contracts();
        }

        @Override
        public void start() {
            contracts.clocksSkewed(by);
            for (int id : ids) {
                requireRunning(id, "skew the clock of");
                injected.add(id);
                skewedClocks.add(clock(id));
                cluster.node(id).skewClock(by);
            }
        }

        @Override
        public Optional<String> witness() {
            if (super.witness().isEmpty() && injected.equals(ids)) {
                proofs.clear();
                for (int id : ids) {
                    Duration reported = cluster.node(id).clockSkew();
                    if (isNear(reported)) {
                        proofs.add(name(id) + " reported a time "
                                + reported.abs().toMillis() + " ms " + (reported.isNegative() ? "behind" : "ahead"));
                    }
                }
            }
            return super.witness();
        }

        private boolean isNear(Duration reported) {
            Duration half = by.abs().dividedBy(2);
            return reported.minus(by).abs().compareTo(half.compareTo(TOLERANCE) < 0 ? half : TOLERANCE) <= 0;
        }

        @Override
        public void heal() {
            BestEffort.forEach(injected, id -> {
                cluster.node(id).skewClock(Duration.ZERO);
                skewedClocks.remove(clock(id));
            });
            if (!healCheck.awaitEnd(() -> !stillSkewed().isEmpty())) {
                throw new FaultException(String.join(", ", stillSkewed()) + " still reports the skewed time");
            }
            injected.clear();
        }

        /** Only a running node reports its time. Another fault may have skewed the clock again since the heal. */
        private List<String> stillSkewed() {
            return injected.stream()
                    .filter(id -> cluster.state(id) == NodeState.RUNNING && !skewedClocks.contains(clock(id)))
                    .filter(id -> isNear(cluster.node(id).clockSkew()))
                    .map(Node::nameOf)
                    .toList();
        }

        private static String clock(int id) {
            return "the clock of " + name(id);
        }
    }
}
