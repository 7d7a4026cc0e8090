package io.sunder.harness.fault;

import io.sunder.harness.yaml.YamlMapping;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A clean election of a chosen ISR member, which becomes the preferred replica. The other replicas keep their order.
 * The witness is the controller's response. The heal does not undo the election.
 */
public record ElectFault(String partition, Selector leader) implements Fault {
    static final FaultKind KIND = FaultKind.of(
            "elect",
            "elects a chosen broker of the ISR: partition, leader; or type: preferred, unclean",
            "{partition: orders-1, leader: isr-follower(orders-1)}",
            ElectFault::read);

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entries("partition", "leader", "type");
        String partition = names.observedPartition(entries.required("partition"));
        Optional<YamlValue> type = entries.find("type");
        Optional<YamlValue> leader = entries.find("leader");
        if (type.isEmpty() && leader.isEmpty()) {
            throw value.error("the key 'leader' or 'type' is missing");
        }
        if (type.isPresent() && leader.isPresent()) {
            throw type.get().error("cannot be combined with a chosen leader; one of 'type' and 'leader' was expected");
        }
        if (type.isPresent()) {
            Type chosen = type.get().oneOf(List.of(Type.values()), "is not a type of election");
            if (chosen == Type.UNCLEAN && names.isInternal(partition)) {
                throw type.get()
                        .error(
                                "an internal partition cannot have an unclean election: no contract defines what it may lose");
            }
            return new ByType(partition, chosen);
        }
        if (leader.get().isList()) {
            throw leader.get().error("one node was expected: a partition has one leader");
        }
        return new ElectFault(partition, names.nodes(leader.get()));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("partition", partition, "leader", leader.yaml());
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new ElectFault(partition, replacement.apply(leader));
    }

    @Override
    public Set<ApiKeys> apis() {
        return Set.of(ApiKeys.ELECT_LEADERS);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        if (partition.startsWith("__") && context.roles().replicas(partition).isEmpty()) {
            // An internal topic is created on first use.
            return Optional.empty();
        }
        Administrator administrator = context.administrator();
        FaultContext.Lock placement = ReassignFault.assignmentLock(context, partition);
        int broker = leader.ids().get(0);
        String name = NodeInjection.name(broker);
        return Optional.of(new ElectInjection(
                name, Effect.ELECTION.on(List.of(partition)), "elected " + name + " leader of " + partition, () -> {
                    placement.acquire();
                    try {
                        List<Integer> order = new ArrayList<>(administrator.replicas(partition));
                        if (!order.remove(Integer.valueOf(broker))) {
                            throw new FaultException(partition + " has no replica on " + name);
                        }
                        order.add(0, broker);
                        administrator.reassign(partition, order);
                        administrator.electPreferred(partition);
                    } finally {
                        placement.release();
                    }
                }));
    }

    /** The type of an election without a chosen leader. */
    public enum Type {
        /** Elects the preferred replica. */
        PREFERRED,
        /** Elects any live replica, even outside the ISR. Records that it lacks are lost. */
        UNCLEAN
    }

    /** An election that is triggered through the Admin API without choosing the leader. */
    public record ByType(String partition, Type type) implements Fault {
        @Override
        public FaultKind kind() {
            return KIND;
        }

        /** An unclean election has its own name in histories, because it weakens the partition's guarantees. */
        @Override
        public String name() {
            return type == Type.UNCLEAN ? "elect-unclean" : KIND.name();
        }

        @Override
        public Object yaml() {
            return YamlMapping.of("partition", partition, "type", type);
        }

        @Override
        public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
            Administrator administrator = context.administrator();
            String held = "held " + (type == Type.UNCLEAN ? "an unclean" : "a preferred") + " election of " + partition;
            return switch (type) {
                case PREFERRED ->
                    Optional.of(new ElectInjection(
                            partition,
                            Effect.ELECTION.on(List.of(partition)),
                            held,
                            () -> administrator.electPreferred(partition)));
                // An unclean election requires a partition without a leader.
                case UNCLEAN ->
                    context.roles().leader(partition).isPresent()
                            ? Optional.empty()
                            : Optional.of(new ElectInjection(
                                    partition,
                                    Effect.UNCLEAN_ELECTION.on(List.of(partition)),
                                    held,
                                    () -> administrator.electUnclean(partition)));
            };
        }
    }

    private static final class ElectInjection implements Injection {
        private final String target;
        private final FaultEffects effects;
        private final String proof;
        private final Runnable election;
        private boolean held;

        /** Takes as {@code proof} the description of a successful election. */
        ElectInjection(String target, FaultEffects effects, String proof, Runnable election) {
            this.target = target;
            this.effects = effects;
            this.proof = proof;
            this.election = election;
        }

        @Override
        public List<String> targets() {
            return List.of(target);
        }

        @Override
        public FaultEffects effects() {
            return effects;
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
            // An election is not undone.
        }
    }
}
