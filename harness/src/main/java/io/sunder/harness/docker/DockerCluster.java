package io.sunder.harness.docker;

import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.MeshCheck;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.link.EngineSockets;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.ClusterProgress;
import io.sunder.harness.target.KafkaConfiguration;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodePlace.Purpose;
import io.sunder.harness.toxiproxy.EngineAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A cluster in containers. Its network and engines run from creation on, since links must listen before nodes start; the next
 * start removes what is left of one whose JVM was killed.
 */
public final class DockerCluster extends BrokerCluster {
    private final RunNetwork network;
    private final Map<String, EngineContainer> engines;
    private final List<NodeContainer> containers;

    private DockerCluster(
            ClusterSpec spec,
            Addresses addresses,
            RunNetwork network,
            Map<String, EngineContainer> engines,
            List<NodeContainer> containers) {
        super(spec, addresses, containers);
        this.network = network;
        this.engines = engines;
        this.containers = containers;
    }

    /**
     * Prepares everything short of starting a node: removes what earlier runs left, makes the network, starts the
     * engines and makes the nodes' containers.
     *
     * @param images what the containers are made of
     * @param runDirectory where {@code nodes/NAME} is made for each node
     * @param seed where the engines' chance comes from
     * @param progress hears what takes long
     * @throws ClusterException if the daemon refuses; nothing is left then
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
        Leftovers.remove(daemon).forEach(progress::step);
        String name = nameOf(directory);
        try {
            progress.step("starting link engines in containers");
            RunNetwork network = RunNetwork.create(daemon, name);
            Map<String, EngineContainer> engines = new LinkedHashMap<>();
            ContainerAddresses addresses = new ContainerAddresses(
                    network.subnet(),
                    spec.topology(),
                    port -> engines.get(Addresses.CLIENT).reach(port));
            startEngines(network, addresses, images, seed, engines);
            progress.step("making the nodes' containers");
            List<NodeContainer> containers = new ArrayList<>();
            for (Node node : spec.topology().hosts()) {
                NodeFiles files = NodeFiles.of(directory, node);
                Optional<ContainerDisk> disk = ContainerDisk.make(network, images, node, spec.faultSupport());
                ContainerSetup setup = new ContainerSetup(network, images, addresses, node, spec, files, disk);
                containers.add(new NodeContainer(daemon, node, files, spec, setup, disk));
            }
            return new DockerCluster(spec, addresses, network, engines, containers);
        } catch (RuntimeException e) {
            try {
                // Also what was made but, since its making failed half-way, is known by its label alone.
                Leftovers.removeRun(daemon, name);
            } catch (ClusterException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    /** Unique on the daemon: another process, or another run of this one, has another pid or folder. */
    private static String nameOf(Path runDirectory) {
        String id = KafkaConfiguration.id(
                runDirectory + "/" + ProcessHandle.current().pid() + "/" + System.nanoTime());
        return "sunder-"
                + id.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "").substring(0, 12);
    }

    /** One for each node's outgoing links, and one for the clients'; by the {@code from} of these links. */
    private static void startEngines(
            RunNetwork network,
            ContainerAddresses addresses,
            Images images,
            long seed,
            Map<String, EngineContainer> engines) {
        for (Node node : addresses.nodes()) {
            if (addresses.links().stream().noneMatch(link -> link.id().from().equals(Integer.toString(node.id())))) {
                continue;
            }
            engines.put(
                    Integer.toString(node.id()),
                    EngineContainer.start(
                            network, images, node.name(), addresses.engine(node), List.of(), seed + node.id()));
        }
        List<Integer> published = new ArrayList<>();
        for (Node broker : addresses.brokers()) {
            published.add(addresses.port(broker, Purpose.CLIENT));
            published.add(addresses.port(broker, Purpose.DIRECT));
        }
        EngineContainer clients =
                EngineContainer.start(network, images, Addresses.CLIENT, addresses.clientEngine(), published, seed);
        engines.put(Addresses.CLIENT, clients);
        engines.values().forEach(EngineContainer::awaitAnswer);
        for (Node broker : addresses.brokers()) {
            int port = addresses.port(broker, Purpose.DIRECT);
            clients.passThrough(
                    "direct-to-" + broker.id(),
                    new InetSocketAddress(addresses.clientEngine(), port),
                    addresses.observed(broker));
        }
    }

    /** What the names of the run's network and containers begin with, such as {@code sunder-4f3k2x}. */
    public String runName() {
        return network.name();
    }

    /** Where the engines serve their API, by the {@code from} of the links that each carries. */
    public Map<String, EngineAddress> engines() {
        return engines.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().api()));
    }

    /** Where the engines' sockets can be seen, likewise. */
    public Map<String, EngineSockets> engineSockets() {
        return engines.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().sockets()));
    }

    /** Nobody here can tell: the links listen in the run's network. A node whose links are missing never gets ready. */
    @Override
    protected void requireLinks() {}

    /** Nothing can be started in a paused container; a paused node opens no connections either. */
    @Override
    protected List<MeshCheck.NodeConnections> look() {
        return containers.stream()
                .filter(each -> each.state() == NodeState.RUNNING)
                .map(each -> new MeshCheck.NodeConnections(each.node(), "", each.connections()))
                .toList();
    }

    @Override
    protected void release(boolean allEnded) {
        Leftovers.removeRun(network.daemon(), network.name());
    }
}
