package io.sunder.harness.fault;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.link.AppliedEffect;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.Node.Role;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One effect on some links, on each in a direction of its own. Its witness is the union of what the links' byte counters prove.
 */
final class LinkInjection implements Injection {
    private final LinkMesh mesh;
    private final Map<LinkId, Direction> links;
    private final LinkEffect effect;
    private final Set<String> controllers;
    private final Map<String, String> services;
    private final List<AppliedEffect> applied = new ArrayList<>();

    private LinkInjection(BrokerCluster cluster, LinkMesh mesh, Map<LinkId, Direction> links, LinkEffect effect) {
        this.mesh = mesh;
        this.links = links;
        this.effect = effect;
        this.services = cluster.nodes().stream()
                .filter(node -> node.role() == Role.SERVICE)
                .collect(Collectors.toMap(node -> Integer.toString(node.id()), Node::name));
        this.controllers = cluster.nodes().stream()
                .filter(node -> node.role() == Role.CONTROLLER)
                .map(node -> Integer.toString(node.id()))
                .collect(Collectors.toSet());
    }

    /** Who does not hear whom. */
    @FunctionalInterface
    interface Deafness {
        boolean test(String hearer, String speaker);
    }

    /** The fault's effect on all these links in its direction; empty if there are none. */
    static Optional<Injection> oneWay(BrokerCluster cluster, LinkMesh mesh, Predicate<LinkId> chosen, LinkFault fault) {
        Map<LinkId, Direction> links = new TreeMap<>();
        mesh.links().stream().filter(chosen).forEach(link -> links.put(link, fault.direction()));
        return of(cluster, mesh, links, fault.effect());
    }

    /**
     * An effect on those links of a group on which something is not heard. Requests go to the node that was connected to,
     * responses to the one that opened the connection; where neither hears the other, both are lost.
     */
    static Optional<Injection> parting(
            FaultContext context, Deafness deaf, Predicate<LinkId> group, LinkEffect effect) {
        Map<LinkId, Direction> links = new TreeMap<>();
        for (LinkId link : context.mesh().links()) {
            boolean requests = deaf.test(link.to(), link.from());
            boolean responses = deaf.test(link.from(), link.to());
            if (group.test(link) && (requests || responses)) {
                links.put(
                        link,
                        requests && responses ? Direction.BOTH : requests ? Direction.REQUEST : Direction.RESPONSE);
            }
        }
        return of(context.cluster(), context.mesh(), links, effect);
    }

    private static Optional<Injection> of(
            BrokerCluster cluster, LinkMesh mesh, Map<LinkId, Direction> links, LinkEffect effect) {
        return links.isEmpty() ? Optional.empty() : Optional.of(new LinkInjection(cluster, mesh, links, effect));
    }

    /** What is hit, with the way that suffers. */
    Map<LinkId, Direction> links() {
        return Collections.unmodifiableMap(links);
    }

    @Override
    public List<String> targets() {
        return links.keySet().stream().map(this::name).toList();
    }

    private String name(LinkId link) {
        return link.from() + ">" + services.getOrDefault(link.to(), link.to());
    }

    @Override
    public FaultEffects does() {
        return effect.parts() ? Effect.PARTS.on(targets()).and(Effect.DEAFENS.on(deafened())) : FaultEffects.NONE;
    }

    /** Who loses touch with a controller; controllers that don't hear one another still are controllers. */
    private List<Integer> deafened() {
        if (controllers.isEmpty()) { // then any broker may be the controller
            return links.keySet().stream()
                    .filter(LinkGroup.FETCH::holds)
                    .flatMap(link -> Stream.of(link.from(), link.to()))
                    .map(Integer::valueOf)
                    .distinct()
                    .sorted()
                    .toList();
        }
        return links.keySet().stream()
                .filter(link -> !services.containsKey(link.to()))
                .filter(link -> controllers.contains(link.from()) != controllers.contains(link.to()))
                .map(link -> controllers.contains(link.to()) ? link.from() : link.to())
                .map(Integer::valueOf)
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public void begin() {
        links.forEach((link, direction) ->
                mesh.ports(link).forEach(port -> applied.add(mesh.apply(port, effect, direction))));
    }

    @Override
    public Optional<String> witness() {
        String proofs = applied.stream()
                .flatMap(one -> one.witness().stream()
                        .map(proof -> links.size() == 1 ? proof : name(one.link()) + ": " + proof))
                .collect(Collectors.joining("; "));
        return proofs.isEmpty() ? Optional.empty() : Optional.of(proofs);
    }

    @Override
    public void heal() {
        Injection.healEach(applied, AppliedEffect::heal);
    }
}
