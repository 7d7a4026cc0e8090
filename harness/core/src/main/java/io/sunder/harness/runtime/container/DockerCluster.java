package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.Credentials;
import io.sunder.harness.cluster.MeshCheck;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.link.RealToxiproxy;
import io.sunder.harness.proxy.EngineAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster in containers. Its network and engines start at creation, because links must listen before nodes start.
 */
public final class DockerCluster extends BrokerCluster {
    private final RunNetwork network;
    private final Map<String, EngineContainer> engines;
    private final Optional<RealToxiproxy> toxiproxy;
    private final List<NodeContainer> containers;

    private DockerCluster(
            ClusterSpec spec,
            Addresses addresses,
            Credentials credentials,
            RunNetwork network,
            Map<String, EngineContainer> engines,
            Optional<RealToxiproxy> toxiproxy,
            List<NodeContainer> containers) {
        super(spec, addresses, credentials, containers);
        this.network = network;
        this.engines = engines;
        this.toxiproxy = toxiproxy;
        this.containers = containers;
    }

    /**
     * Prepares a cluster without starting it: removes leftovers of earlier runs, creates the network, starts the
     * engines and creates the nodes' containers.
     *
     * @param runDirectory the parent of each node's {@code nodes/NAME} directory
     * @param seed the engines' random seed
     * @param progress receives messages about slow steps
     * @throws ClusterException if the daemon rejects a request; everything created so far is removed
     */
    public static DockerCluster create(
            DockerDaemon daemon,
            ClusterSpec spec,
            Images images,
            Path runDirectory,
            long seed,
            ClusterProgress progress) {
        spec.target().requireControllers(spec.controllers());
        Path directory = runDirectory.toAbsolutePath().normalize();
        progress.step("starting link engines in containers");
        RunNetwork network = RunNetwork.create(daemon);
        try {
            Map<String, EngineContainer> engines = new ConcurrentHashMap<>();
            Supplier<EngineContainer> clients = () -> Objects.requireNonNull(engines.get(Addresses.CLIENT));
            ContainerAddresses addresses = new ContainerAddresses(
                    network.subnet(),
                    spec.topology(),
                    port -> clients.get().container().hostAddress(port));
            startEngines(network, addresses, images, seed, engines);
            Optional<RealToxiproxy> toxiproxy = images.toxiproxy()
                    .map(image -> clients.get().startToxiproxy(network, image, addresses.toxiproxy()));
            progress.step("creating the nodes' containers");
            Credentials credentials = Credentials.generate(spec.security(), addresses);
            List<NodeContainer> containers = new ArrayList<>();
            for (Node node : spec.topology().hosts()) {
                NodeFiles files = NodeFiles.of(directory, node);
                ContainerSetup setup = new ContainerSetup(network, images, addresses, node, spec, credentials, files);
                containers.add(new NodeContainer(node, files, spec, setup));
            }
            engines.values().forEach(EngineContainer::awaitReady);
            addDirectRoutes(clients.get(), addresses);
            return new DockerCluster(spec, addresses, credentials, network, engines, toxiproxy, containers);
        } catch (RuntimeException e) {
            try (network) {
                throw e;
            }
        }
    }

    /** Starts one engine for the client links and one for each node's outgoing links, keyed by link source. */
    private static void startEngines(
            RunNetwork network,
            ContainerAddresses addresses,
            Images images,
            long seed,
            Map<String, EngineContainer> engines) {
        List<Integer> published = new ArrayList<>();
        addresses.brokers().forEach(broker -> published.add(addresses.port(broker, Purpose.CLIENT)));
        observed(addresses).forEach(node -> published.add(addresses.port(node, Purpose.DIRECT)));
        ShellContainer clients =
                network.container(images.engine(), "links-" + Addresses.CLIENT, addresses.clientEngine());
        engines.put(Addresses.CLIENT, new EngineContainer(clients, published, seed));
        for (Node node : addresses.nodes()) {
            String from = Integer.toString(node.id());
            if (addresses.links().stream().anyMatch(link -> link.id().from().equals(from))) {
                ShellContainer own = network.container(images.engine(), "links-" + node.name(), addresses.engine(node));
                engines.put(
                        from, new EngineContainer(own, List.of(), new SplittableRandom(seed).nextLong() + node.id()));
            }
        }
    }

    private static List<Node> observed(ContainerAddresses addresses) {
        return Stream.concat(addresses.brokers().stream(), addresses.controllers().stream())
                .toList();
    }

    private static void addDirectRoutes(EngineContainer clients, ContainerAddresses addresses) {
        for (Node node : observed(addresses)) {
            clients.passThrough(
                    "direct-to-" + node.id(),
                    new InetSocketAddress(addresses.clientEngine(), addresses.port(node, Purpose.DIRECT)),
                    addresses.observerAddress(node));
        }
    }

    public RunNetwork network() {
        return network;
    }

    /** Returns an image that has Java and a shell. */
    public String javaImage() {
        return Objects.requireNonNull(engines.get(Addresses.CLIENT)).container().image();
    }

    /** Returns each engine's API address, keyed by the {@code from} of its links. */
    public Map<String, EngineAddress> engines() {
        return engines.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().api()));
    }

    /** Returns the real Toxiproxy, if the run has one. */
    public Optional<RealToxiproxy> toxiproxy() {
        return toxiproxy;
    }

    /** Links inside the run's network cannot be probed from here. Nodes without links never become ready. */
    @Override
    protected void requireLinks() {}

    /** Skips paused nodes, which open no connections. */
    @Override
    protected List<MeshCheck.NodeConnections> connections() {
        return containers.stream()
                .filter(each -> each.state() == NodeState.RUNNING)
                .map(each -> new MeshCheck.NodeConnections(each.node(), "", each.connections()))
                .toList();
    }

    @Override
    protected void release(boolean allExited) {
        try {
            containers.get(0).saveRemoteStore();
        } finally {
            network.close();
        }
    }
}
