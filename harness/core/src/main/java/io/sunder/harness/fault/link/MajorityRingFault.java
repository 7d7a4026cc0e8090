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
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.link.LinkEffect;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Lets each node receive from a different majority, which includes itself, and applies the effect to traffic from the
 * other nodes. This is Jepsen's majorities ring.
 *
 * @param order the nodes in ring order; empty to draw the order from the run's seed
 * @param links the links that may be affected
 */
public record MajorityRingFault(Selector.All order, LinkEffect effect, LinkGroup links) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "majority-ring",
                    "lets each node receive from a different majority: effect, links",
                    "{order: [3, 1, 2], links: fetch}",
                    MappingSyntax.withShorthand(
                            LinkEffects.PARTITION_EFFECT,
                            key(
                                    "order",
                                    new ListSyntax(NameSyntax.NODE_ID, 0),
                                    "The nodes in ring order. By default, the seed chooses it."),
                            LinkGroup.PARTITIONED),
                    MajorityRingFault::read)
            .inFamily(LinkInjection.FAMILY);

    private static final int MIN_NODES = 3;

    public MajorityRingFault(List<Integer> order, LinkEffect effect, LinkGroup links) {
        this(Selector.All.of(order), effect, links);
    }

    private static Fault read(Entries entries, ClusterNames names) {
        LinkGroup links = LinkGroup.of(entries);
        names.requireThree(entries.owner(), links);
        LinkEffect effect = LinkEffects.partitionEffect(entries);
        LinkEffects.requireOneWay(effect, entries);
        Selector.All order = entries.find("order").map(names::idsOrNames).orElse(Selector.All.of(List.of()));
        ClusterNames.requireDistinct(entries.owner(), order.parts());
        if (!order.parts().isEmpty() && order.parts().size() < MIN_NODES) {
            throw entries.required("order").error("a ring has at least " + MIN_NODES + " nodes");
        }
        return new MajorityRingFault(order, effect, links);
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of(
                "order", YamlMapping.unless(List.of(), order.yaml()),
                "effect", effect.kind(),
                "links", YamlMapping.unless(LinkGroup.NODES, links));
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new MajorityRingFault(order.mapNames(replacement), effect, links);
    }

    @Override
    public Fault resolve(FaultContext context, RandomGenerator random) {
        if (!order.parts().isEmpty()) {
            return this;
        }
        List<String> members = new ArrayList<>();
        if (links != LinkGroup.QUORUM) {
            members.addAll(context.names(Role.BROKER));
        }
        if (links != LinkGroup.FETCH) {
            members.addAll(context.names(Role.CONTROLLER));
        }
        members.sort(Comparator.naturalOrder());
        return new MajorityRingFault(
                Shuffle.of(members, random).stream().map(Integer::valueOf).toList(), effect, links);
    }

    @Override
    public Declaration declaration() {
        boolean ofControllers = links == LinkGroup.QUORUM || order.hasController();
        return new Declaration(
                LinkInjection.requirements(this, ofControllers), LinkInjection.possibleEffects(effect), List.of());
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return LinkInjection.networkPartition(context, this::isBlocked, links::contains, effect);
    }

    /**
     * Returns whether traffic between two ring members is blocked. A node receives from the majority that is centered
     * on its own position, so the majorities of all nodes differ.
     */
    boolean isBlocked(String receiver, String sender) {
        int position = position(receiver);
        int other = position(sender);
        if (position < 0 || other < 0) {
            return false;
        }
        int majority = order.parts().size() / 2 + 1;
        int before = (majority - 1) / 2;
        int ahead = Math.floorMod(other - position + before, order.parts().size());
        return ahead >= majority;
    }

    private int position(String name) {
        return TraceMessage.isClient(name) ? -1 : order.ids().indexOf(Integer.valueOf(name));
    }
}
