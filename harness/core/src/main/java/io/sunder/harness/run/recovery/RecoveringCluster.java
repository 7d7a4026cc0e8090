package io.sunder.harness.run.recovery;

import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.observe.NodeJournal;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.observe.ObserverConnection;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.recovery.RecoveryProgress.PartitionSample;
import io.sunder.harness.run.recovery.RecoveryProgress.Sample;
import io.sunder.histories.history.event.RecoveryReport.NodeStatus;
import io.sunder.workloads.client.CurrentPartitions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes the nodes, the controller quorum and the replicas of a run's cluster while it recovers. Sends no requests
 * after a stop request, because each may take seconds.
 */
public final class RecoveringCluster implements RecoveryWait.Subject, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveringCluster.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

    /** The time without a response after which a node is unresponsive. On a busy machine, single requests time out. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private final RunContext run;
    private final BrokerCluster cluster;
    private final Observer observer;
    private final NodeJournal nodes;
    private final Roles roles;
    private final CurrentPartitions current;
    private final Runnable pauseSending;
    private final MissingPartitions missing;

    /** The nodes that an outage keeps down or cut off, or whose log directory has failed. */
    private final Set<Integer> down = new TreeSet<>();

    /** Those of them that are cut off. They still respond to Sunder, but serve no replica. */
    private final Set<Integer> cutOff = new TreeSet<>();

    private final Map<Integer, ObserverConnection> connections = new HashMap<>();

    /** The existing partitions of the scenario, and the other observed ones, such as those of the coordinators. */
    private final Set<String> partitions = new TreeSet<>();

    private Set<String> unrecovered = Set.of();
    private OptionalLong controllerResponseNanos = OptionalLong.empty();

    public RecoveringCluster(
            RunContext run,
            BrokerCluster cluster,
            Observer observer,
            NodeJournal nodes,
            Roles roles,
            CurrentPartitions current,
            Runnable pauseSending) {
        this.current = current;
        this.run = run;
        this.cluster = cluster;
        this.observer = observer;
        this.nodes = nodes;
        this.roles = roles;
        this.pauseSending = pauseSending;
        this.missing = new MissingPartitions(new RunTopics(Brokers.of(cluster))::missing);
    }

    /** Returns how the running nodes are connected now. */
    public Connectivity connectivity(LinkMesh mesh) {
        Map<Integer, Integer> running = cluster.nodes().stream()
                .map(Node::id)
                .filter(id -> cluster.state(id) == NodeState.RUNNING)
                .collect(Collectors.toMap(id -> id, cluster::kafkaId));
        return new Connectivity(running, roles.voters(), mesh.links(), mesh.blocked());
    }

    /**
     * Returns a new observer of the same cluster, which must recover without the replicas that some nodes have lost.
     *
     * @param unreachable those of the nodes that are cut off; the run disregards their metadata until {@link #close}
     */
    public RecoveringCluster around(Set<Integer> outage, Set<Integer> unreachable) {
        RecoveringCluster rest = new RecoveringCluster(run, cluster, observer, nodes, roles, current, pauseSending);
        rest.down.addAll(outage);
        rest.cutOff.addAll(unreachable);
        observer.disregard(unreachable);
        return rest;
    }

    /** Returns the partitions of the scenario that no longer exist. */
    public Set<String> deletedPartitions() {
        return missing.confirmed();
    }

    @Override
    public boolean poll() {
        List<String> planned = roles.partitions();
        Set<String> described = observer.view().partitions().keySet();
        if (!run.stop().isRequested()) {
            missing.poll(
                    planned.stream().filter(name -> !described.contains(name)).toList(), nanoTime());
        }
        partitions.clear();
        partitions.addAll(planned);
        partitions.addAll(described);
        partitions.removeAll(missing.confirmed());
        Predicate<String> recovered = down.isEmpty() ? this::isRecovered : recoveredAroundOutage();
        unrecovered = partitions.stream().filter(recovered.negate()).collect(Collectors.toCollection(TreeSet::new));
        if (unrecovered.isEmpty() && isControllerStarting()) {
            pollController();
        }
        return unrecovered.isEmpty()
                && !isControllerStarting()
                && cluster.nodes().stream()
                        .noneMatch(node -> node.isBroker() && !isDown(node.id()) && nodes.isStarting(node.id()));
    }

    private boolean isRecovered(String partition) {
        return observer.isRecovered(partition)
                && observer.unresponsiveIsrMembers(partition).isEmpty();
    }

    private Predicate<String> recoveredAroundOutage() {
        Map<Integer, Set<String>> online = new HashMap<>();
        for (Node node : cluster.nodes()) {
            if (node.isBroker() && down.contains(node.id())) {
                online.put(
                        node.id(),
                        isDown(node.id()) || run.stop().isRequested()
                                ? Set.of()
                                : connection(node.id()).endOffsets(partitions).keySet());
            }
        }
        DownBrokers outage = new DownBrokers(online);
        return name -> observer.partition(name)
                        .filter(state -> outage.hasRecovered(name, state))
                        .isPresent()
                && observer.unresponsiveIsrMembers(name).stream().allMatch(down::contains);
    }

    private boolean isDown(int node) {
        return cutOff.contains(node) || (down.contains(node) && cluster.state(node) != NodeState.RUNNING);
    }

    @Override
    public Sample sample() {
        Map<Integer, NodeStatus> notServing = new HashMap<>();
        cluster.nodes().stream()
                .filter(node -> !isDown(node.id()))
                .forEach(node -> notServing.put(node.id(), status(node)));
        notServing.values().removeIf(status -> status == NodeStatus.SERVING);

        Map<String, Map<Integer, Long>> logEndOffsets = new HashMap<>();
        if (!unrecovered.isEmpty()) {
            pollController();
            cluster.nodes().stream()
                    .filter(node -> node.isBroker() && !isDown(node.id()) && !notServing.containsKey(node.id()))
                    .forEach(broker -> pollLogEndOffsets(broker.id(), logEndOffsets));
        }
        return new Sample(
                controller(),
                notServing,
                partitions.stream()
                        .map(name -> new PartitionSample(
                                current.historyName(name),
                                !unrecovered.contains(name),
                                observer.partition(name),
                                logEndOffsets.getOrDefault(name, Map.of())))
                        .toList());
    }

    private NodeStatus status(Node node) {
        NodeState state = cluster.state(node.id());
        if (state == NodeState.CRASHED || state == NodeState.STOPPED) {
            return NodeStatus.EXITED;
        }
        if (!node.isBroker()) {
            return NodeStatus.SERVING;
        }
        if (nodes.isStarting(node.id())) {
            return NodeStatus.STARTING;
        }
        if (observer.respondedSince(node.id(), nanoTime() - RESPONSE_TIMEOUT.toNanos())) {
            return NodeStatus.SERVING;
        }
        // A command may have restarted a broker of an existing cluster.
        return cluster.target().existingCluster().isPresent() ? NodeStatus.STARTING : NodeStatus.UNRESPONSIVE;
    }

    private void pollLogEndOffsets(int broker, Map<String, Map<Integer, Long>> byPartition) {
        if (!run.stop().isRequested()) {
            connection(broker)
                    .endOffsets(unrecovered)
                    .forEach((partition, offset) -> byPartition
                            .computeIfAbsent(partition, name -> new HashMap<>())
                            .put(broker, offset));
        }
    }

    private ObserverConnection connection(int broker) {
        return connections.computeIfAbsent(
                broker, id -> new ObserverConnection(Brokers.of(cluster), id, REQUEST_TIMEOUT));
    }

    private void pollController() {
        if (!run.stop().isRequested() && roles.controller().isPresent()) {
            controllerResponseNanos = OptionalLong.of(nanoTime());
        }
    }

    /** Controllers have no listener for the harness, so the quorum is observed through the brokers. */
    private boolean isControllerStarting() {
        return controllerResponseNanos.isEmpty()
                && cluster.target().jvm().isPresent()
                && cluster.nodes().stream()
                        .anyMatch(node -> node.role() == Node.Role.CONTROLLER
                                && nodes.wasRestarted(node.id())
                                && cluster.state(node.id()) == NodeState.RUNNING);
    }

    private NodeStatus controller() {
        if (isControllerStarting()) {
            return NodeStatus.STARTING;
        }
        boolean responds = controllerResponseNanos.isPresent()
                && nanoTime() - controllerResponseNanos.getAsLong() < RESPONSE_TIMEOUT.toNanos();
        return responds || unrecovered.isEmpty() ? NodeStatus.SERVING : NodeStatus.UNRESPONSIVE;
    }

    @Override
    public void restart(int node) {
        try {
            cluster.node(node).start();
        } catch (ClusterException e) {
            LOG.warn("node {} could not be restarted", node, e);
        }
    }

    @Override
    public void pauseSending() {
        pauseSending.run();
    }

    private long nanoTime() {
        return run.clock().nanoTime();
    }

    @Override
    public void close() {
        observer.disregard(Set.of());
        connections.values().forEach(ObserverConnection::close);
    }
}
