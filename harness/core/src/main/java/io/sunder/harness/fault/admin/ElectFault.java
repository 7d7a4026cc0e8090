package io.sunder.harness.fault.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Node;
import io.sunder.harness.fault.ClusterNames;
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
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A clean election of a chosen ISR member, which becomes the preferred replica. The other replicas keep their order.
 * The witness is the controller's response. The heal does not undo the election.
 */
public record ElectFault(String partition, Selector leader) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "elect",
                    "elects a chosen broker of the ISR: partition, leader; or type: preferred, unclean",
                    "{partition: orders-1, leader: isr-follower(orders-1)}",
                    MappingSyntax.of(
                                    key("partition", NameSyntax.OBSERVED_PARTITION, "The partition.")
                                            .required(),
                                    key("leader", NameSyntax.NODE, "The member of the ISR to elect."),
                                    key(
                                            "type",
                                            ScalarSyntax.constants(Type.class, "is not a type of election"),
                                            "An election in which the controller chooses the leader."))
                            .exactlyOne("leader", "type"),
                    ElectFault::read)
            .worded("an election is requested for {partition}")
            .withSynonyms("election", "failover");

    private static Fault read(Entries entries, ClusterNames names) {
        String partition = names.observedPartition(entries.required("partition"));
        if (entries.has("type")) {
            YamlValue type = entries.required("type");
            Type chosen = type.constant(Type.class);
            if (chosen == Type.UNCLEAN && names.isInternal(partition)) {
                throw type.error(
                        "an internal partition cannot have an unclean election: no contract defines what it may lose");
            }
            return new ByType(partition, chosen);
        }
        return new ElectFault(partition, names.nodes(entries.required("leader")));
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
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of(Effect.ELECTION).with(PossibleEffects.Leadership.ofPartition(partition)),
                new Requirement.Api(ApiKeys.ELECT_LEADERS));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        if (partition.startsWith("__") && context.roles().replicas(partition).isEmpty()) {
            // An internal topic is created on first use.
            return Optional.empty();
        }
        return Optional.of(new ElectInjection(context, leader.ids().get(0)));
    }

    private final class ElectInjection extends AdminInjection {
        private final int broker;

        ElectInjection(FaultContext context, int broker) {
            super(context, List.of(Node.nameOf(broker)), Effect.ELECTION.on(List.of(partition)));
            this.broker = broker;
        }

        @Override
        public void start() {
            String name = Node.nameOf(broker);
            lockAssignment(partition);
            try {
                List<Integer> order = new ArrayList<>(administrator.replicas(partition));
                if (!order.remove(Integer.valueOf(broker))) {
                    throw new FaultException(partition + " has no replica on " + name);
                }
                order.add(0, broker);
                administrator.reassign(partition, order);
                administrator.electPreferred(partition);
            } finally {
                unlockAll();
            }
            proof = Optional.of("the controller elected " + name + " leader of " + partition);
        }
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
        public Declaration declaration() {
            return Declaration.confined(
                    PossibleEffects.of(effect()).with(PossibleEffects.Leadership.ofPartition(partition)));
        }

        private Effect effect() {
            return type == Type.UNCLEAN ? Effect.UNCLEAN_ELECTION : Effect.ELECTION;
        }

        @Override
        public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
            boolean unclean = type == Type.UNCLEAN;
            if (unclean && context.roles().leader(partition).isPresent()) {
                // An unclean election requires a partition without a leader.
                return Optional.empty();
            }

            return Optional.of(new AdminInjection(context, List.of(partition), effect().on(List.of(partition))) {
                @Override
                public void start() {
                    if (unclean) {
                        administrator.electUnclean(partition);
                    } else {
                        administrator.electPreferred(partition);
                    }
                    String which = unclean ? "an unclean" : "a preferred";
                    proof = Optional.of("the controller held " + which + " election of " + partition);
                }
            });
        }
    }
}
