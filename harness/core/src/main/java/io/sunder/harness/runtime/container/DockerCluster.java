package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.Credentials;
import io.sunder.harness.cluster.MeshCheck;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.io.files.ClusterProgress;
import io.sunder.harness.link.RealToxiproxy;
import io.sunder.harness.proxy.EngineAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * A cluster in containers. Its network and engines start at creation, because links must listen before nodes start. If
 * the JVM is killed, the next run removes the leftovers.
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
        Leftovers.remove(daemon).forEach(progress::step);
        String name = nameOf(directory);
        try {
            progress.step("starting link engines in containers");
            RunNetwork network = RunNetwork.create(daemon, name);
            Map<String, EngineContainer> engines = new LinkedHashMap<>();
            ContainerAddresses addresses = new ContainerAddresses(
                    network.subnet(),
                    spec.topology(),
                    port -> Objects.requireNonNull(engines.get(Addresses.CLIENT))
                            .hostAddress(port));
            startEngines(network, addresses, images, seed, engines);
            Optional<RealToxiproxy> toxiproxy =
                    images.toxiproxy().map(image -> startToxiproxy(network, image, addresses.toxiproxy()));
            progress.step("creating the nodes' containers");
            if (RemoteStore.isUsed(spec.properties())) {
                String volume = ContainerSetup.remoteStoreVolume(network);
                daemon.call(
                        "create volume " + volume,
                        docker -> docker.createVolumeCmd().withName(volume).withLabels(network.labels()));
            }
            Credentials credentials = Credentials.generate(spec.security(), addresses);
            List<NodeContainer> containers = new ArrayList<>();
            for (Node node : spec.topology().hosts()) {
                NodeFiles files = NodeFiles.of(directory, node);
                Optional<ContainerDisk> disk = ContainerDisk.create(network, images, node, spec.faultSupport());
                ContainerSetup setup =
                        new ContainerSetup(network, images, addresses, node, spec, credentials, files, disk);
                containers.add(new NodeContainer(daemon, node, files, spec, setup, disk));
            }
            return new DockerCluster(spec, addresses, credentials, network, engines, toxiproxy, containers);
        } catch (RuntimeException e) {
            try {
                // Removing by label also finds resources whose creation failed halfway.
                Leftovers.removeRun(daemon, name);
            } catch (ClusterException cleanupFailure) {
                e.addSuppressed(cleanupFailure);
            }
            throw e;
        }
    }

    /** Returns a name that is unique on the daemon, derived from the run directory, the pid and the time. */
    private static String nameOf(Path runDirectory) {
        String id = KafkaConfiguration.id(
                runDirectory + "/" + ProcessHandle.current().pid() + "/" + System.nanoTime());
        return "sunder-"
                + id.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "").substring(0, 12);
    }

    /** Starts one engine for each node's outgoing links and one for the client links, keyed by link source. */
    private static void startEngines(
            RunNetwork network,
            ContainerAddresses addresses,
            Images images,
            long seed,
            Map<String, EngineContainer> engines) {
        for (Node node : addresses.nodes()) {
            String from = Integer.toString(node.id());
            if (addresses.links().stream().anyMatch(link -> link.id().from().equals(from))) {
                long engineSeed = new SplittableRandom(seed).nextLong() + node.id();
                InetAddress address = addresses.engine(node);
                engines.put(from, EngineContainer.start(network, images, node.name(), address, List.of(), engineSeed));
            }
        }
        List<Integer> published = new ArrayList<>();
        List<Node> observed = new ArrayList<>(addresses.brokers());
        observed.addAll(addresses.controllers());
        addresses.brokers().forEach(broker -> published.add(addresses.port(broker, Purpose.CLIENT)));
        observed.forEach(node -> published.add(addresses.port(node, Purpose.DIRECT)));
        EngineContainer clients =
                EngineContainer.start(network, images, Addresses.CLIENT, addresses.clientEngine(), published, seed);
        engines.put(Addresses.CLIENT, clients);
        engines.values().forEach(EngineContainer::awaitReady);
        for (Node node : observed) {
            int port = addresses.port(node, Purpose.DIRECT);
            clients.passThrough(
                    "direct-to-" + node.id(),
                    new InetSocketAddress(addresses.clientEngine(), port),
                    addresses.observerAddress(node));
        }
    }

    private static RealToxiproxy startToxiproxy(RunNetwork network, String image, InetAddress address) {
        EngineContainer container = EngineContainer.startToxiproxy(network, image, address);
        container.awaitReady();
        return new RealToxiproxy(container.api().socket(), address, "");
    }

    /** Returns the name prefix of the run's network and containers, such as {@code sunder-4f3k2x}. */
    public String runName() {
        return network.name();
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

    /** Skips paused containers, which cannot run commands and open no connections. */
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
            Leftovers.removeRun(network.daemon(), network.name());
        }
    }
}
