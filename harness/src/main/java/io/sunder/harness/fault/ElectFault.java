package io.sunder.harness.fault;

import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A clean election of a chosen leader, which becomes the preferred replica, the others following in their order. It must be in
 * the ISR: no record is given up. Its witness: the controller's answer. There is nothing to heal: whoever was elected is a leader
 * like any other.
 */
public record ElectFault(String key, Selector leader) implements Fault {
    static final FaultKind KIND = FaultKind.of(
            "elect",
            "elects a chosen broker of the ISR: partition, leader; or type: preferred, unclean",
            "{partition: orders-1, leader: isr-follower(orders-1)}",
            ElectFault::read);

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entries("partition", "leader", "type");
        String key = names.observedPartition(entries.required("partition"));
        Optional<YamlValue> type = entries.find("type");
        Optional<YamlValue> leader = entries.find("leader");
        if (type.isEmpty() && leader.isEmpty()) {
            throw value.error("the key 'leader' or 'type' is missing: who is elected");
        }
        if (type.isPresent() && leader.isPresent()) {
            throw type.get()
                    .error(
                            "belongs to an election whose leader is not chosen; one of 'type' and 'leader' was expected");
        }
        if (type.isPresent()) {
            Type chosen = type.get().oneOf(List.of(Type.values()), "is no type of election");
            if (chosen == Type.UNCLEAN && names.isInternal(key)) {
                throw type.get()
                        .error(
                                "an internal partition can't have an unclean election: no contract says what it may lose");
            }
            return new Ordered(key, chosen);
        }
        if (leader.get().isList()) {
            throw leader.get().error("one node was expected: a partition has one leader");
        }
        return new ElectFault(key, names.nodes(leader.get()));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("partition", key);
        value.put("leader", leader.yaml());
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new ElectFault(key, replacement.apply(leader));
    }

    @Override
    public Optional<Selector> takesAway() {
        return Optional.empty();
    }

    @Override
    public Set<ApiKeys> apis() {
        return Set.of(ApiKeys.ELECT_LEADERS);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        if (key.startsWith("__") && context.roles().replicas(key).isEmpty()) {
            // An internal topic appears when it is first needed.
            return Optional.empty();
        }
        Administrator administrator = context.administrator();
        FaultContext.Lock placement = ReassignFault.placement(context, key);
        int broker = leader.ids().get(0);
        String name = NodeInjection.name(broker);
        return Optional.of(new Electing(
                name, Effect.ELECTS.on(List.of(key)), "elected " + name + " leader of " + key, () -> {
                    placement.take();
                    try {
                        List<Integer> order = new ArrayList<>(administrator.replicas(key));
                        if (!order.remove(Integer.valueOf(broker))) {
                            throw new FaultException(key + " has no replica on " + name);
                        }
                        order.add(0, broker);
                        administrator.reassign(key, order);
                        administrator.electPreferred(key);
                    } finally {
                        placement.release();
                    }
                }));
    }

    /** What decides who is elected where nobody is chosen. */
    public enum Type {
        /** The preferred replica is. */
        PREFERRED,
        /** Whoever lives is, in the ISR or not: records that only others have are given up. */
        UNCLEAN
    }

    /** An election that an administrator orders without choosing the leader. */
    public record Ordered(String key, Type type) implements Fault {
        @Override
        public FaultKind kind() {
            return KIND;
        }

        /** In a history an unclean one has a word of its own, since from then on the partition promises less. */
        @Override
        public String word() {
            return type == Type.UNCLEAN ? "elect-unclean" : KIND.word();
        }

        @Override
        public Object yaml() {
            Map<String, Object> value = new LinkedHashMap<>();
            value.put("partition", key);
            value.put("type", YamlValue.word(type));
            return value;
        }

        @Override
        public Fault aimedAt(UnaryOperator<Selector> replacement) {
            return this;
        }

        @Override
        public Optional<Selector> takesAway() {
            return Optional.empty();
        }

        @Override
        public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
            Administrator administrator = context.administrator();
            String held = "held " + (type == Type.UNCLEAN ? "an unclean" : "a preferred") + " election of " + key;
            return switch (type) {
                case PREFERRED ->
                    Optional.of(new Electing(
                            key, Effect.ELECTS.on(List.of(key)), held, () -> administrator.electPreferred(key)));
                // As long as somebody leads there is nobody to elect.
                case UNCLEAN ->
                    context.roles().leader(key).isPresent()
                            ? Optional.empty()
                            : Optional.of(new Electing(
                                    key,
                                    Effect.ELECTS_UNCLEAN.on(List.of(key)),
                                    held,
                                    () -> administrator.electUnclean(key)));
            };
        }
    }

    private static final class Electing implements Injection {
        private final String target;
        private final FaultEffects does;
        private final String proof;
        private final Runnable election;
        private boolean held;

        /** @param proof what the controller has done if the election doesn't fail */
        Electing(String target, FaultEffects does, String proof, Runnable election) {
            this.target = target;
            this.does = does;
            this.proof = proof;
            this.election = election;
        }

        @Override
        public List<String> targets() {
            return List.of(target);
        }

        @Override
        public FaultEffects does() {
            return does;
        }

        @Override
        public void begin() {
            election.run();
            held = true;
        }

        @Override
        public Optional<String> witness() {
            return held ? Optional.of("the controller " + proof) : Optional.empty();
        }

        @Override
        public void heal() {
            // Nothing lasts.
        }
    }
}
