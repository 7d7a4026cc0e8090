package io.sunder.harness.fault.link;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Node.Role;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.error.BestEffort;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.PartitionTraffic;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.link.AppliedEffect;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.link.Silence;
import io.sunder.harness.link.Throttle;
import io.sunder.histories.history.ClientGroupNames;
import io.sunder.histories.history.LinkNames;
import io.sunder.histories.history.TargetText;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.FaultEvent.Wording;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Applies one effect to several links, each in its own direction. The witness combines the links' byte counters. */
final class LinkInjection implements Injection {
    /** The name under which a target declares its support for all faults on links. */
    static final String FAMILY = "links";

    private static final PossibleEffects EFFECTS =
            PossibleEffects.of(Effect.PARTITION, Effect.CONTROLLER_PARTITION, Effect.EXIT, Effect.INJECTED_ERROR);

    private final BrokerCluster cluster;
    private final LinkMesh mesh;
    private final Map<LinkId, Direction> links;
    private final LinkEffect effect;
    private final Set<String> controllers;
    private final Map<String, String> services;
    private final List<AppliedEffect> applied = new ArrayList<>();

    /** The traffic that the fault must affect; empty if any traffic is a witness. */
    private Optional<PartitionTraffic> aim = Optional.empty();

    /** The links that carried that traffic at some time before the heal. */
    private final Set<LinkId> hit = new TreeSet<>();

    /** Whether the fault stands for lost packets, so that no handshake completes if either direction is blocked. */
    private boolean losesPackets;

    private boolean healed;

    private LinkInjection(BrokerCluster cluster, LinkMesh mesh, Map<LinkId, Direction> links, LinkEffect effect) {
        this.cluster = cluster;
        this.mesh = mesh;
        this.links = links;
        this.effect = effect;
        this.services = cluster.nodes().stream()
                .filter(node -> node.role() == Role.SERVICE)
                .collect(Collectors.toMap(
                        node -> Integer.toString(node.id()), Node::name, (one, other) -> one, HashMap::new));
        services.putAll(mesh.services());
        this.controllers = cluster.nodes().stream()
                .filter(node -> node.role() == Role.CONTROLLER)
                .map(node -> Integer.toString(node.id()))
                .collect(Collectors.toSet());
    }

    /** Decides whether traffic from a sender to a receiver is blocked. */
    @FunctionalInterface
    interface BlockedTraffic {
        boolean test(String receiver, String sender);
    }

    /** Returns the links that a fault requires. {@code ofControllers} is whether any of them start at a controller. */
    static List<Requirement> requirements(Fault fault, boolean ofControllers) {
        List<Requirement> all = new ArrayList<>(List.of(new Requirement.Has(Capability.LINKS)));
        if (!fault.onClientLinks().equals(Optional.of(fault))
                && fault.selectors().stream().noneMatch(Selector::isService)) {
            all.add(new Requirement.Has(Capability.NODE_LINKS));
        }
        if (ofControllers) {
            all.add(new Requirement.Has(Capability.CONTROLLER_LINKS));
        }
        return all;
    }

    /**
     * Returns what a link fault may do. It is an outage only if it blocks the links, since Kafka fails over only then.
     */
    static PossibleEffects possibleEffects(LinkEffect effect) {
        return EFFECTS.withIf(effect.blocks(), PossibleEffects.Trait.OUTAGE);
    }

    /** Applies the fault's effect and direction to the chosen links. Returns empty if there are none. */
    static Optional<Injection> ofLinkFault(
            BrokerCluster cluster, LinkMesh mesh, Predicate<LinkId> chosen, LinkFault fault) {
        Map<LinkId, Direction> links = new TreeMap<>();
        mesh.links().stream().filter(chosen).forEach(link -> links.put(link, fault.direction()));
        return links.isEmpty()
                ? Optional.empty()
                : Optional.of(new LinkInjection(cluster, mesh, links, fault.effect()));
    }

    /**
     * Applies an effect to the links of a group that carry blocked traffic. Requests travel to the link's destination
     * and responses to its source, so one or both directions may be affected.
     */
    static Optional<Injection> networkPartition(
            FaultContext context, BlockedTraffic blocked, Predicate<LinkId> group, LinkEffect effect) {
        Map<LinkId, Direction> links = new TreeMap<>();
        for (LinkId link : context.mesh().links()) {
            boolean requests = blocked.test(context.machine(link.to()), link.from());
            boolean responses = blocked.test(link.from(), context.machine(link.to()));
            if (group.test(link) && (requests || responses)) {
                links.put(
                        link,
                        requests && responses ? Direction.BOTH : requests ? Direction.REQUEST : Direction.RESPONSE);
            }
        }
        LinkInjection partition = new LinkInjection(context.cluster(), context.mesh(), links, effect);
        partition.losesPackets = true;
        return links.isEmpty() ? Optional.empty() : Optional.of(partition);
    }

    @Override
    public void aimAt(PartitionTraffic traffic) {
        aim = Optional.of(traffic);
        observeRoles();
    }

    private void observeRoles() {
        if (!healed) {
            aim.ifPresent(
                    traffic -> links.keySet().stream().filter(traffic::uses).forEach(hit::add));
        }
    }

    /** Returns the affected links and the affected direction of each. */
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
    public Wording wording(Fault fault) {
        LinkWording words = new LinkWording(links, this::describe);
        LinkFault onLinks = LinkFault.of(fault).orElse(null);
        if (onLinks == null) {
            return words.partition();
        }
        Map<String, Object> settings = new HashMap<>(LinkEffects.settings(effect, onLinks.direction()));
        settings.put("traffic", words.traffic(effect, onLinks.direction()));
        Wording wording = fault.kind().wording();
        String injected = switch (effect) {
            case Delay delay -> wording.injected() + roundTrip(delay, onLinks.direction()) + assumptions();
            case Throttle limit -> wording.injected() + " per " + YamlValue.keyword(limit.per());
            case Silence(var idle) when idle.isZero() -> "the open " + wording.injected();
            case Silence(var idle) -> wording.injected() + " once they have been idle for " + DurationText.format(idle);
            default -> wording.injected();
        };
        Optional<String> healed =
                effect instanceof Delay ? Optional.of("the delay on {traffic} ends") : wording.healed();
        return new Wording(injected, healed).filled(List.of(), settings);
    }

    private static String roundTrip(Delay delay, Direction direction) {
        return (direction == Direction.BOTH ? " each way, " + DurationText.format(delay.roundTrip(direction)) : "")
                + " per round trip";
    }

    private String assumptions() {
        List<String> all = links.keySet().stream()
                .flatMap(link -> mesh.socketBuffers(link).assumptions().stream())
                .distinct()
                .toList();
        return all.isEmpty() ? "" : ", assuming " + String.join(", and ", all);
    }

    /** Lists ends of links. The client groups are named only if some clients are not among the ends. */
    private String describe(Collection<String> ends) {
        boolean allClients = mesh.links().stream()
                .map(LinkId::from)
                .filter(TraceMessage::isSharedByClients)
                .allMatch(ends::contains);
        return TargetText.list(ends.stream()
                .map(end -> TraceMessage.isSharedByClients(end) ? nameOfClients(end, allClients) : nameOfEnd(end))
                .toList());
    }

    private static String nameOfClients(String end, boolean all) {
        return all
                ? "clients"
                : ClientGroupNames.ofEnd(end)
                        .map(group -> "client group " + group)
                        .orElse("the ungrouped clients");
    }

    private String nameOfEnd(String end) {
        if (services.containsKey(end) || !Character.isDigit(end.charAt(0))) {
            return services.getOrDefault(end, end);
        }
        return (controllers.contains(end) ? "controller-" : "broker-") + end;
    }

    @Override
    public FaultEffects effects() {
        // The links of instances excuse nothing that Sunder's clients observe.
        List<String> disrupted = links.keySet().stream()
                .filter(link -> !link.isFromInstance())
                .map(this::name)
                .toList();
        FaultEffects disruption = effect.disruptsLink()
                ? Effect.PARTITION.on(disrupted).and(Effect.CONTROLLER_PARTITION.on(isolatedFromController()))
                : FaultEffects.NONE;
        return disruption.and(Effect.EXIT.on(misledByController())).and(Effect.INJECTED_ERROR.on(misleading()));
    }

    /** Returns the links whose injected errors may reach a client. A broker relays none that a controller returns. */
    private List<String> misleading() {
        return links.keySet().stream()
                .filter(link -> injectsErrors() && !link.isFromInstance() && !controllers.contains(link.to()))
                .map(this::name)
                .toList();
    }

    private boolean injectsErrors() {
        return effect instanceof FrameEffect frames && frames.action() == FrameEffect.Action.ERROR;
    }

    /** Returns the nodes that receive injected errors from a controller. A node may treat such an error as fatal. */
    private List<Integer> misledByController() {
        return links.keySet().stream()
                .filter(link -> injectsErrors() && controllers.contains(link.to()))
                .map(link -> Integer.valueOf(link.from()))
                .toList();
    }

    /** Returns the brokers that lose contact with a controller. Links between controllers do not count. */
    private List<Integer> isolatedFromController() {
        Set<Integer> brokers = new TreeSet<>();
        for (LinkId link : links.keySet()) {
            boolean toController = controllers.contains(link.to());
            if (controllers.isEmpty() && LinkGroup.FETCH.contains(link)) {
                // Without dedicated controllers, any broker may be the controller.
                brokers.add(Integer.valueOf(link.from()));
                brokers.add(Integer.valueOf(link.to()));
            } else if (!services.containsKey(link.to()) && controllers.contains(link.from()) != toController) {
                brokers.add(Integer.valueOf(toController ? link.from() : link.to()));
            }
        }
        return List.copyOf(brokers);
    }

    @Override
    public void start() {
        int injection = mesh.nextInjection();
        links.forEach((link, direction) -> mesh.ports(link).forEach(port -> apply(port, direction, injection)));
        if (losesPackets) {
            applied.forEach(AppliedEffect::blockHandshakes);
        }
        if (links.values().stream().anyMatch(effect::disablesProxy) && witness().isEmpty()) {
            applied.forEach(AppliedEffect::observeConnectionAttempts);
        }
    }

    private void apply(LinkId port, Direction direction, int injection) {
        LinkId link = port.withoutPort();
        if (effect instanceof Delay delay) {
            applied.add(mesh.apply(port, mesh.socketBuffers(link).window(delay.roundTrip(direction)), Direction.BOTH));
        }
        LinkEffect ofLink = effect instanceof Throttle limit
                ? limit.on(new LinkId(cluster.machine(link.from()), cluster.machine(link.to())), injection)
                : effect;
        applied.add(mesh.apply(port, ofLink, direction));
    }

    @Override
    public Optional<String> witness() {
        observeRoles();
        String proofs = applied.stream()
                .filter(one -> aim.isEmpty() || hit.contains(one.link().withoutPort()))
                .flatMap(one -> one.witness().stream()
                        .map(proof -> links.size() == 1 ? proof : LinkNames.printed(name(one.link())) + ": " + proof))
                .collect(Collectors.joining("; "));
        return proofs.isEmpty() ? Optional.empty() : Optional.of(proofs);
    }

    /** Returns whether any link has a witness, whichever partitions it carries. */
    boolean hasAffectedTraffic() {
        return applied.stream().anyMatch(one -> one.witness().isPresent());
    }

    @Override
    public Optional<String> whyNoWitness() {
        return aim.filter(traffic -> hit.isEmpty() || (witness().isEmpty() && hasAffectedTraffic()))
                .map(PartitionTraffic::describeMiss);
    }

    @Override
    public boolean healsAtOnce() {
        return true;
    }

    @Override
    public void heal() {
        healed = true;
        BestEffort.forEach(applied, AppliedEffect::heal);
    }
}
