package io.sunder.harness.fault;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Sets the clocks of nodes fast or slow; the heal sets them right. Its witness: the time that each node tells.
 *
 * @param by how much a clock is fast; negative for slow
 */
public record ClockSkewFault(Selector nodes, Duration by) implements Fault {
    static final FaultKind KIND = FaultKind.of(
                    "clock-skew",
                    "moves the clocks of nodes forward or back (5s, -10m); needs libfaketime: nodes, by",
                    "{nodes: [any, controller], by: -1.5s}",
                    ClockSkewFault::read)
            .notAtRandom("it needs libfaketime, which not every machine has");

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entries("nodes", "by");
        YamlValue by = entries.required("by");
        boolean slow = by.text().startsWith("-");
        Duration length = DurationText.parse(slow ? by.text().substring(1) : by.text())
                .filter(one -> !one.isZero())
                .orElseThrow(() -> by.error("'" + by.text() + "' is no skew; 5s or -10m was expected"));
        return new ClockSkewFault(names.nodes(entries.required("nodes")), slow ? length.negated() : length);
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("nodes", nodes.yaml());
        value.put("by", (by.isNegative() ? "-" : "") + DurationText.format(by.abs()));
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new ClockSkewFault(replacement.apply(nodes), by);
    }

    /** Everybody hears them as before. */
    @Override
    public Optional<Selector> takesAway() {
        return Optional.empty();
    }

    @Override
    public FaultSupport needs() {
        return new FaultSupport(List.of(), OptionalLong.empty(), true);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new Skewing(context, nodes, by));
    }

    private static final class Skewing extends NodeInjection {
        /**
         * How near a clock must come to what it was set to: it is set within a second or so, and told a few times a second. A
         * small skew has to be told by half at least, so that a clock that nobody touched proves nothing.
         */
        private static final Duration NEAR = Duration.ofSeconds(1);

        private final Duration by;
        private Optional<String> seen = Optional.empty();

        Skewing(FaultContext context, Selector nodes, Duration by) {
            super(context, nodes);
            this.by = by;
        }

        @Override
        public FaultEffects does() {
            return FaultEffects.NONE;
        }

        @Override
        public void begin() {
            for (int id : ids) {
                if (cluster.state(id) != NodeState.RUNNING) {
                    throw new FaultException("the clock of " + name(id) + " isn't set: it isn't running");
                }
                struck.add(id);
                cluster.skewClock(id, by);
            }
        }

        @Override
        public Optional<String> witness() {
            if (seen.isEmpty() && struck.equals(ids)) {
                List<String> proofs = new ArrayList<>();
                for (int id : ids) {
                    Duration shown = cluster.clockSkew(id);
                    if (isNear(shown)) {
                        proofs.add(name(id) + " told a time " + shown.abs().toMillis() + " ms "
                                + (shown.isNegative() ? "behind" : "ahead"));
                    }
                }
                seen = fromAll(proofs);
            }
            return seen;
        }

        private boolean isNear(Duration shown) {
            Duration half = by.abs().dividedBy(2);
            return shown.minus(by).abs().compareTo(half.compareTo(NEAR) < 0 ? half : NEAR) <= 0;
        }

        @Override
        public void heal() {
            Injection.healEach(struck, id -> cluster.skewClock(id, Duration.ZERO));
            struck.clear();
        }
    }
}
