package io.sunder.harness.fault.link;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PartitionTraffic;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.link.LinkEffect;
import io.sunder.histories.history.ClientGroupNames;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Applies an effect to all links between a group of nodes and the other nodes.
 *
 * @param shape whether the fault is written as {@code isolate} or as {@code halves}
 * @param group the nodes on one side of the partition
 * @param clients whether the group's client links are also affected
 * @param flow the affected direction across the partition, regardless of which side opened the connection
 * @param links the links that may be affected
 * @param clientGroups the client groups on the side of the nodes; with any, all other clients are on the other side
 * @param other the nodes on the other side, if not all others are; the rest then reach both sides
 */
public record NetworkPartitionFault(
        Shape shape,
        Selector group,
        LinkEffect effect,
        boolean clients,
        Flow flow,
        LinkGroup links,
        List<String> clientGroups,
        Optional<Selector> other)
        implements Fault {
    private static final KeySyntax DIRECTION = key(
                    "direction",
                    ScalarSyntax.constants(Flow.class, "is not a direction of a group"),
                    "The blocked traffic: to the nodes, from them, or both, no matter who opened the connection.")
            .orElse(Flow.BOTH);
    private static final FaultKind ISOLATE = FaultKind.of(
                    "isolate",
                    "blocks all links between a node and the other nodes",
                    "{node: follower(orders-1), effect: cut, clients: true}",
                    MappingSyntax.withShorthand(
                            key("node", NameSyntax.SIDE, "The nodes and client groups to isolate.")
                                    .required()
                                    .withSynonyms("nodes"),
                            LinkEffects.PARTITION_EFFECT,
                            key("clients", ScalarSyntax.BOOLEAN, "Whether the clients are blocked too."),
                            DIRECTION,
                            LinkGroup.PARTITIONED),
                    NetworkPartitionFault::readIsolate)
            .inFamily(LinkInjection.FAMILY)
            .withSynonyms("partition", "network-partition", "disconnect");

    private static final FaultKind HALVES = FaultKind.of(
                    "halves",
                    "blocks all links between two groups of nodes",
                    "{side: [1, 101], other: [2, 3], effect: stall, direction: out, links: controller}",
                    MappingSyntax.withShorthand(
                            key("side", NameSyntax.SIDE, "The nodes and client groups on one side.")
                                    .required()
                                    .withSynonyms("nodes"),
                            key("other", NameSyntax.NODES, "The nodes on the other side. By default, all others are."),
                            LinkEffects.PARTITION_EFFECT,
                            DIRECTION,
                            LinkGroup.PARTITIONED),
                    NetworkPartitionFault::readHalves)
            .inFamily(LinkInjection.FAMILY)
            .withSynonyms("partition", "network-partition", "split", "split-brain");

    public static final List<FaultKind> KINDS = List.of(ISOLATE, HALVES);

    /** The form in which the fault is written. */
    public enum Shape {
        ISOLATE,
        HALVES
    }

    /** The affected direction, relative to the group. */
    public enum Flow {
        /** Inbound: the group can send but not receive. */
        IN,
        /** Outbound: the group can receive but not send. */
        OUT,
        /** Both directions. */
        BOTH
    }

    public NetworkPartitionFault {
        clientGroups = List.copyOf(clientGroups);
    }

    /** Creates a fault without client groups on its side. */
    public NetworkPartitionFault(
            Shape shape, Selector group, LinkEffect effect, boolean clients, Flow flow, LinkGroup links) {
        this(shape, group, effect, clients, flow, links, List.of(), Optional.empty());
    }

    /** Returns a fault that separates some nodes and client groups from all other nodes and clients. */
    public static NetworkPartitionFault split(Selector nodes, List<String> clientGroups, LinkEffect effect) {
        Selector side = new Selector.All(nodes.parts());
        return new NetworkPartitionFault(
                Shape.HALVES, side, effect, false, Flow.BOTH, LinkGroup.NODES, clientGroups, Optional.empty());
    }

    /** Returns a fault that isolates nodes from all other nodes in both directions. */
    public static NetworkPartitionFault isolate(Selector nodes, LinkEffect effect, boolean clients) {
        return new NetworkPartitionFault(Shape.ISOLATE, nodes, effect, clients, Flow.BOTH, LinkGroup.NODES);
    }

    private static Fault readIsolate(Entries entries, ClusterNames names) {
        boolean clients = entries.flag("clients");
        if (clients && entries.has("links")) {
            throw entries.required("links")
                    .error("cannot be combined with 'clients'; only one of them may select the links");
        }
        return read(Shape.ISOLATE, entries.required("node"), clients, entries, names);
    }

    private static Fault readHalves(Entries entries, ClusterNames names) {
        return read(Shape.HALVES, entries.required("side"), false, entries, names);
    }

    private static Fault read(Shape shape, YamlValue side, boolean clients, Entries entries, ClusterNames names) {
        Selector group = names.nodesOfSide(side);
        List<String> clientGroups = names.clientGroups(side);
        LinkGroup links = LinkGroup.of(entries);
        if (!clientGroups.isEmpty() && links != LinkGroup.NODES && links != LinkGroup.CLIENT) {
            throw entries.required("links").error("excludes the links of the client groups on this side");
        }
        LinkEffect effect = LinkEffects.partitionEffect(entries);
        Flow flow = entries.constant("direction", Flow.class);
        if (flow != Flow.BOTH) {
            LinkEffects.requireOneWay(effect, entries);
        }
        Optional<Selector> other = shape == Shape.HALVES ? entries.find("other").map(names::nodes) : Optional.empty();
        return new NetworkPartitionFault(shape, group, effect, clients, flow, links, clientGroups, other);
    }

    @Override
    public FaultKind kind() {
        return switch (shape) {
            case ISOLATE -> ISOLATE;
            case HALVES -> HALVES;
        };
    }

    @Override
    public Object yaml() {
        Optional<Object> nodes = Optional.of(
                clientGroups.isEmpty()
                        ? group.yaml()
                        : Stream.concat(
                                        group.parts().stream().map(Selector::yaml),
                                        clientGroups.stream().map(NameSyntax::clientGroup))
                                .toList());
        return YamlMapping.of(
                "node",
                nodes.filter(any -> shape == Shape.ISOLATE),
                "side",
                nodes.filter(any -> shape == Shape.HALVES),
                "other",
                other.map(Selector::yaml),
                "effect",
                effect.kind(),
                "clients",
                YamlMapping.unless(false, clients),
                "direction",
                YamlMapping.unless(Flow.BOTH, flow),
                "links",
                YamlMapping.unless(LinkGroup.NODES, links));
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        Selector nodes = hasNodes() ? replacement.apply(group) : group;
        return new NetworkPartitionFault(
                shape, nodes, effect, clients, flow, links, clientGroups, other.map(replacement));
    }

    private boolean hasNodes() {
        return !group.parts().isEmpty();
    }

    @Override
    public Optional<Fault> onClientLinks() {
        if (links == LinkGroup.CLIENT || !hasNodes()) {
            return Optional.of(this);
        } else if (other.isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                clientGroups.isEmpty()
                        ? new NetworkPartitionFault(Shape.ISOLATE, group, effect, true, flow, LinkGroup.NODES)
                        : new NetworkPartitionFault(
                                shape, group, effect, false, flow, LinkGroup.CLIENT, clientGroups, other));
    }

    /** The group of {@code halves} is not unreachable: it may be the majority, which continues to work. */
    @Override
    public Declaration declaration() {
        List<String> aim = links.endsAtBrokers() ? PartitionTraffic.aimedAtBy(selectors()) : List.of();
        return new Declaration(
                LinkInjection.requirements(this, links == LinkGroup.QUORUM),
                LinkInjection.possibleEffects(effect)
                        .withIf(shape == Shape.ISOLATE && hasNodes(), new PossibleEffects.Unreachable(group))
                        .withIf(!aim.isEmpty(), new PossibleEffects.Traffic(aim)),
                List.of());
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        Set<String> inside = new HashSet<>(context.machines(group));
        clientGroups.stream().map(ClientGroupNames::end).forEach(inside::add);
        Optional<Set<String>> opposite = other.map(context::machines);
        BiPredicate<String, String> across = (own, far) -> inside.contains(own)
                && !inside.contains(far)
                && opposite.map(ends -> ends.contains(far)).orElse(true);
        boolean onClients = clients || !clientGroups.isEmpty();
        return LinkInjection.networkPartition(
                context,
                (receiver, sender) -> switch (flow) {
                    case IN -> across.test(receiver, sender);
                    case OUT -> across.test(sender, receiver);
                    case BOTH -> across.test(receiver, sender) || across.test(sender, receiver);
                },
                link -> links.contains(link) || (onClients && LinkGroup.CLIENT.contains(link)),
                effect);
    }
}
