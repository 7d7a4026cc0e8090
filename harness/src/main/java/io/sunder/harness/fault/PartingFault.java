package io.sunder.harness.fault;

import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * An effect on all links between some nodes and all the others.
 *
 * @param shape whether it is told as one that is isolated, or as one of two sides
 * @param group the nodes on this side
 * @param clients also on the links of the group's clients
 * @param flow which bytes suffer that cross the border between the two, whoever opened the connection
 * @param links over which links
 */
public record PartingFault(Shape shape, Selector group, LinkEffect effect, boolean clients, Flow flow, LinkGroup links)
        implements Fault {
    private static final FaultKind ISOLATE = FaultKind.of(
            "isolate",
            "blocks all links between a node and the other nodes",
            "{node: follower(orders-1), effect: cut, clients: true}",
            PartingFault::isolated);

    private static final FaultKind HALVES = FaultKind.of(
            "halves",
            "blocks all links between two groups of nodes",
            "{side: [1, 101], effect: stall, direction: out, links: controller}",
            PartingFault::halved);

    static final List<FaultKind> KINDS = List.of(ISOLATE, HALVES);

    /** How it is told. */
    public enum Shape {
        ISOLATE,
        HALVES
    }

    /** Which way bytes go, seen from the group. */
    public enum Flow {
        /** Towards the group: it hears nobody, and everybody hears it. */
        IN,
        /** Out of the group: nobody hears it, and it hears everybody. */
        OUT,
        /** Either way. */
        BOTH
    }

    /** Nodes that are cut off both ways, on all links between nodes. */
    public static PartingFault isolate(Selector nodes, LinkEffect effect, boolean clients) {
        return new PartingFault(Shape.ISOLATE, nodes, effect, clients, Flow.BOTH, LinkGroup.NODES);
    }

    private static Fault isolated(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("node", "effect", "clients", "direction", "links");
        boolean clients = entries.find("clients").map(YamlValue::truth).orElse(false);
        if (clients && entries.has("links")) {
            throw entries.required("links").error("says which links, and so does 'clients'; one of them was expected");
        }
        return read(Shape.ISOLATE, names.nodes(entries.required("node")), clients, entries);
    }

    private static Fault halved(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("side", "effect", "direction", "links");
        return read(Shape.HALVES, names.nodes(entries.required("side")), false, entries);
    }

    private static Fault read(Shape shape, Selector group, boolean clients, Entries entries) {
        LinkEffect effect = LinkEffects.parting(entries);
        Flow flow = entries.find("direction")
                .map(way -> way.oneOf(List.of(Flow.values()), "is no direction of a group"))
                .orElse(Flow.BOTH);
        if (flow != Flow.BOTH) {
            LinkEffects.requireOneWay(effect, entries);
        }
        return new PartingFault(shape, group, effect, clients, flow, LinkGroup.of(entries));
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
        Map<String, Object> value = new LinkedHashMap<>();
        value.put(shape == Shape.ISOLATE ? "node" : "side", group.yaml());
        value.put("effect", effect.kind());
        if (clients) {
            value.put("clients", true);
        }
        if (flow != Flow.BOTH) {
            value.put("direction", YamlValue.word(flow));
        }
        links.putInto(value);
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new PartingFault(shape, replacement.apply(group), effect, clients, flow, links);
    }

    /** One of two halves may be the greater one, which goes on without the other. */
    @Override
    public Optional<Selector> takesAway() {
        return shape == Shape.ISOLATE ? Optional.of(group) : Optional.empty();
    }

    @Override
    public Optional<Fault> onClientLinks() {
        return Optional.of(
                links == LinkGroup.CLIENT
                        ? this
                        : new PartingFault(Shape.ISOLATE, group, effect, true, flow, LinkGroup.NODES));
    }

    @Override
    public Optional<LinkEffect> linkEffect() {
        return Optional.of(effect);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        Set<String> inside = LinkFault.names(group);
        return LinkInjection.parting(
                context,
                (hearer, speaker) -> switch (flow) {
                    case IN -> inside.contains(hearer) && !inside.contains(speaker);
                    case OUT -> !inside.contains(hearer) && inside.contains(speaker);
                    case BOTH -> inside.contains(hearer) != inside.contains(speaker);
                },
                link -> links.holds(link) || (clients && LinkGroup.CLIENT.holds(link)),
                effect);
    }
}
