package io.sunder.harness.fault.link;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.Target.Replication;
import io.sunder.harness.cluster.BrokerCluster;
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
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.histories.history.ClientGroupNames;
import io.sunder.histories.history.InstanceNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Applies an effect to the links between given nodes, or to a group of links.
 *
 * @param direction the affected direction of each connection
 */
public record LinkFault(LinkEffect effect, Direction direction, Links links) implements Fault {

    /** The keys that select the links. */
    static final MappingSyntax LINKS = MappingSyntax.withShorthand(
                    key("link", NameSyntax.LINK, "The connections that one node opens to another, such as 2-to-1."),
                    key(
                                    "from",
                                    NameSyntax.SOURCES,
                                    "The side that opens the connections. A follower opens them to its leader.")
                            .needing("to"),
                    key("to", NameSyntax.NODES, "The side that accepts the connections.")
                            .needing("from"),
                    key("links", LinkGroup.SYNTAX, "A group of links."),
                    key(
                                    "node",
                                    NameSyntax.NODES_OR_INSTANCES,
                                    "Restricts 'links' to those that start or end at these nodes.")
                            .needing("links"))
            .exactlyOne("link", "from", "links");

    private static final Set<String> RECORD_APIS = Set.of(
            ApiKeys.PRODUCE.name, ApiKeys.FETCH.name, ApiKeys.LIST_OFFSETS.name, ApiKeys.OFFSET_FOR_LEADER_EPOCH.name);

    /** A selection of links. */
    public sealed interface Links {}

    /**
     * Every link from a node in {@code from} to a node in {@code to}. An empty {@code from} selects the links of the
     * client groups, or without any those of all clients.
     */
    public record Between(Optional<Selector> from, List<String> clientGroups, Selector to) implements Links {
        public Between {
            clientGroups = List.copyOf(clientGroups);
        }

        public Between(Optional<Selector> from, Selector to) {
            this(from, List.of(), to);
        }

        private Object fromYaml() {
            List<String> groups =
                    clientGroups.stream().map(NameSyntax::clientGroup).toList();
            return switch (groups.size()) {
                case 0 -> from.map(Selector::yaml).orElse(NameSyntax.CLIENTS);
                case 1 -> groups.getFirst();
                default -> groups;
            };
        }
    }

    /** All links of a group, or only those that start or end at {@code node}. */
    public record OfGroup(LinkGroup group, Optional<Selector> node) implements Links {}

    /** Returns a fault on links between nodes. */
    public static LinkFault between(LinkEffect effect, Direction direction, Selector from, Selector to) {
        return new LinkFault(effect, direction, new Between(Optional.of(from), to));
    }

    /** Returns a fault on client links. */
    public static LinkFault fromClients(LinkEffect effect, Direction direction, Selector to) {
        return new LinkFault(effect, direction, new Between(Optional.empty(), to));
    }

    /** Returns a fault on the links of a client group. */
    public static LinkFault fromClientGroup(LinkEffect effect, String group, Selector to) {
        return new LinkFault(effect, Direction.BOTH, new Between(Optional.empty(), List.of(group), to));
    }

    /**
     * Returns the fault if it is a link fault. Only those have a direction, and can be active while the nodes start.
     */
    public static Optional<LinkFault> of(Fault fault) {
        return fault instanceof LinkFault link ? Optional.of(link) : Optional.empty();
    }

    /** Reads the keys of {@link #LINKS}. */
    static Links links(Entries entries, ClusterNames names) {
        if (entries.has("links")) {
            return new OfGroup(LinkGroup.of(entries), entries.find("node").map(names::nodesOrInstances));
        }
        if (entries.has("link")) {
            ClusterNames.Link link = names.link(entries.required("link"));
            return new Between(link.from(), link.clientGroups(), link.to());
        }
        YamlValue from = entries.required("from");
        Selector to = names.nodes(entries.required("to"));
        List<String> groups = names.clientGroups(from);
        boolean ofClients = from.is(NameSyntax.CLIENTS) || !groups.isEmpty();
        return new Between(ofClients ? Optional.empty() : Optional.of(names.nodesOrInstances(from)), groups, to);
    }

    @Override
    public FaultKind kind() {
        return LinkEffects.kindOf(effect);
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        switch (links) {
            case Between between -> {
                value.put("from", between.fromYaml());
                value.put("to", between.to().yaml());
            }
            case OfGroup ofGroup -> {
                value.put("links", YamlValue.keyword(ofGroup.group()));
                ofGroup.node().ifPresent(node -> value.put("node", node.yaml()));
            }
        }
        value.putAll(LinkEffects.settings(effect, direction));
        return value;
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        Links mapped = switch (links) {
            case Between(var from, var groups, var to) -> {
                Selector newTo = replacement.apply(to);
                yield new Between(from.map(replacement), groups, newTo);
            }
            case OfGroup(var group, var node) -> new OfGroup(group, node.map(replacement));
        };
        return new LinkFault(effect, direction, mapped);
    }

    /** Returns a copy with another transactional id in its filter, if it has a filter. */
    public LinkFault mapTransactionalId(UnaryOperator<String> replacement) {
        if (!(effect instanceof FrameEffect frames)) {
            return this;
        }
        FrameEffect.FrameFilter old = frames.filter();
        var filter = new FrameEffect.FrameFilter(
                old.api(),
                old.nth(),
                old.count(),
                old.clientId(),
                old.partition(),
                replacement.apply(old.transactionalId()),
                old.percent());
        return new LinkFault(
                new FrameEffect(
                        frames.action(), filter, frames.latency(), frames.jitter(), frames.error(), frames.topicId()),
                direction,
                links);
    }

    /** Returns whether the fault can affect the requests with which records are written, read or replicated. */
    boolean affectsRecords() {
        return (!(links instanceof OfGroup ofGroup) || ofGroup.group().endsAtBrokers())
                && (!(effect instanceof FrameEffect frames)
                        || RECORD_APIS.contains(frames.filter().api()));
    }

    /** Returns the links that must not use TLS, if the fault acts on single messages that TLS would hide. */
    private Optional<Capability> readableLinks() {
        boolean toControllers = switch (links) {
            case Between between -> between.to().isController();
            case OfGroup ofGroup ->
                List.of(LinkGroup.CONTROLLER, LinkGroup.QUORUM).contains(ofGroup.group());
        };
        boolean ofClients = onClientLinks().equals(Optional.of(this));
        return effect instanceof FrameEffect && !toControllers && !isOnInstances()
                ? Optional.of(ofClients ? Capability.PLAINTEXT_CLIENT_LINKS : Capability.PLAINTEXT_NODE_LINKS)
                : Optional.empty();
    }

    /** Returns the partition to whose frames the fault is limited. */
    Optional<String> partitionFilter() {
        return effect instanceof FrameEffect frames
                ? Optional.of(frames.filter().partition()).filter(name -> !name.isEmpty())
                : Optional.empty();
    }

    @Override
    public Optional<Fault> onClientLinks() {
        if (isOnInstances()) {
            return Optional.of(this);
        }
        Links ofClients = switch (links) {
            case Between between -> new Between(Optional.empty(), between.clientGroups(), between.to());
            case OfGroup ofGroup -> new OfGroup(LinkGroup.CLIENT, ofGroup.node());
        };
        // Clients and nodes send different requests, so a frame effect has no equivalent.
        return effect instanceof FrameEffect && !ofClients.equals(links)
                ? Optional.empty()
                : Optional.of(new LinkFault(effect, direction, ofClients));
    }

    /**
     * Moves a fault on the links from followers to brokers onto the links in the other direction. Records then travel
     * in requests instead of responses. A frame effect is kept, because it selects Kafka's own requests.
     */
    @Override
    public Fault forPushingLeaders() {
        if (effect instanceof FrameEffect || !(links instanceof Between between)) {
            return this;
        }
        boolean toBrokers = !between.to().isController() && !between.to().isService();
        return between.from()
                .filter(from -> toBrokers && from.isFollower())
                .<Fault>map(from -> between(effect, direction.reversed(), between.to(), from))
                .orElse(this);
    }

    private boolean isOnInstances() {
        return switch (links) {
            case Between(var from, var _, var to) ->
                from.filter(Selector::isInstance).isPresent() && !to.isInstance();
            case OfGroup(var group, var node) ->
                group == LinkGroup.CLIENT && node.filter(Selector::isInstance).isPresent();
        };
    }

    @Override
    public Declaration declaration() {
        PossibleEffects effects =
                LinkInjection.possibleEffects(effect).withIf(isOnInstances(), PossibleEffects.Trait.ON_INSTANCES);
        boolean ofControllers = links instanceof OfGroup ofGroup && ofGroup.group() == LinkGroup.QUORUM;
        if (links instanceof Between between && between.from().isPresent()) {
            effects =
                    effects.with(new PossibleEffects.Unreachable(between.from().get()));
            ofControllers = between.from().get().isController();
        }
        // A filter for a partition needs no further evidence, because only frames of that partition are counted.
        List<String> aim =
                affectsRecords() && partitionFilter().isEmpty() ? PartitionTraffic.aimedAtBy(selectors()) : List.of();
        List<Requirement> requirements = new ArrayList<>(LinkInjection.requirements(this, ofControllers));
        readableLinks().ifPresent(plaintext -> requirements.add(0, new Requirement.Has(plaintext)));
        return new Declaration(
                requirements, effects.withIf(!aim.isEmpty(), new PossibleEffects.Traffic(aim)), List.of());
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return inject(context.cluster(), context.mesh());
    }

    /** Prepares the injection, even before the cluster has started. Returns empty if no link matches. */
    public Optional<Injection> inject(BrokerCluster cluster, LinkMesh mesh) {
        return switch (links) {
            case Between between -> LinkInjection.ofLinkFault(cluster, mesh, on(between), this);
            case OfGroup group -> {
                // A group is recorded as it was written, so it is reversed only here, and the same way in a replay.
                boolean pushed = group.group() == LinkGroup.FETCH
                        && cluster.target().replication() == Replication.PUSH
                        && !(effect instanceof FrameEffect);
                yield LinkInjection.ofLinkFault(
                        cluster, mesh, on(group), pushed ? new LinkFault(effect, direction.reversed(), links) : this);
            }
        };
    }

    /** Returns whether the fault refers to no role and no partition, which exist only in a running cluster. */
    public boolean needsNoCluster() {
        return selectors().stream().allMatch(Selector.ById.class::isInstance)
                && partitionFilter().isEmpty();
    }

    private static Predicate<LinkId> on(Between links) {
        Set<String> groups =
                links.clientGroups().stream().map(ClientGroupNames::end).collect(Collectors.toSet());
        Optional<Set<String>> sources = groups.isEmpty() ? links.from().map(LinkFault::names) : Optional.of(groups);
        Set<String> sinks = names(links.to());
        return link -> sources.map(named -> named.contains(link.from())).orElseGet(link::isFromClient)
                && sinks.contains(link.to());
    }

    private static Predicate<LinkId> on(OfGroup links) {
        Optional<Set<String>> ends = links.node().map(LinkFault::names);
        return link -> links.group().contains(link)
                && ends.map(at -> at.contains(link.from()) || at.contains(link.to()))
                        .orElse(true);
    }

    /** Returns the nodes or instances as they appear in link names. */
    static Set<String> names(Selector nodes) {
        return nodes.ids().stream().map(InstanceNames::nameOfId).collect(Collectors.toSet());
    }
}
