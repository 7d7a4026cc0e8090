package io.sunder.harness.fault;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.TargetFile;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.ParseErrors;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.LinkNames;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.Suggestion;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.client.RunNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes and partitions of a scenario. Resolves the names in faults, and reports where one is unknown. */
public final class ClusterNames {
    private static final int MIN_NODES = 3;
    private static final Set<String> RESERVED_WORDS = Set.of(NameSyntax.CLIENTS, "all", "brokers", "controllers");
    private static final Pattern PROGRAM =
            Pattern.compile(InstanceSelector.KEYWORD + "\\((" + InstanceSelector.PROGRAM_NAME + ")\\)");

    /** Matches outside parentheses only, because the name of a topic may contain the separator. */
    private static final Pattern LINK_SEPARATOR = Pattern.compile("(?:>|" + LinkNames.TO + ")(?![^(]*\\))");

    /** Empty if the topics are invalid. Every name is then accepted, to avoid follow-up errors. */
    private final Set<String> partitions;

    private final Set<String> internal;
    private final int brokers;
    private final int controllers;
    private final int instances;
    private final Optional<Application> application;
    private final Map<String, NamedSelector> named;

    /** Empty if the workload is invalid. Every name is then accepted. */
    private final Optional<List<String>> clientGroups;

    /**
     * Creates the names of a scenario.
     *
     * @param coordinatorTopics the internal topics that the workload uses; faults may refer to partition 0 of each
     */
    public ClusterNames(
            Collection<String> partitions, Collection<String> coordinatorTopics, int brokers, int controllers) {
        this.internal = coordinatorTopics.stream().map(topic -> topic + "-0").collect(Collectors.toUnmodifiableSet());
        this.partitions = Set.copyOf(partitions);
        this.brokers = brokers;
        this.controllers = controllers;
        this.instances = 0;
        this.application = Optional.empty();
        this.named = Map.of();
        this.clientGroups = Optional.of(List.of());
    }

    private ClusterNames(
            ClusterNames cluster,
            int instances,
            Optional<Application> application,
            Map<String, NamedSelector> named,
            Optional<List<String>> clientGroups) {
        this.named = named;
        this.clientGroups = clientGroups;
        this.application = application;
        this.internal = cluster.internal;
        this.partitions = cluster.partitions;
        this.brokers = cluster.brokers;
        this.controllers = cluster.controllers;
        this.instances = instances;
    }

    /** Returns a copy that also has the instances and the services of an application. */
    public ClusterNames with(Application tested) {
        return new ClusterNames(this, tested.instances().size(), Optional.of(tested), named, clientGroups);
    }

    /** Returns a copy that accepts every instance and client group, so an invalid workload causes no more errors. */
    public ClusterNames withAnyInstances() {
        return new ClusterNames(this, Integer.MAX_VALUE, Optional.empty(), named, Optional.empty());
    }

    /** Returns a copy that has these client groups. */
    public ClusterNames withClientGroups(List<String> names) {
        return new ClusterNames(this, instances, application, named, Optional.of(List.copyOf(names)));
    }

    /** Returns a copy that also has these names of nodes. */
    public ClusterNames with(List<NamedSelector> names) {
        Map<String, NamedSelector> all = new LinkedHashMap<>(named);
        names.forEach(name -> all.put(name.name(), name));
        return new ClusterNames(this, instances, application, all, clientGroups);
    }

    /** Returns a copy that also has the names of a scenario's {@code nodes}. Each role may use the names before it. */
    public ClusterNames withNodes(YamlValue nodes, ParseErrors errors) {
        ClusterNames names = this;
        for (Map.Entry<String, YamlValue> entry : nodes.map().entrySet()) {
            ClusterNames earlier = names;
            // An invalid role is replaced by 'any', so that the uses of its name cause no follow-up errors.
            Selector role = errors.read(() -> earlier.role(nodes.key(entry.getKey()), entry.getValue()))
                    .orElse(new Selector.ByClusterRole(Selector.ClusterRole.ANY));
            names = names.with(List.of(new NamedSelector(entry.getKey(), role)));
        }
        return names;
    }

    private Selector role(YamlValue name, YamlValue value) {
        String text = name.text();
        if (!text.matches(NameSyntax.NAME) || text.contains(LinkNames.TO)) {
            throw name.error("'" + text + "' is not a valid name; a word such as slow or old-leader was expected,"
                    + " without '" + LinkNames.TO + "'");
        } else if (Selector.parse(text).isPresent() || RESERVED_WORDS.contains(text)) {
            throw name.error("'" + text + "' already has a meaning in faults; choose another name");
        }
        Selector role = nodes(value);
        if (role.parts().stream().anyMatch(NamedSelector.class::isInstance)) {
            throw value.error("different names have different nodes; a role or an id was expected");
        } else if (!EventSelector.rolesIn(List.of(role)).isEmpty()) {
            throw value.error("the node of an event cannot have a name; only the fault that it triggers can use it");
        }
        return role;
    }

    /** Returns the names of the scenario's {@code nodes}, in the written order. */
    public List<NamedSelector> named() {
        return List.copyOf(named.values());
    }

    /** Returns the partition of a scenario that has exactly one. */
    public Optional<String> onlyPartition() {
        return partitions.size() == 1 ? partitions.stream().findFirst() : Optional.empty();
    }

    /** Reads the id of a broker, or a name that the scenario's {@code nodes} defines for brokers. */
    public Selector brokerOrName(YamlValue value) {
        if (Node.idOf(value.text()).isPresent()) {
            return new Selector.ById(broker(value));
        } else if (brokers(value, "have replicas") instanceof NamedSelector name) {
            return name;
        }
        throw value.error("the id or the name of a broker was expected; name the role, as in 'nodes: {slow: "
                + value.text() + "}'");
    }

    /** Looks up a value among the names that the scenario's {@code nodes} defines. */
    public Optional<NamedSelector> name(YamlValue value) {
        return Optional.ofNullable(named.get(value.text().trim()));
    }

    /** Returns the functions that look up each kind of name in {@link NameSyntax}, for {@link ParseErrors#check}. */
    public Map<String, Consumer<YamlValue>> resolvers() {
        return Map.of(
                NameSyntax.NODE.name(),
                value -> node(value.text(), value),
                NameSyntax.NODE_OR_INSTANCE.name(),
                value -> nodeOrInstance(value.text(), value),
                NameSyntax.MESSAGE_END.name(),
                value -> {
                    if (name(value).isEmpty()) {
                        messageEnd(value);
                    }
                },
                NameSyntax.BROKER.name(),
                this::brokerOrName,
                NameSyntax.NODE_ID.name(),
                this::idOrName,
                NameSyntax.BROKER_ID.name(),
                this::broker,
                NameSyntax.LINK.name(),
                this::link,
                NameSyntax.ONE_CLIENT_GROUP.name(),
                value -> clientGroup(value.text(), value),
                NameSyntax.PARTITION.name(),
                this::partition,
                NameSyntax.OBSERVED_PARTITION.name(),
                this::observedPartition);
    }

    /** The ends of a link. An empty {@code from} stands for the client groups, or without any for all clients. */
    public record Link(Optional<Selector> from, List<String> clientGroups, Selector to) {}

    /** Reads a link such as {@code 2-to-1}. */
    public Link link(YamlValue link) {
        String[] ends = LINK_SEPARATOR.split(link.text(), -1);
        if (ends.length != 2) {
            throw link.error("'" + link.text() + "' is not a link; '2-to-1' or 'client-to-1' was expected");
        }
        boolean isService = parse(ends[1]).isEmpty() && ends[1].matches("(?!client$)[a-z][\\w-]*");
        Selector to = node(isService ? "service(" + ends[1] + ")" : ends[1], link);
        if (NameSyntax.isClientGroup(link)) {
            return new Link(Optional.empty(), List.of(clientGroup(ends[0], link)), to);
        }
        return new Link(
                ends[0].trim().equals(NameSyntax.CLIENTS)
                        ? Optional.empty()
                        : Optional.of(nodeOrInstance(ends[0], link)),
                List.of(),
                to);
    }

    /** Returns the names of the client groups among one or more values. */
    public List<String> clientGroups(YamlValue value) {
        return value.oneOrList().stream()
                .filter(NameSyntax::isClientGroup)
                .map(group -> clientGroup(group.text(), group))
                .distinct()
                .toList();
    }

    private String clientGroup(String text, YamlValue at) {
        Matcher group = Pattern.compile(NameSyntax.CLIENT_GROUP).matcher(text.trim());
        if (!group.matches()
                || !clientGroups.map(known -> known.contains(group.group(1))).orElse(true)) {
            throw at.error("'" + text.trim() + "' is not a client group; the workload's 'client-groups' are "
                    + clientGroups.orElse(List.of()));
        }
        return group.group(1);
    }

    /** Reads the nodes on one side of a network partition. There are none if it has only client groups. */
    public Selector nodesOfSide(YamlValue value) {
        return clientGroups(value).isEmpty()
                ? nodes(value)
                : new Selector.All(value.oneOrList().stream()
                        .filter(member -> !NameSyntax.isClientGroup(member))
                        .map(member -> node(member.text(), member))
                        .toList());
    }

    /** Returns the name in the cluster of a partition. It differs if the topic's name is unique to the run. */
    public String actual(String partition) {
        return partitions.contains(partition)
                ? partition
                : partitions.stream()
                        .filter(one -> RunNames.plain(one).equals(partition))
                        .findFirst()
                        .orElse(partition);
    }

    /** Reads the name of a partition of the scenario's topics. */
    public String partition(YamlValue value) {
        if (!hasPartition(value.text())) {
            throw unknownPartition(value.text(), value);
        }
        return actual(value.text());
    }

    /** Reads the name of a partition whose leader and ISR are observed, including internal partitions. */
    public String observedPartition(YamlValue value) {
        requireObserved(value.text(), value);
        return actual(value.text());
    }

    private void requireObserved(String partition, YamlValue at) {
        if (!hasPartition(partition) && !isInternal(partition)) {
            throw unknownPartition(partition, at);
        }
    }

    /** Returns whether the scenario certainly has a partition when it starts. */
    public boolean isKnown(String partition) {
        return partitions.contains(partition);
    }

    private boolean hasPartition(String partition) {
        return partitions.isEmpty() || partitions.contains(actual(partition));
    }

    private ScenarioException unknownPartition(String partition, YamlValue at) {
        String advice = partition.startsWith("__")
                ? "the workload's internal partitions are " + new TreeSet<>(internal)
                : "did you mean '"
                        + Suggestion.nearest(partition, partitions).orElseGet(() -> Collections.min(partitions)) + "'?";
        return at.error("no topic of this scenario has a partition '" + partition + "'"
                + (isInternal(partition) ? "" : "; " + advice));
    }

    public boolean isInternal(String partition) {
        return internal.contains(partition);
    }

    /** Reads the name of a topic of the scenario, or of an internal topic that its workload uses. */
    public String observedTopic(YamlValue value) {
        return isInternal(value.text() + "-0") ? value.text() : topic(value);
    }

    public String topic(YamlValue value) {
        if (!hasPartition(value.text() + "-0")) {
            throw value.error("there is no topic '" + value.text() + "' in this scenario");
        }
        return PartitionName.topicOf(actual(value.text() + "-0"));
    }

    /** Reads a broker, such as {@code 2} or {@code broker-2}, and returns its id. */
    public int broker(YamlValue value) {
        return broker(value, brokers);
    }

    /** Like {@link #broker(YamlValue)}, for a cluster with the given number of brokers. */
    public static int broker(YamlValue value, int brokers) {
        int id = Node.idOf(value.text()).orElse(0);
        if (id < 1 || id > brokers) {
            throw value.error("there is no broker '" + value.text() + "'; brokers are 1.." + brokers);
        }
        return id;
    }

    /** Reads one node or a list of nodes. */
    public Selector nodes(YamlValue value) {
        return oneOrList(value, this::node);
    }

    /** Reads one or more nodes, or one or more instances. */
    public Selector nodesOrInstances(YamlValue value) {
        return oneOrList(value, this::nodeOrInstance);
    }

    private static Selector oneOrList(YamlValue value, BiFunction<String, YamlValue, Selector> one) {
        if (!value.isList()) {
            return one.apply(value.text(), value);
        }
        List<Selector> parts =
                value.list().stream().map(part -> one.apply(part.text(), part)).toList();
        if (parts.isEmpty()) {
            throw value.error("at least one node was expected");
        }
        return new Selector.All(parts);
    }

    /** Like {@link #node}, but also accepts an instance. */
    Selector nodeOrInstance(String text, YamlValue at) {
        Matcher program = PROGRAM.matcher(text.trim());
        if (program.matches() && !program.group(1).equals("any") && instances > 0) {
            return new InstanceSelector(InstanceNames.id(firstInstanceOf(program.group(1), at)));
        }
        if (!(Selector.parse(text).orElse(null) instanceof InstanceSelector instance)) {
            return node(text, at);
        }
        if (instances == 0) {
            throw at.error("'" + instance + "' needs the workload 'application', which starts the instances");
        }
        if (instance.number() > instances) {
            throw at.error("there is no " + instance + "; the workload's 'instances' is " + instances);
        }
        return instance;
    }

    private int firstInstanceOf(String program, YamlValue at) {
        List<String> programs = application.stream()
                .flatMap(tested -> tested.instances().stream())
                .map(Application.Program::name)
                .toList();
        if (application.isPresent() && !programs.contains(program)) {
            throw at.error("there is no program '" + program + "'; the workload has " + new TreeSet<>(programs));
        }
        return Math.max(0, programs.indexOf(program)) + 1;
    }

    /** Reads the sender or receiver of a message, and returns the id of that node or instance. */
    public int messageEnd(YamlValue value) {
        return nodeOrInstance(value.text(), value) instanceof InstanceSelector instance ? instance.id() : id(value);
    }

    /** Parses a selector, and reports errors at the position of {@code at}. */
    Selector node(String text, YamlValue at) {
        Selector selector = parse(text)
                .orElseThrow(() -> at.error("'" + text.trim() + "' is not a node; " + advice(text.trim(), at)));
        if (selector.isInstance()) {
            throw at.error("'" + selector + "' is not a node; " + InstanceSelector.USES);
        }
        if (selector instanceof Selector.ById byId && !exists(byId.id())) {
            throw at.error("there is no node " + byId.id() + "; brokers are 1.." + brokers + ", controllers 101.."
                    + (100 + controllers));
        }
        if (selector.equals(new Selector.ByClusterRole(Selector.ClusterRole.STANDBY_CONTROLLER))) {
            requireControllers(2, at);
        }
        if (selector instanceof Selector.ByPartitionRole role) {
            requireObserved(role.partition(), at);
        }
        if (selector instanceof Selector.OtherThan other
                && node(other.excluded().toString(), at).isController()) {
            throw at.error("'" + selector + "' chooses among brokers, and '" + other.excluded() + "' is a controller");
        }
        return selector;
    }

    private Optional<Selector> parse(String text) {
        Matcher not = Pattern.compile("not\\((.*)\\)").matcher(text.trim());
        return not.matches()
                ? parse(not.group(1)).map(Selector.OtherThan::new)
                : Optional.<Selector>ofNullable(named.get(text.trim()))
                        .or(() -> Selector.parse(text))
                        .map(selector -> selector instanceof Selector.ByPartitionRole role
                                ? new Selector.ByPartitionRole(role.role(), actual(role.partition()))
                                : selector);
    }

    private String advice(String text, YamlValue at) {
        if (text.equals(NameSyntax.CLIENTS)) {
            return "clients only open connections, so for traffic to them write 'from: client' and"
                    + " 'direction: response'";
        }
        if (text.matches(NameSyntax.CLIENT_GROUP)) {
            return "a client group can be the 'from' of a link fault, and on the side of 'halves' or 'isolate'";
        }
        if (text.startsWith(InstanceSelector.KEYWORD)) {
            return "an instance of the application is written instance(1), instance(PROGRAM) or instance(any), and counted from 1";
        }
        if (text.matches("(broker|controller)-?\\d+")) {
            return "the names are broker-1 to broker-" + brokers + ", and controller-101 to controller-"
                    + (100 + controllers);
        }
        Matcher call = Pattern.compile("([^(]*)(?:\\((.*)\\))?").matcher(text);
        String role = call.matches() ? call.group(1) : text;
        String partition = call.matches() && call.group(2) != null && hasPartition(call.group(2))
                ? call.group(2)
                : partitions.stream().sorted().findFirst().orElse("orders-0");
        Map<String, String> forms = new HashMap<>();
        Stream.of(Selector.PartitionRole.values())
                .map(YamlValue::keyword)
                .forEach(keyword -> forms.put(keyword, keyword + "(" + partition + ")"));
        Stream.of(Selector.ClusterRole.values())
                .map(YamlValue::keyword)
                .forEach(keyword -> forms.put(keyword, keyword));
        named.keySet().forEach(name -> forms.put(name, name));
        if (at.path().endsWith(".from")) {
            forms.put(NameSyntax.CLIENTS, NameSyntax.CLIENTS);
        }
        return Suggestion.nearest(role, forms.keySet())
                .map(keyword -> "did you mean '" + forms.get(keyword) + "'?")
                .orElse((named.isEmpty() ? "" : "one of the names " + named.keySet() + ", ") + Selector.FORMS
                        + (forms.containsKey(NameSyntax.CLIENTS) ? ", or client," : "") + " was expected");
    }

    private boolean exists(int id) {
        return switch (Node.Role.of(id)) {
            case BROKER -> id >= 1 && id <= brokers;
            case CONTROLLER -> id < Node.FIRST_CONTROLLER + controllers;
            // Only the target defines its services. They are checked before the run.
            case SERVICE ->
                id < Node.FIRST_SERVICE + TargetFile.MAX_SERVICES
                        || (id >= Node.FIRST_APPLICATION_SERVICE
                                && id
                                        < Node.FIRST_APPLICATION_SERVICE
                                                + application
                                                        .map(tested -> tested.services()
                                                                .size())
                                                        .orElse(0));
        };
    }

    /**
     * Reads a selector that may select only brokers.
     *
     * @param capability completes the error message "only brokers ..."
     */
    public Selector brokers(YamlValue value, String capability) {
        Selector selector = nodes(value);
        List<Selector> parts = selector instanceof Selector.All all ? all.parts() : List.of(selector);
        for (Selector part : parts) {
            if (part.isController() || part.isService()) {
                throw value.error("'" + part + "' is a " + (part.isService() ? "service" : "controller")
                        + "; only brokers " + capability);
            }
        }
        return selector;
    }

    /** Reads a selector of the controllers to remove from the voter set. */
    public Selector voters(YamlValue value) {
        Selector selector = nodes(value);
        if (!selector.isController()) {
            throw value.error("only controllers are voters; their ids start at 101, also on combined nodes");
        }
        requireControllers(
                1 + (selector instanceof Selector.All all ? all.parts().size() : 1), value);
        return selector;
    }

    public void requireControllers(int count, YamlValue at) {
        if (controllers < count) {
            throw at.error("needs at least " + count + " controllers, and 'controllers' is " + controllers);
        }
    }

    /** Reads a list of ids and names. Roles are not allowed. */
    public Selector.All idsOrNames(YamlValue value) {
        return new Selector.All(value.list().stream().map(this::idOrName).toList());
    }

    private Selector idOrName(YamlValue value) {
        return name(value).map(Selector.class::cast).orElseGet(() -> new Selector.ById(id(value)));
    }

    /** Reads the id of a node. A role is not allowed. */
    public int id(YamlValue value) {
        if (!(node(value.text(), value) instanceof Selector.ById byId)) {
            throw value.error("the id of a node was expected");
        }
        return byId.id();
    }

    public static void requireDistinct(YamlValue value, List<Selector> nodes) {
        if (nodes.stream().distinct().count() != nodes.size()) {
            throw value.error("a node appears twice: " + nodes);
        }
    }

    /** Reads nodes in restart order: {@code brokers}, {@code controllers}, {@code all}, or a list. */
    public Selector restartOrder(YamlValue value) {
        return switch (value.isList() ? "" : value.text()) {
            case "brokers" -> Selector.All.ids(1, brokers);
            case "controllers" -> Selector.All.ids(Node.FIRST_CONTROLLER, controllers);
            case "all" -> allNodes();
            default -> nodes(value);
        };
    }

    /** Returns all nodes, controllers first: in an upgrade, they must understand the requests of upgraded brokers. */
    private Selector allNodes() {
        List<Selector> all = new ArrayList<>(
                Selector.All.ids(Node.FIRST_CONTROLLER, controllers).parts());
        all.addAll(Selector.All.ids(1, brokers).parts());
        return new Selector.All(all);
    }

    /** Requires three nodes, the minimum for a bridge between halves or for a majority that excludes a node. */
    public void requireThree(YamlValue value, LinkGroup links) {
        int members = switch (links) {
            case FETCH -> brokers;
            case QUORUM -> controllers;
            case NODES, CONTROLLER -> brokers + controllers;
            case CLIENT -> throw value.error("this fault partitions nodes, so it cannot be limited to client links");
        };
        if (members < MIN_NODES) {
            throw value.error("needs " + MIN_NODES + " nodes, and " + members + " have links of '"
                    + YamlValue.keyword(links) + "'");
        }
    }
}
