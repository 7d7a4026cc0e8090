package io.sunder.harness.fault.link;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Node.Role;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Shuffle;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.link.LinkEffect;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Partitions the nodes into two halves, except for one node that reaches both. This is Jepsen's bridge.
 *
 * @param sides the halves; empty to draw them from the run's seed
 * @param links the links that may be affected
 */
public record BridgeFault(Selector node, Optional<Sides> sides, LinkEffect effect, LinkGroup links) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "bridge",
                    "splits the nodes into two halves; one node still reaches both",
                    "{node: 1, sides: [[2], [3, 101]], effect: cut}",
                    MappingSyntax.withShorthand(
                            key("node", NameSyntax.NODE, "The node that reaches both halves.")
                                    .orElse("any"),
                            key(
                                    "sides",
                                    new ListSyntax(new ListSyntax(NameSyntax.NODE_ID, 0), 2),
                                    "The two halves. By default, the seed chooses them."),
                            LinkEffects.PARTITION_EFFECT,
                            LinkGroup.PARTITIONED),
                    BridgeFault::read)
            .inFamily(LinkInjection.FAMILY);

    /** Two groups of nodes that cannot reach each other. A node in neither group reaches both. */
    public record Sides(Selector.All one, Selector.All other) {
        public Sides(List<Integer> one, List<Integer> other) {
            this(Selector.All.of(one), Selector.All.of(other));
        }

        boolean separates(String a, String b) {
            return (has(one, a) && has(other, b)) || (has(other, a) && has(one, b));
        }

        private static boolean has(Selector side, String name) {
            return side.ids().stream().anyMatch(id -> Integer.toString(id).equals(name));
        }

        /** Splits the brokers and the controllers randomly, each as evenly as possible. */
        static Sides drawn(List<String> brokers, List<String> controllers, RandomGenerator random) {
            List<String> first = Shuffle.of(brokers, random);
            List<String> second = Shuffle.of(controllers, random);
            int half = first.size() / 2;
            // With an odd number of brokers, the side with fewer brokers gets the larger share of the controllers.
            boolean firstGetsMore = first.size() % 2 == 1 || random.nextBoolean();
            int share = firstGetsMore ? second.size() - second.size() / 2 : second.size() / 2;
            return new Sides(
                    ids(first.subList(0, half), second.subList(0, share)),
                    ids(first.subList(half, first.size()), second.subList(share, second.size())));
        }

        private static List<Integer> ids(List<String> brokers, List<String> controllers) {
            return Stream.concat(brokers.stream(), controllers.stream())
                    .map(Integer::valueOf)
                    .sorted()
                    .toList();
        }
    }

    private static Fault read(Entries entries, ClusterNames names) {
        LinkGroup links = LinkGroup.of(entries);
        names.requireThree(entries.owner(), links);
        return new BridgeFault(
                names.nodes(entries.required("node")),
                entries.find("sides").map(sides -> sides(sides, names)),
                LinkEffects.partitionEffect(entries),
                links);
    }

    private static Sides sides(YamlValue value, ClusterNames names) {
        List<YamlValue> both = value.list();
        if (both.size() != 2) {
            throw value.error("two lists of node ids were expected, not " + both.size());
        }
        Sides sides = new Sides(names.idsOrNames(both.get(0)), names.idsOrNames(both.get(1)));
        ClusterNames.requireDistinct(
                value,
                Stream.concat(sides.one().parts().stream(), sides.other().parts().stream())
                        .toList());
        return sides;
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of(
                "node", node.yaml(),
                "sides",
                        sides.map(
                                both -> List.of(both.one().yaml(), both.other().yaml())),
                "effect", effect.kind(),
                "links", YamlMapping.unless(LinkGroup.NODES, links));
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new BridgeFault(
                replacement.apply(node),
                sides.map(both ->
                        new Sides(both.one().mapNames(replacement), both.other().mapNames(replacement))),
                effect,
                links);
    }

    @Override
    public Fault resolve(FaultContext context, RandomGenerator random) {
        if (sides.isPresent()) {
            return this;
        }
        Sides drawn = Sides.drawn(others(context, Role.BROKER), others(context, Role.CONTROLLER), random);
        return new BridgeFault(node, Optional.of(drawn), effect, links);
    }

    private List<String> others(FaultContext context, Role role) {
        Set<String> middle = context.machines(node);
        return context.names(role).stream()
                .filter(name -> !middle.contains(name))
                .toList();
    }

    @Override
    public Declaration declaration() {
        boolean ofControllers = links == LinkGroup.QUORUM
                || sides.filter(both ->
                                both.one().hasController() || both.other().hasController())
                        .isPresent();
        return new Declaration(
                LinkInjection.requirements(this, ofControllers), LinkInjection.possibleEffects(effect), List.of());
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return LinkInjection.networkPartition(context, sides.orElseThrow()::separates, links::contains, effect);
    }
}
