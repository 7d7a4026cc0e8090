package io.sunder.harness.broker;

import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.broker.Target.NotReady;
import io.sunder.harness.broker.Target.RecoveryCriterion;
import io.sunder.harness.broker.Topology.Port;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.ParseErrors;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.TextFile;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Any program or image that implements the Kafka protocol, described by a YAML file. See
 * {@code docs/more/other-brokers.md}.
 */
public final class TargetFile implements Target {
    /** The target files bundled with Sunder. Each name is a valid target. */
    public static final List<String> BUNDLED = List.of("kfake", "tansu", "tansu-s3", "redpanda", "automq");

    private static final int MAX_PORTS = 12;
    public static final int MAX_SERVICES = 9;
    private static final int REQUEST_TIMEOUT_MS = 1000;

    private final String source;
    private final String text;
    private final Entries file;
    private final Optional<Entries> controller;
    private final Map<String, Entries> services = new LinkedHashMap<>();
    private final String name;
    private final OptionalInt firstId;
    private final RecoveryCriterion recoveryCriterion;
    private final Replication replication;
    private final int maxBrokers;
    private final boolean diskless;
    private final List<String> faults;

    /** Parses and validates a target file. Throws {@link ScenarioException} with line and column if it is invalid. */
    TargetFile(String source, String text) {
        this.source = source;
        this.text = text;
        YamlValue root = YamlValue.parse(source, "target", text);
        ParseErrors errors = new ParseErrors();
        errors.check(root, TargetFileSyntax.FILE, Map.of());
        file = TargetFileSyntax.FILE.entries(root);
        // A section is read even if it has errors, because other sections refer to its placeholders.
        controller = file.unchecked("controller")
                .flatMap(one -> errors.read(() -> TargetFileSyntax.CONTROLLER.entries(one)));
        file.unchecked("services")
                .flatMap(all -> errors.read(() -> limited(all, MAX_SERVICES)))
                .orElse(Map.of())
                .forEach((service, value) -> errors.read(() -> TargetFileSyntax.SERVICE.entries(value))
                        .ifPresent(section -> services.put(service, section)));
        firstId = errors.read(this::readFirstId).orElse(OptionalInt.empty());
        errors.read(this::samples);
        errors.throwAny();
        name = file.text("name");
        recoveryCriterion = file.constant("recovered-when", RecoveryCriterion.class);
        replication = file.constant("replication", Replication.class);
        diskless = file.flag("diskless");
        maxBrokers = file.integer("max-brokers");
        faults = file.find("faults")
                .map(all -> all.list().stream().map(YamlValue::text).toList())
                .orElse(TargetFileSyntax.DEFAULT_FAULTS);
    }

    private OptionalInt readFirstId() {
        YamlValue ids = file.required("ids");
        return ids.isMap()
                ? OptionalInt.of(TargetFileSyntax.FIRST_ID.entries(ids).integer("from"))
                : OptionalInt.empty();
    }

    /** Loads a bundled file by name, or a path that ends in {@code .yaml}; empty for anything else. */
    static Optional<Target> parse(String named) {
        try {
            if (BUNDLED.contains(named)) {
                try (InputStream in = Objects.requireNonNull(TargetFile.class.getResourceAsStream(named + ".yaml"))) {
                    return Optional.of(new TargetFile(named, new String(in.readAllBytes(), StandardCharsets.UTF_8)));
                }
            }
            return named.matches(".*\\.ya?ml")
                    ? Optional.of(new TargetFile(
                            Path.of(named).toAbsolutePath().normalize().toString(),
                            TextFile.read(Path.of(named), TextFile.MAX_BYTES)))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (HistoryException e) {
            throw new ScenarioException(named, "cannot read the target file: " + e.reason());
        }
    }

    /** Returns the entries of a mapping that must have between one and {@code max}. */
    private static Map<String, YamlValue> limited(YamlValue mapping, int max) {
        Map<String, YamlValue> entries = mapping.map();
        if (entries.isEmpty() || entries.size() > max) {
            throw mapping.error("1 to " + max + " entries were expected");
        }
        return entries;
    }

    private Entries sectionOf(Node node) {
        return switch (node.role()) {
            case BROKER -> file;
            case CONTROLLER -> controller.orElseThrow();
            case SERVICE -> Objects.requireNonNull(services.get(node.name()));
        };
    }

    @Override
    public Topology topology(int brokers, int controllers) {
        List<Node> nodes = new ArrayList<>(Topology.members(brokers, controller.isPresent() ? controllers : 0));
        int id = Node.FIRST_SERVICE;
        for (String service : services.keySet()) {
            nodes.add(new Node(id++, Node.Role.SERVICE, service));
        }
        Map<Node, List<Port>> ports = new LinkedHashMap<>();
        nodes.forEach(node -> ports.put(node, ports(node)));
        return new Topology(ports, file.flag("one-process"));
    }

    private List<Port> ports(Node node) {
        Entries section = sectionOf(node);
        if (node.role() == Node.Role.SERVICE && !section.has("ports")) {
            OptionalInt fixed = section.has("port") ? OptionalInt.of(section.integer("port")) : OptionalInt.empty();
            return List.of(new Port("port", Purpose.INTERNAL, 0, fixed));
        }
        List<Port> ports = new ArrayList<>();
        limited(section.required("ports"), MAX_PORTS).forEach((port, scalar) -> {
            Purpose purpose = purpose(node, scalar);
            boolean first = ports.stream().noneMatch(other -> other.purpose() == purpose);
            if (!first && (purpose == Purpose.CLIENT || purpose == Purpose.DIRECT)) {
                throw scalar.error("a broker can have only one such port");
            }
            int slot = first ? purpose.slot() : Purpose.values().length + ports.size();
            ports.add(new Port(port, purpose, slot, OptionalInt.empty()));
        });
        if (node.isBroker() && ports.stream().noneMatch(port -> port.purpose() == Purpose.CLIENT)) {
            throw section.required("ports").error("a port for clients was expected, as in {kafka: client}");
        }
        return ports;
    }

    private static Purpose purpose(Node node, YamlValue scalar) {
        if (scalar.is("peer")) {
            return node.role() == Node.Role.CONTROLLER ? Purpose.CONTROLLER : Purpose.INTERNAL;
        }
        return scalar.constant(Purpose.class);
    }

    /**
     * Returns the launch recipe of one node.
     *
     * @param all every node of the cluster
     * @param properties the scenario's properties for this node
     * @param cluster a string unique to this cluster, from which its id is derived
     */
    public NodeRecipe recipe(NodeLayout layout, List<NodeLayout> all, Map<String, String> properties, String cluster) {
        Map<String, String> values = new HashMap<>(values(layout));
        values.put("data", layout.data());
        values.put("dir", layout.data().substring(0, layout.data().lastIndexOf('/')));
        values.put(
                "here",
                Objects.requireNonNull(Path.of(source).toAbsolutePath().getParent())
                        .toString());
        values.put("brokers", Integer.toString(layout.brokers()));
        values.put("cluster", KafkaConfiguration.id(cluster));
        values.put("properties", KafkaConfiguration.text(properties));
        properties.forEach((key, value) -> values.put(Placeholders.PROPERTY + key, value));
        for (Map<String, String> service : values(all, Node.Role.SERVICE)) {
            service.forEach((key, value) -> values.put(service.get("host") + "." + key, value));
        }
        Map<String, List<Map<String, String>>> lists =
                Map.of("peers", values(all, Node.Role.BROKER), "controllers", values(all, Node.Role.CONTROLLER));
        return NodeRecipe.read(sectionOf(layout.node()), new Placeholders(values, lists), layout);
    }

    private List<Map<String, String>> values(List<NodeLayout> all, Node.Role role) {
        return all.stream()
                .filter(layout -> layout.node().role() == role)
                .map(this::values)
                .toList();
    }

    /** Returns the placeholder values of a node that other nodes can also refer to. */
    private Map<String, String> values(NodeLayout layout) {
        Node node = layout.node();
        Map<String, String> values = new HashMap<>();
        values.put("id", Integer.toString(id(node)));
        values.put("number", Integer.toString(node.id()));
        values.put("host", node.name());
        values.put("address", layout.address());
        Iterator<Port> ports = ports(node).iterator();
        for (NodeLayout.NodeListener listener : layout.listeners()) {
            values.put(ports.next().name(), Integer.toString(listener.port()));
            if (listener.purpose() == Purpose.CLIENT || listener.purpose() == Purpose.DIRECT) {
                String prefix = YamlValue.keyword(listener.purpose());
                values.put(prefix + ".host", Utils.getHost(listener.advertised()));
                values.put(prefix + ".port", String.valueOf(Utils.getPort(listener.advertised())));
            }
        }
        return values;
    }

    private int id(Node node) {
        return node.isBroker() ? node.id() - 1 + firstId.orElse(1) : node.id();
    }

    /** Returns a recipe for one node of each kind, with dummy addresses. */
    public Map<Node, NodeRecipe> samples() {
        List<NodeLayout> layouts = new ArrayList<>();
        topology(1, 1).ports().forEach((node, ports) -> {
            List<NodeLayout.NodeListener> listeners = ports.stream()
                    .map(port -> new NodeLayout.NodeListener(port.purpose(), 1, "127.0.0.1:1"))
                    .toList();
            layouts.add(new NodeLayout(node, "/node/data", "127.0.0.1", listeners, List.of(), 1));
        });
        Map<Node, NodeRecipe> recipes = new LinkedHashMap<>();
        ParseErrors errors = new ParseErrors();
        for (NodeLayout layout : layouts) {
            errors.read(() -> recipe(layout, layouts, Map.of(), ""))
                    .ifPresent(recipe -> recipes.put(layout.node(), recipe));
        }
        errors.throwAny();
        return recipes;
    }

    /** Brokers that share only a service need not list each other. */
    @Override
    public Optional<NotReady> checkReady(Collection<Node> nodes, Function<Node, BrokerEndpoint> listener) {
        List<Node> brokers = nodes.stream().filter(Node::isBroker).toList();
        int expected =
                topology(brokers.size(), 1).hasLinksTo(Node.Role.BROKER, Node.Role.CONTROLLER) ? brokers.size() : 1;
        for (Node broker : brokers) {
            try {
                Set<Integer> known = new BrokerProbe(listener.apply(broker), REQUEST_TIMEOUT_MS)
                        .advertised()
                        .keySet();
                if (known.size() < expected) {
                    return Optional.of(new NotReady(
                            broker, broker + " lists the brokers " + known + ", and " + expected + " were expected"));
                }
            } catch (IOException e) {
                String reason = broker + " does not respond to Metadata at " + listener.apply(broker) + " ("
                        + e.getMessage() + "); does " + source + " make it listen on ${address} and its port?";
                return Optional.of(new NotReady(broker, reason));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns each broker's real id, and verifies that the brokers advertise only their client links.
     *
     * @param linkAddresses the addresses of the client links, from broker 1 on
     * @throws ClusterException if the cluster does not match the file
     */
    public List<Integer> identify(List<InetSocketAddress> linkAddresses) {
        List<String> links = linkAddresses.stream().map(TargetFile::text).toList();
        List<Integer> ids = new ArrayList<>();
        for (InetSocketAddress linkAddress : linkAddresses) {
            Node broker = Node.broker(ids.size() + 1);
            Map<String, Integer> advertised = new TreeMap<>();
            try {
                new BrokerProbe(linkAddress, 10 * REQUEST_TIMEOUT_MS)
                        .advertised()
                        .forEach((id, address) -> advertised.put(text(address), id));
            } catch (IOException e) {
                throw new ClusterException(
                        broker + " does not respond on its client port: " + e.getMessage() + "; check 'ports' in "
                                + source,
                        e);
            }
            Integer id = advertised.get(text(linkAddress));
            if (id == null || !links.containsAll(advertised.keySet())) {
                throw new ClusterException(
                        broker + " advertises " + advertised.keySet() + ", but the client links are at "
                                + links + ", so clients would bypass faults; make " + source
                                + " advertise ${client.host}:${client.port}");
            }
            if (firstId.isPresent() && id != id(broker)) {
                throw new ClusterException(broker + " has the id " + id + ", but " + source + " says " + id(broker)
                        + "; pass it ${id}, or write 'ids: discovered'");
            }
            ids.add(id);
        }
        return ids;
    }

    private static String text(InetSocketAddress address) {
        return BrokerEndpoint.plain(address).toString();
    }

    /** Returns the maximum number of brokers in a cluster. */
    public int maxBrokers() {
        return maxBrokers;
    }

    @Override
    public Optional<TargetFile> file() {
        return Optional.of(this);
    }

    @Override
    public String family() {
        return name;
    }

    @Override
    public Optional<String> build() {
        List<Path> programs = samples().values().stream()
                .flatMap(recipe ->
                        Stream.of(recipe.command(), recipe.environment().values()))
                .flatMap(words -> ProgramFiles.namedIn(List.copyOf(words)).stream())
                .toList();
        return Optional.of(Integer.toHexString(text.hashCode()) + "-" + ProgramFiles.checksum(programs));
    }

    @Override
    public Replication replication() {
        return replication;
    }

    @Override
    public boolean isDiskless() {
        return diskless;
    }

    @Override
    public RecoveryCriterion recoveryCriterion() {
        return recoveryCriterion;
    }

    @Override
    public boolean supportsFault(String kind) {
        return kind.equals("run") || faults.contains(kind);
    }

    @Override
    public boolean supportsProperty(String property) {
        return text.contains("${properties}") || text.contains("${" + Placeholders.PROPERTY + property + ":-");
    }

    @Override
    public LogPatterns logPatterns() {
        return LogPatterns.ANY;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TargetFile that && source.equals(that.source);
    }

    @Override
    public int hashCode() {
        return source.hashCode();
    }

    @Override
    public String toString() {
        return source;
    }
}
