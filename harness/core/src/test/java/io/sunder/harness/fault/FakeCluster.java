package io.sunder.harness.fault;

import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.Credentials;
import io.sunder.harness.cluster.DataChange;
import io.sunder.harness.cluster.Incarnation;
import io.sunder.harness.cluster.LoopbackAddresses;
import io.sunder.harness.cluster.MeshCheck;
import io.sunder.harness.cluster.NodeDisk;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.link.LinkEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/** A cluster that only tracks node states. */
public class FakeCluster extends BrokerCluster {
    private static final ClusterSpec SPEC = ClusterSpec.of(Target.parse("kafka:4.3.1"))
            .withFaultSupport(
                    new ClusterSpec.FaultSupport(List.of(Target.parse("kafka:4.4.0")), OptionalLong.empty(), true));

    public FakeCluster() {
        super(SPEC, new LoopbackAddresses(2, 9092, Topology.ofKafka(List.of())), Credentials.NONE, List.of());
    }

    final Map<Integer, NodeState> states = new ConcurrentHashMap<>(
            Map.of(1, NodeState.RUNNING, 2, NodeState.RUNNING, 3, NodeState.RUNNING, 101, NodeState.RUNNING));

    private final Map<Integer, FakeNode> fakeNodes = new ConcurrentHashMap<>();

    public Target target = SPEC.target();

    /** The exit status after SIGTERM. */
    int stopStatus = 143;

    /** Runs when a node starts. */
    Runnable onStart = () -> {};

    /** Runs when a node receives SIGTERM. */
    Runnable onStop = () -> {};

    /** Runs after a node is killed or paused. */
    public Runnable afterSignal = () -> {};

    /** The properties of the nodes. They must be set before a node is first used. */
    public Map<String, String> properties = Map.of();

    /** Whether clocks ignore skew. */
    boolean clocksStick;

    /** The directory of every node's log. */
    Optional<Path> directory = Optional.empty();

    /** The data directory of every node. */
    public Optional<Path> data = Optional.empty();

    public List<Node> nodes = List.of(Node.broker(1), Node.broker(2), Node.broker(3), Node.controller(101));

    /** Sets the action that runs when a node starts. */
    public void onStart(Runnable action) {
        onStart = action;
    }

    /** Makes a node exit by itself. */
    public void exit(int id, int status) {
        ((FakeNode) node(id)).status = status;
        states.put(id, NodeState.STOPPED);
    }

    @Override
    public Target target() {
        return target;
    }

    @Override
    public LogDirs logDirs() {
        return LogDirs.of(properties);
    }

    @Override
    public List<Node> nodes() {
        return nodes;
    }

    @Override
    public List<LinkEndpoint> links() {
        return List.of();
    }

    @Override
    public void start(Runnable checkProxies) {
        states.replaceAll((id, state) -> NodeState.RUNNING);
    }

    @Override
    public void awaitBrokerReady(int id, Duration limit) {
        // Fake nodes are always ready.
    }

    @Override
    public ClusterNode node(int id) {
        return fakeNodes.computeIfAbsent(id, _ -> {
            FakeNode node = newNode(id);
            node.start();
            return node;
        });
    }

    @Override
    public NodeState state(int id) {
        return states.get(id);
    }

    @Override
    public String bootstrapServers() {
        throw new UnsupportedOperationException("fake nodes have no listeners");
    }

    @Override
    public InetSocketAddress directAddress(int brokerId) {
        throw new UnsupportedOperationException("fake nodes have no listeners");
    }

    @Override
    protected void requireLinks() {}

    @Override
    protected List<MeshCheck.NodeConnections> connections() {
        return List.of();
    }

    @Override
    protected void release(boolean allEnded) {}

    @Override
    public void close() {
        states.replaceAll((id, state) -> NodeState.STOPPED);
    }

    /** A disk that never becomes full. */
    private static final class FakeDisk implements NodeDisk {
        @Override
        public void fill() {}

        @Override
        public void free() {}
    }

    protected FakeNode newNode(int id) {
        return new FakeNode(id);
    }

    /** A node whose process is only an entry in {@link #states}. */
    protected class FakeNode extends ClusterNode {
        private final int id;
        private int status = Incarnation.KILLED;
        private Duration skew = Duration.ZERO;

        protected FakeNode(int id) {
            super(
                    new Node(id, Node.Role.of(id)),
                    new NodeFiles(Path.of("nowhere")),
                    SPEC.withProperties(properties),
                    Optional.of(new FakeDisk()));
            this.id = id;
        }

        @Override
        public NodeFiles files() {
            return directory.map(NodeFiles::new).orElseGet(super::files);
        }

        @Override
        protected NodeState processState() {
            return states.get(id);
        }

        @Override
        protected void launch() {
            // The first start only creates the node, in the state that the test has chosen.
            if (startCount() > 0) {
                states.put(id, NodeState.RUNNING);
                onStart.run();
            }
        }

        @Override
        protected void sendKill() {
            states.put(id, NodeState.STOPPED);
            status = Incarnation.KILLED;
            afterSignal.run();
        }

        @Override
        protected void sendTerminate() {
            states.put(id, NodeState.STOPPED);
            status = stopStatus;
            onStop.run();
        }

        @Override
        protected void freeze() {
            states.put(id, NodeState.PAUSED);
            afterSignal.run();
        }

        @Override
        protected void thaw() {
            states.put(id, NodeState.RUNNING);
        }

        @Override
        protected String process() {
            return "process " + startCount();
        }

        @Override
        protected OptionalInt exitStatus() {
            return OptionalInt.of(status);
        }

        @Override
        protected <T> T change(DataChange<T> change) throws IOException {
            return change.apply(data.orElseThrow());
        }

        @Override
        protected void setClock(Duration by) {
            skew = clocksStick ? skew : by;
        }

        @Override
        protected Duration reportedClockSkew() {
            return skew.plusMillis(3);
        }

        @Override
        protected Optional<NodeRecipe> recipe() {
            return Optional.empty();
        }

        @Override
        protected void release() {}
    }
}
