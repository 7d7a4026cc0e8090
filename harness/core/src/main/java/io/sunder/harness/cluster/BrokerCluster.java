package io.sunder.harness.cluster;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.metadata.QuorumClient;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A cluster whose connections between nodes, and from clients to brokers, can all go through the link mesh.
 *
 * <p>Lifecycle: create the cluster, add {@link #links()} to the mesh, {@link #start()}, {@link #checkMesh()}, inject
 * faults, {@link #close()}. A shutdown hook closes a cluster that is still open when the JVM exits.
 *
 * <p>Thread-safe. Methods that take a node id throw {@link IllegalArgumentException} for an unknown id.
 */
public abstract class BrokerCluster implements AutoCloseable {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    private final ClusterSpec spec;
    private final Addresses addresses;
    private final Credentials credentials;
    private final Map<Integer, ClusterNode> nodes = new LinkedHashMap<>();
    private volatile Optional<Thread> shutdownHook = Optional.empty();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean shutdownHookDisabled;
    private volatile boolean quorumFirst;
    private volatile boolean closed;
    private volatile Optional<List<Integer>> nativeIds = Optional.empty();

    /** Creates a cluster of nodes that are ready to start. */
    protected BrokerCluster(
            ClusterSpec spec, Addresses addresses, Credentials credentials, Collection<? extends ClusterNode> nodes) {
        this.credentials = credentials;
        this.spec = spec;
        this.addresses = addresses;
        nodes.forEach(node -> this.nodes.put(node.node().id(), node));
    }

    /** Throws {@link ClusterException} if a link is not listening, where that can be detected before startup. */
    protected abstract void requireLinks();

    /** Returns the established connections of the running nodes. */
    protected abstract List<MeshCheck.NodeConnections> connections();

    /** Releases the resources of the cluster itself. {@code allExited} is false if a node could not be killed. */
    protected abstract void release(boolean allExited);

    public Target target() {
        return spec.target();
    }

    /** Returns the versions of messages that a node may use, and Sunder's Kafka classes lack. */
    public NewerVersions newerVersions() {
        return new NewerVersions(spec.newerVersions());
    }

    /** Returns the log directories of each broker. */
    public LogDirs logDirs() {
        return LogDirs.of(spec.properties());
    }

    /** Returns the nodes that share a process with this node, including itself. The first represents the process. */
    public List<Integer> nodesInSameProcess(int id) {
        return addresses.nodes().stream()
                .filter(node -> node.id() == id)
                .findFirst()
                .map(node -> addresses.topology().inSameProcess(node).stream()
                        .map(Node::id)
                        .toList())
                .orElse(List.of(id));
    }

    /** Returns whether each controller runs in the process of a broker. */
    public boolean hasCombinedNodes() {
        return addresses.topology().combined();
    }

    /** Returns the nodes that have their own process, and so their own files. */
    public List<Node> hosts() {
        return addresses.topology().hosts();
    }

    /** Returns the {@code node.id} of a controller. */
    public int kafkaId(int controller) {
        return nodesInSameProcess(controller).get(0);
    }

    /** Returns the machine at a link's end: on a combined node, the broker's id. */
    public String machine(String end) {
        return hasCombinedNodes() && !TraceMessage.isClient(end)
                ? Integer.toString(kafkaId(Integer.parseInt(end)))
                : end;
    }

    /** Returns the broker ids that the cluster itself reports, from broker 1 on. Valid after {@link #checkMesh}. */
    public List<Integer> nativeIds() {
        return nativeIds.orElseGet(
                () -> nodes().stream().filter(Node::isBroker).map(Node::id).toList());
    }

    /** Returns the certificate and the passwords that Sunder has generated for this cluster. */
    public Credentials credentials() {
        return credentials;
    }

    /** Returns the client properties for TLS and SASL at the {@link #bootstrapServers}. */
    public final Map<String, String> security() {
        return security(Purpose.CLIENT);
    }

    protected Map<String, String> security(Purpose listener) {
        return credentials.clientProperties(listener);
    }

    /** Returns a broker's {@link #directAddress}, with the client properties that it needs. */
    public BrokerEndpoint directEndpoint(int brokerId) {
        return new BrokerEndpoint(directAddress(brokerId), security(Purpose.DIRECT));
    }

    /** Returns the brokers, controllers and services, in id order. */
    public List<Node> nodes() {
        return addresses.nodes();
    }

    /** Returns every directed link. Each must be listening before {@link #start()} is called. */
    public List<LinkEndpoint> links() {
        return addresses.links();
    }

    /**
     * Formats and starts all nodes in parallel, and waits until every broker is registered, unfenced and serving.
     *
     * @throws ClusterException if a node exits or the timeout expires. The message names the node and the unmet
     *     condition, and quotes the end of its log. All nodes are killed.
     */
    public final void start() {
        start(() -> {});
    }

    /** Like {@link #start()}. If the nodes do not get ready, {@code checkProxies} may throw a better explanation. */
    public void start(Runnable checkProxies) {
        if (closed) {
            throw new IllegalStateException("the cluster is closed");
        }
        if (!started.compareAndSet(false, true)) {
            throw new IllegalStateException("the cluster has already been started");
        }
        requireLinks();
        if (!shutdownHookDisabled) {
            Thread hook = new Thread(this::destroyAll, "sunder-cluster-end");
            shutdownHook = Optional.of(hook);
            Runtime.getRuntime().addShutdownHook(hook);
        }
        try {
            for (ClusterNode service : nodes.values()) {
                if (service.node().role() == Node.Role.SERVICE) {
                    service.start();
                    awaitStart(readiness(List.of(service)), "a service is not ready");
                }
            }
            if (quorumFirst) {
                startQuorum(checkProxies);
            }
            // A node that has started and crashed must be reported, not restarted.
            nodes.values().parallelStream()
                    .filter(node -> node.startCount() == 0)
                    .forEach(ClusterNode::start);
            awaitReady(readiness(nodes.values()), checkProxies);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Makes {@link #start()} start the brokers only after a quorum of several Kafka controllers has committed its voter
     * set. Controllers that start slowly often depose their first leader before that, and a broker that has fetched
     * from it never registers (kafka-voters-lost).
     */
    public void enableQuorumFirst() {
        quorumFirst = target() instanceof ApacheKafka && spec.controllers() > 1 && !hasCombinedNodes();
    }

    private void startQuorum(Runnable checkProxies) {
        List<ClusterNode> controllers =
                addresses.controllers().stream().map(each -> node(each.id())).toList();
        controllers.parallelStream().forEach(ClusterNode::start);
        Optional<Target.NotReady> uncommitted = Optional.of(
                new Target.NotReady(controllers.get(0).node(), "the controllers have not committed any metadata"));
        Supplier<Optional<Target.NotReady>> check =
                () -> controllerAddresses().values().stream().anyMatch(BrokerCluster::hasCommitted)
                        ? Optional.empty()
                        : uncommitted;
        awaitReady(new Readiness(controllers, check), checkProxies);
    }

    private static boolean hasCommitted(InetSocketAddress controller) {
        try (QuorumClient client = new QuorumClient(controller, PROBE_TIMEOUT)) {
            return client.describe()
                    .filter(quorum -> quorum.highWatermark() > 0)
                    .isPresent();
        } catch (IOException notListening) {
            return false;
        }
    }

    private void awaitStart(Readiness readiness, String failure) {
        if (runsInRealTime()) {
            readiness.awaitWhileAdvancing(failure, spec.readyTimeout());
        } else {
            readiness.await(failure, spec.readyTimeout());
        }
    }

    /** Returns whether a busy machine can delay the nodes' start. */
    protected boolean runsInRealTime() {
        return true;
    }

    private void awaitReady(Readiness readiness, Runnable checkProxies) {
        try {
            awaitStart(readiness, "the cluster is not ready");
        } catch (NeverReadyException e) {
            // If the link engine has died, report that instead of blaming a node.
            checkProxies.run();
            requireLinks();
            throw e;
        }
    }

    /**
     * Omits the shutdown hook, for callers that still heal and read from the nodes after a signal and then close
     * the cluster themselves. Nodes are still cleaned up if the JVM is killed.
     */
    public void disableShutdownHook() {
        shutdownHookDisabled = true;
    }

    /** Waits until a started broker serves clients, which it does once the controller has unfenced it. */
    public void awaitBrokerReady(int id, Duration timeout) {
        readiness(List.of(broker(id))).await(broker(id).node() + " is not ready", timeout);
    }

    private Readiness readiness(Collection<ClusterNode> awaited) {
        List<Node> members = awaited.stream().map(ClusterNode::node).toList();
        return new Readiness(awaited, () -> target().checkReady(members, broker -> directEndpoint(broker.id())));
    }

    /**
     * Returns the process or container that runs a node, so that the caller can kill, pause or otherwise control it.
     */
    public ClusterNode node(int id) {
        ClusterNode node = nodes.get(nodesInSameProcess(id).get(0));
        if (node == null) {
            throw new IllegalArgumentException("the cluster has no node " + id + "; it has " + nodes());
        }
        return node;
    }

    /** Returns the state of a node. Unlike {@link #node}, this also works for an existing cluster. */
    public NodeState state(int id) {
        return node(id).state();
    }

    /** Returns {@code host:port,...} of the {@code client>j} links to all brokers. */
    public String bootstrapServers() {
        return addresses.brokers().stream()
                .map(broker -> Addresses.format(addresses.addressFromHarness(broker, Purpose.CLIENT)))
                .collect(Collectors.joining(","));
    }

    /**
     * Returns a broker listener that bypasses the mesh, for observers that faults must not affect. On this listener a
     * broker advertises the direct listeners of its peers, so an ordinary client works.
     */
    public InetSocketAddress directAddress(int brokerId) {
        return addresses.addressFromHarness(
                new Node(brokerId, broker(brokerId).node().role()), Purpose.DIRECT);
    }

    /** Returns the {@code host:port} that responses from a {@link #directAddress} contain for a broker. */
    public String advertisedDirectly(int brokerId) {
        Node broker = Node.broker(brokerId);
        Purpose listener = addresses.topology().listens(broker, Purpose.DIRECT) ? Purpose.DIRECT : Purpose.CLIENT;
        return Addresses.format(addresses.addressFromHarness(broker, listener));
    }

    /** Returns the address of each controller's listener, by {@link #kafkaId}. These addresses bypass the mesh. */
    public Map<Integer, InetSocketAddress> controllerAddresses() {
        Map<Integer, InetSocketAddress> listeners = new LinkedHashMap<>();
        addresses
                .controllers()
                .forEach(node -> listeners.put(kafkaId(node.id()), addresses.addressFromHarness(node, Purpose.DIRECT)));
        return listeners;
    }

    /**
     * Verifies that all established connections of the nodes go through the mesh.
     *
     * @return the number of connections per link; links without connections are absent
     * @throws ClusterException if a connection bypasses the mesh, or connections cannot be listed on this machine
     */
    public SortedMap<LinkId, Integer> checkMesh() {
        nativeIds = spec.target()
                .file()
                .map(file -> file.identify(addresses.brokers().stream()
                        .map(broker -> addresses.addressFromHarness(broker, Purpose.CLIENT))
                        .toList()));
        return new MeshCheck(addresses).await(this::connections);
    }

    /** Kills every node, including paused ones, and releases the cluster's addresses. Idempotent. */
    @Override
    public void close() {
        destroyAll();
        try {
            shutdownHook.ifPresent(Runtime.getRuntime()::removeShutdownHook);
        } catch (IllegalStateException e) {
            // The JVM is shutting down. The hook still runs, but has nothing left to do.
        }
    }

    /** Kills all nodes, continuing after failures. */
    private synchronized void destroyAll() {
        if (closed) {
            return;
        }
        closed = true;
        // The nodes must be killed even if the caller was interrupted.
        boolean interrupted = Thread.interrupted();
        List<ClusterException> failures = new ArrayList<>();
        try {
            nodes.values().forEach(node -> attempt(node::destroy, failures));
        } finally {
            attempt(() -> release(failures.isEmpty()), failures);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    private static void attempt(Runnable step, List<ClusterException> failures) {
        try {
            step.run();
        } catch (ClusterException e) {
            failures.add(e);
        }
    }

    private ClusterNode broker(int id) {
        ClusterNode node = node(id);
        if (!node.node().isBroker()) {
            throw new IllegalArgumentException(
                    node.node() + " is not a broker; only brokers serve clients and observers");
        }
        return node;
    }

    /** Returns where the programs of an application run, unless that is this machine. */
    public Optional<RunningProgram.Host> programHost() {
        return Optional.empty();
    }
}
