package io.sunder.harness.target;

import io.sunder.harness.target.NodePlace.Purpose;
import io.sunder.harness.target.Target.NotReady;
import io.sunder.harness.target.Target.Whole;
import io.sunder.harness.target.Topology.Port;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.IoReason;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** Any program or image that speaks Kafka's protocol, as a YAML file describes it: {@code docs/reference/target-file.md}. */
public final class TargetFile implements Target {
    /** The files that come with Sunder; each is a target by its name. */
    public static final List<String> SHIPPED = List.of("kfake", "tansu", "tansu-s3", "redpanda", "automq");

    /** What works without knowing a program, or is refused when the cluster is asked. */
    private static final List<String> USUAL_FAULTS = List.of(
            "links",
            "kill",
            "stop",
            "pause",
            "wipe",
            "disk-full",
            "rolling-restart",
            "elect",
            "reassign",
            "config",
            "throttle-replication");

    private static final List<String> NEED_KAFKAS_FILES = List.of("lose-unflushed", "corrupt");
    private static final Pattern NAME = Pattern.compile(
            "(?!(id|number|host|address|dir|data|here|brokers|cluster|properties|env|property)$)[a-z][a-z0-9_]*");
    private static final int MOST_PORTS = 12;
    public static final int MOST_SERVICES = 9;
    private static final int ANSWER_WITHIN_MS = 1000;

    private final String source;
    private final String text;
    private final Entries file;
    private final Optional<Entries> controller;
    private final Map<String, Entries> services = new LinkedHashMap<>();
    private final String name;
    private final OptionalInt firstId;
    private final Whole whole;
    private final int mostBrokers;
    private final boolean diskless;
    private final List<String> faults;

    /** @throws ScenarioException with line and column, for any mistake that can be told without starting something */
    TargetFile(String source, String text) {
        this.source = source;
        this.text = text;
        file = part(
                YamlValue.parse(source, "target", text),
                "name",
                "ids",
                "whole",
                "faults",
                "services",
                "controller",
                "most-brokers",
                "one-process",
                "diskless");
        name = file.required("name").text();
        controller = file.find("controller").map(value -> part(value));
        file.find("services")
                .ifPresent(all -> named(all, MOST_SERVICES)
                        .forEach((service, value) -> services.put(service, part(value, "port"))));
        firstId = file.find("ids").filter(ids -> ids.isMap() || !ids.text().equals("discovered")).stream()
                .mapToInt(ids -> ids.entries("from").required("from").integer(0, 1_000_000))
                .findFirst();
        whole = file.find("whole")
                .map(word -> word.oneOf(List.of(Whole.values()), "is no sign of recovery"))
                .orElse(Whole.SERVES);
        diskless = file.find("diskless").map(YamlValue::truth).orElse(false);
        mostBrokers = file.find("most-brokers").map(most -> most.integer(1, 99)).orElse(99);
        faults = file.find("faults")
                .map(all -> all.list().stream().map(TargetFile::fault).toList())
                .orElse(USUAL_FAULTS);
        samples();
    }

    /** Reads the name of a shipped file, or a path that ends in {@code .yaml}; empty if it is neither. */
    static Optional<Target> parse(String named) {
        try {
            if (SHIPPED.contains(named)) {
                try (InputStream in = Objects.requireNonNull(TargetFile.class.getResourceAsStream(named + ".yaml"))) {
                    return Optional.of(new TargetFile(named, new String(in.readAllBytes(), StandardCharsets.UTF_8)));
                }
            }
            return named.matches(".*\\.ya?ml")
                    ? Optional.of(new TargetFile(
                            Path.of(named).toAbsolutePath().normalize().toString(), Files.readString(Path.of(named))))
                    : Optional.empty();
        } catch (IOException e) {
            throw new ScenarioException(named, 0, 0, "the target file can't be read: " + IoReason.of(e));
        }
    }

    private static Entries part(YamlValue value, String... moreKeys) {
        return value.entries(
                Stream.concat(NodeRecipe.KEYS.stream(), Stream.of(moreKeys)).toArray(String[]::new));
    }

    /** Entries whose keys become placeholders. */
    private static Map<String, YamlValue> named(YamlValue mapping, int most) {
        Map<String, YamlValue> entries = mapping.map();
        entries.keySet().stream()
                .filter(NAME.asMatchPredicate().negate())
                .findFirst()
                .ifPresent(key -> {
                    throw mapping.key(key)
                            .error("a name of small letters, digits and '_' that no placeholder has was expected");
                });
        if (entries.isEmpty() || entries.size() > most) {
            throw mapping.error("1 to " + most + " entries were expected");
        }
        return entries;
    }

    private static String fault(YamlValue word) {
        List<String> known =
                Stream.concat(USUAL_FAULTS.stream(), NEED_KAFKAS_FILES.stream()).toList();
        if (!known.contains(word.text())) {
            throw word.error(
                    "'" + word.text() + "' is no fault of a target file; " + Suggestion.orAll(word.text(), known));
        }
        return word.text();
    }

    private Entries partOf(Node node) {
        return switch (node.role()) {
            case BROKER -> file;
            case CONTROLLER -> controller.orElseThrow();
            case SERVICE -> services.get(node.name());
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
        return new Topology(
                ports, file.find("one-process").map(YamlValue::truth).orElse(false));
    }

    private List<Port> ports(Node node) {
        Entries part = partOf(node);
        if (node.role() == Node.Role.SERVICE && !part.has("ports")) {
            return List.of(new Port(
                    "port",
                    Purpose.INTERNAL,
                    0,
                    part.find("port").stream()
                            .mapToInt(port -> port.integer(1, 65_535))
                            .findFirst()));
        }
        List<Port> ports = new ArrayList<>();
        named(part.required("ports"), MOST_PORTS).forEach((port, word) -> {
            Purpose purpose = purpose(node, word);
            boolean first = ports.stream().noneMatch(other -> other.purpose() == purpose);
            if (!first && (purpose == Purpose.CLIENT || purpose == Purpose.DIRECT)) {
                throw word.error("a broker has one such port");
            }
            ports.add(new Port(
                    port,
                    purpose,
                    first ? purpose.slot() : Purpose.values().length + ports.size(),
                    OptionalInt.empty()));
        });
        if (node.isBroker() && ports.stream().noneMatch(port -> port.purpose() == Purpose.CLIENT)) {
            throw part.required("ports").error("a port for clients was expected, as in {kafka: client}");
        }
        return ports;
    }

    private static Purpose purpose(Node node, YamlValue word) {
        Map<String, Purpose> known = new TreeMap<>(Map.of(
                "own",
                Purpose.OWN,
                "peer",
                node.role() == Node.Role.CONTROLLER ? Purpose.CONTROLLER : Purpose.INTERNAL));
        if (node.isBroker()) {
            known.putAll(Map.of("client", Purpose.CLIENT, "direct", Purpose.DIRECT));
        }
        return Optional.ofNullable(known.get(word.text()))
                .orElseThrow(() -> word.error("'" + word.text() + "' is no kind of port of a "
                        + node.role().word() + "; " + Suggestion.orAll(word.text(), known.keySet())));
    }

    /**
     * How one node is started.
     *
     * @param all every node of its cluster
     * @param properties those that the scenario gives this node
     * @param cluster tells this cluster's id apart from any other's
     */
    public NodeRecipe recipe(NodePlace place, List<NodePlace> all, Map<String, String> properties, String cluster) {
        Map<String, String> values = new HashMap<>(values(place));
        values.put("data", place.data());
        values.put("dir", place.data().substring(0, place.data().lastIndexOf('/')));
        values.put("here", Path.of(source).toAbsolutePath().getParent().toString());
        values.put("brokers", Integer.toString(place.brokers()));
        values.put("cluster", KafkaConfiguration.id(cluster));
        values.put("properties", KafkaConfiguration.text(properties));
        properties.forEach((key, value) -> values.put(Placeholders.PROPERTY + key, value));
        Function<Node.Role, List<Map<String, String>>> of = role -> all.stream()
                .filter(other -> other.node().role() == role)
                .map(this::values)
                .toList();
        of.apply(Node.Role.SERVICE)
                .forEach(
                        service -> service.forEach((key, value) -> values.put(service.get("host") + "." + key, value)));
        return NodeRecipe.read(
                partOf(place.node()),
                new Placeholders(
                        values,
                        Map.of("peers", of.apply(Node.Role.BROKER), "controllers", of.apply(Node.Role.CONTROLLER))),
                place);
    }

    /** What other nodes may be told of one, too. */
    private Map<String, String> values(NodePlace place) {
        Node node = place.node();
        Map<String, String> values = new HashMap<>(Map.of(
                "id",
                Integer.toString(id(node)),
                "number",
                Integer.toString(node.id()),
                "host",
                node.name(),
                "address",
                place.address()));
        Iterator<Port> ports = ports(node).iterator();
        for (NodePlace.NodeListener listener : place.listeners()) {
            values.put(ports.next().name(), Integer.toString(listener.port()));
            if (listener.purpose() == Purpose.CLIENT || listener.purpose() == Purpose.DIRECT) {
                values.put(YamlValue.word(listener.purpose()) + ".host", Utils.getHost(listener.advertised()));
                values.put(
                        YamlValue.word(listener.purpose()) + ".port",
                        String.valueOf(Utils.getPort(listener.advertised())));
            }
        }
        return values;
    }

    private int id(Node node) {
        return node.isBroker() ? node.id() - 1 + firstId.orElse(1) : node.id();
    }

    /** The recipe for a node of each kind, with addresses that are made up. */
    public Map<Node, NodeRecipe> samples() {
        List<NodePlace> places = new ArrayList<>();
        topology(1, 1)
                .ports()
                .forEach((node, ports) -> places.add(new NodePlace(
                        node,
                        "/node/data",
                        "127.0.0.1",
                        ports.stream()
                                .map(port -> new NodePlace.NodeListener(port.purpose(), 1, "127.0.0.1:1"))
                                .toList(),
                        List.of(),
                        1)));
        Map<Node, NodeRecipe> recipes = new LinkedHashMap<>();
        places.forEach(place -> recipes.put(place.node(), recipe(place, places, Map.of(), "")));
        return recipes;
    }

    /** Brokers that share nothing but a service need not know of each other. */
    @Override
    public Optional<NotReady> missing(Collection<Node> nodes, Function<Node, InetSocketAddress> listener) {
        List<Node> brokers = nodes.stream().filter(Node::isBroker).toList();
        int expected =
                topology(brokers.size(), 1).hasLinksTo(Node.Role.BROKER, Node.Role.CONTROLLER) ? brokers.size() : 1;
        for (Node broker : brokers) {
            try {
                Set<Integer> known = new BrokerProbe(listener.apply(broker), ANSWER_WITHIN_MS)
                        .advertised()
                        .keySet();
                if (known.size() < expected) {
                    return Optional.of(new NotReady(
                            broker, broker + " knows the brokers " + known + ", and " + expected + " were expected"));
                }
            } catch (IOException e) {
                return Optional.of(new NotReady(
                        broker,
                        broker + " doesn't answer Metadata at " + BrokerEndpoint.plain(listener.apply(broker)) + " ("
                                + e.getMessage() + "); does " + source
                                + " make it listen on ${address} and its port?"));
            }
        }
        return Optional.empty();
    }

    /**
     * The id that each broker has in its own cluster. Proves on the way that clients are sent nowhere but into their links.
     *
     * @param entrances where clients' links begin, from broker 1 on
     * @throws ClusterException if the cluster is not as the file says
     */
    public List<Integer> identify(List<InetSocketAddress> entrances) {
        List<String> links = entrances.stream().map(TargetFile::text).toList();
        List<Integer> ids = new ArrayList<>();
        for (InetSocketAddress entrance : entrances) {
            Node broker = Node.broker(ids.size() + 1);
            Map<String, Integer> told = new TreeMap<>();
            try {
                new BrokerProbe(entrance, 10 * ANSWER_WITHIN_MS)
                        .advertised()
                        .forEach((id, address) -> told.put(text(address), id));
            } catch (IOException e) {
                throw new ClusterException(
                        broker + " doesn't answer on its port for clients: " + e.getMessage() + "; check 'ports' in "
                                + source,
                        e);
            }
            Integer id = told.get(text(entrance));
            if (id == null || !links.containsAll(told.keySet())) {
                throw new ClusterException(broker + " sends clients to " + told.keySet() + ", but their links begin at "
                        + links + ", so faults would miss them; make " + source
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

    /** How many brokers make one cluster at most. */
    public int mostBrokers() {
        return mostBrokers;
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
        return Optional.of(Integer.toHexString(text.hashCode()));
    }

    @Override
    public boolean isDiskless() {
        return diskless;
    }

    @Override
    public Whole whole() {
        return whole;
    }

    @Override
    public boolean takesFault(String kind) {
        return kind.equals("run") || faults.contains(kind);
    }

    @Override
    public boolean takesProperty(String property) {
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
