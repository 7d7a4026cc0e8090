package io.sunder.harness.fault;

import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.target.Node.Role;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Every node hears a majority of the nodes, itself among them, and no two hear the same; what the others say to it suffers the
 * effect. Jepsen's majorities ring.
 *
 * @param order who is next to whom, by id; empty if it is drawn from the run's seed
 * @param links the links among which it chooses
 */
public record MajorityRingFault(List<Integer> order, LinkEffect effect, LinkGroup links) implements Fault {
    static final FaultKind KIND = FaultKind.of(
            "majority-ring",
            "lets each node receive from a different majority: effect, links",
            "{order: [3, 1, 2], links: fetch}",
            MajorityRingFault::read);

    private static final int FEWEST = 3;

    public MajorityRingFault {
        order = List.copyOf(order);
    }

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("effect", "order", "links");
        LinkGroup links = LinkGroup.of(entries);
        names.requireThree(value, links);
        LinkEffect effect = LinkEffects.parting(entries);
        LinkEffects.requireOneWay(effect, entries);
        List<Integer> order = entries.find("order").map(names::ids).orElse(List.of());
        ClusterNames.requireDistinct(value, order);
        if (!order.isEmpty() && order.size() < FEWEST) {
            throw entries.required("order").error("a ring has at least " + FEWEST + " nodes");
        }
        return new MajorityRingFault(order, effect, links);
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        if (!order.isEmpty()) {
            value.put("order", order);
        }
        value.put("effect", effect.kind());
        links.putInto(value);
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return this;
    }

    /** Every node has others that hear it. */
    @Override
    public Optional<Selector> takesAway() {
        return Optional.empty();
    }

    @Override
    public Optional<LinkEffect> linkEffect() {
        return Optional.of(effect);
    }

    @Override
    public Fault settled(FaultContext context, RandomGenerator random) {
        if (!order.isEmpty()) {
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
                FaultContext.shuffled(members, random).stream()
                        .map(Integer::valueOf)
                        .toList(),
                effect,
                links);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return LinkInjection.parting(context, this::isDeaf, links::holds, effect);
    }

    /**
     * Whether the one does not hear the other, both being in the ring: a node hears as many as make a majority with itself in
     * their middle, so that each hears others than the next.
     */
    boolean isDeaf(String hearer, String speaker) {
        int at = place(hearer);
        int other = place(speaker);
        if (at < 0 || other < 0) {
            return false;
        }
        int majority = order.size() / 2 + 1;
        int before = (majority - 1) / 2;
        int ahead = Math.floorMod(other - at + before, order.size());
        return ahead >= majority;
    }

    private int place(String name) {
        return name.equals("client") ? -1 : order.indexOf(Integer.valueOf(name));
    }
}
