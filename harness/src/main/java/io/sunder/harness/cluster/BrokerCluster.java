package io.sunder.harness.cluster;

import io.sunder.harness.cluster.ClusterNode.DataChange;
import io.sunder.harness.cluster.ClusterNode.NodeLife;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodePlace.Purpose;
import io.sunder.harness.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * A running (or about to run) cluster whose every connection between nodes, and from clients to brokers, can go through
 * the link mesh. Life: create, put {@link #links()} into the mesh, {@link #start()}, {@link #checkMesh()}, faults,
 * {@link #close()}. A shutdown hook closes one that is still open when the JVM ends.
 *
 * <p>Safe for use by several threads; calls about the same node wait for each other. Every method that takes a node id
 * throws {@link IllegalArgumentException} for an id that the cluster doesn't have, and {@link ClusterException} when the
 * node doesn't do what was asked within its deadline.
 */
public abstract class BrokerCluster implements AutoCloseable {
    private final ClusterSpec spec;
    private final Addresses addresses;
    private final Map<Integer, ClusterNode> nodes = new LinkedHashMap<>();
    private volatile Optional<Thread> closeAtExit = Optional.empty();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean exitIsOwners;
    private volatile boolean closed;
    private volatile Optional<List<Integer>> ownIds = Optional.empty();

    /** A cluster of these nodes, which are ready to be started. */
    protected BrokerCluster(ClusterSpec spec, Addresses addresses, Collection<? extends ClusterNode> nodes) {
        this.spec = spec;
        this.addresses = addresses;
        nodes.forEach(node -> this.nodes.put(node.node().id(), node));
    }

    /** Throws {@link ClusterException} for a link that doesn't listen, if that can be told before the start. */
    protected abstract void requireLinks();

    /** What the nodes that run are connected to. */
    protected abstract List<MeshCheck.NodeConnections> look();

    /**
     * Gives back what belongs to the cluster and to no node.
     *
     * @param allEnded whether every node could be ended
     */
    protected abstract void release(boolean allEnded);

    public Target target() {
        return spec.target();
    }

    /** The nodes that run in one process with this one, itself among them; the first stands for that process. */
    public List<Integer> together(int id) {
        return addresses.topology().oneProcess() && Node.Role.of(id) == Node.Role.BROKER
                ? addresses.brokers().stream().map(Node::id).toList()
                : List.of(id);
    }

    /** The id that each broker has in the cluster's own answers, from broker 1 on; known after {@link #checkMesh}. */
    public List<Integer> ownIds() {
        return ownIds.orElseGet(
                () -> nodes().stream().filter(Node::isBroker).map(Node::id).toList());
    }

    /** The client properties that it takes to log in. */
    public Map<String, String> security() {
        return Map.of();
    }

    /** Brokers, then controllers, then services, in id order. */
    public List<Node> nodes() {
        return addresses.nodes();
    }

    /** Every directed link, known before {@link #start()}: the caller makes each one listen before it starts the cluster. */
    public List<LinkEndpoint> links() {
        return addresses.links();
    }

    /**
     * Formats, launches all nodes at once and waits until every broker is registered, unfenced and answers its clients.
     *
     * @throws ClusterException if a node ends or the deadline passes; it names the node, what was missing and the last
     *     lines of that node's log. Nothing runs afterwards.
     */
    public void start() {
        requireOpen();
        if (!started.compareAndSet(false, true)) {
            throw new IllegalStateException("the cluster was started before");
        }
        requireLinks();
        if (!exitIsOwners) {
            Thread hook = new Thread(this::end, "sunder-cluster-end");
            closeAtExit = Optional.of(hook);
            Runtime.getRuntime().addShutdownHook(hook);
        }
        try {
            for (ClusterNode service : nodes.values()) {
                if (service.node().role() == Node.Role.SERVICE) {
                    service.start();
                    readiness(List.of(service)).await("a service is not ready", spec.readyTimeout());
                }
            }
            nodes.values().parallelStream().forEach(ClusterNode::start);
            awaitReady();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void awaitReady() {
        try {
            readiness(nodes.values()).await("the cluster is not ready", spec.readyTimeout());
        } catch (NeverReadyException e) {
            // If the link engine has died meanwhile, no node is to blame.
            requireLinks();
            throw e;
        }
    }

    /**
     * Leaves it to the caller to close the cluster when the JVM ends. For those who still need the nodes then, to heal
     * them and to read from them; what a JVM that is killed leaves behind is ended in any case.
     */
    public void leaveExitToOwner() {
        exitIsOwners = true;
    }

    /** Starts one ended node again on the data it left; returns when the process runs. No effect on a live node. */
    public void start(int id) {
        requireOpen();
        node(id).start();
    }

    /** Waits until the started broker serves its clients, which it does once the controller has unfenced it. */
    public void awaitBrokerReady(int id, Duration limit) {
        readiness(List.of(broker(id))).await(broker(id).node() + " is not ready", limit);
    }

    private Readiness readiness(Collection<ClusterNode> awaited) {
        return new Readiness(spec.target(), awaited, broker -> addresses.fromHere(broker, Purpose.DIRECT));
    }

    /** Ends the process at once, without a chance to tidy up (SIGKILL). No effect on an ended node. */
    public void kill(int id) {
        node(id).kill();
    }

    /** Asks the process to end in good order, and kills it if it doesn't in time. No effect on an ended node. */
    public void stop(int id) {
        node(id).stop();
    }

    /** Freezes the process (SIGSTOP) and returns when it is frozen. No effect on a paused node. */
    public void pause(int id) {
        node(id).pause();
    }

    /** Lets a frozen process go on (SIGCONT). No effect on a running node. */
    public void resume(int id) {
        node(id).resume();
    }

    public NodeState state(int id) {
        return node(id).state();
    }

    /** The node's present life, or its last one if it has ended. */
    public NodeLife life(int id) {
        return node(id).life();
    }

    /** All brokers as a client finds them, through their {@code client>j} links: {@code host:port,...}. */
    public String bootstrapServers() {
        return addresses.brokers().stream()
                .map(broker -> Addresses.text(addresses.fromHere(broker, Purpose.CLIENT)))
                .collect(Collectors.joining(","));
    }

    /**
     * A listener of the broker itself, outside the mesh, for an observer that must see what faults hide from clients.
     * What a broker advertises there leads to the same kind of listener of the others, so an ordinary client works.
     */
    public InetSocketAddress directAddress(int brokerId) {
        return addresses.fromHere(new Node(brokerId, broker(brokerId).node().role()), Purpose.DIRECT);
    }

    /**
     * Makes a node that doesn't run another program, from its next life on.
     *
     * @param target the cluster's own, or one of {@link FaultSupport#furtherTargets}
     * @throws ClusterException if the node runs
     * @throws IllegalArgumentException for a program that the cluster was not prepared for
     */
    public void become(int id, Target target) {
        node(id).become(target);
    }

    /**
     * Sets a node's clock fast (positive), slow, or right (zero); in force within a second or two. The cluster was made with
     * {@link FaultSupport#movableClocks}.
     *
     * @throws ClusterException if the clock can't be set
     */
    public void skewClock(int id, Duration by) {
        node(id).skewClock(by);
    }

    /** How far the node's clock is ahead of this machine's, by the node's own word; zero for nodes whose clock is this machine's. */
    public Duration clockSkew(int id) {
        return node(id).clockSkew();
    }

    /**
     * Writes to the broker's disk until nothing more can be written. The cluster was made with {@link FaultSupport#diskBytes}.
     *
     * @throws ClusterException if the disk can't be filled wholly
     */
    public void fillDisk(int id) {
        node(id).disk().fill();
    }

    /** Takes away what {@link #fillDisk} wrote. No effect on a disk that wasn't filled. */
    public void relieveDisk(int id) {
        node(id).disk().relieve();
    }

    /**
     * Changes the log directory of a node that doesn't run; its next life finds what the change left.
     *
     * @throws ClusterException if the node runs
     * @throws IOException if the change throws it, or the data can't be read or written
     */
    public <T> T changeData(int id, DataChange<T> change) throws IOException {
        return node(id).changeData(change);
    }

    /**
     * Where the node's {@code server.properties}, {@code server.log} and {@code data} are; the data of a container only come
     * there at the end.
     */
    public Path nodeDirectory(int id) {
        return node(id).files().directory();
    }

    /**
     * Looks at all established connections of the nodes.
     *
     * @return how many each link has; links without one are absent
     * @throws ClusterException if one goes past the mesh (naming both ends), or if this machine can't tell
     */
    public SortedMap<LinkId, Integer> checkMesh() {
        ownIds = spec.target()
                .file()
                .map(file -> file.identify(addresses.brokers().stream()
                        .map(broker -> addresses.fromHere(broker, Purpose.CLIENT))
                        .toList()));
        return new MeshCheck(addresses).await(this::look);
    }

    /** Ends every node, paused ones too, and frees the cluster's addresses. No effect the second time. */
    @Override
    public void close() {
        end();
        try {
            closeAtExit.ifPresent(Runtime.getRuntime()::removeShutdownHook);
        } catch (IllegalStateException e) {
            // The JVM is ending: the hook runs, and finds nothing left to do.
        }
    }

    /** Goes on to the last node whatever happens. */
    private synchronized void end() {
        if (closed) {
            return;
        }
        closed = true;
        // An interrupted caller wants the nodes ended no less.
        boolean interrupted = Thread.interrupted();
        List<ClusterException> failures = new ArrayList<>();
        try {
            nodes.values().forEach(node -> attempt(node::endForGood, failures));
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

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the cluster is closed");
        }
    }

    private ClusterNode node(int id) {
        ClusterNode node = nodes.get(together(id).get(0));
        if (node == null) {
            throw new IllegalArgumentException("the cluster has no node " + id + "; it has " + nodes());
        }
        return node;
    }

    private ClusterNode broker(int id) {
        ClusterNode node = node(id);
        if (!node.node().isBroker()) {
            throw new IllegalArgumentException(node.node() + " is no broker; only brokers serve clients and observers");
        }
        return node;
    }
}
