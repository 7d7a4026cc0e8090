package io.sunder.harness.run.phase;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.metadata.QuorumView;
import io.sunder.harness.cluster.Instance;
import io.sunder.harness.fault.InstanceSelector;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.NodeBindings;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.fault.Selector.CoordinatorRole;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.observe.ClusterView.PartitionView;
import io.sunder.harness.run.observe.ControllerObserver;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.observe.ObserverConnection;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.InstanceNames;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FindCoordinatorRequest;

/** Resolves roles such as leader and coordinator from the observer's view of the cluster. */
final class ObservedRoles implements Roles {
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final Brokers brokers;
    private final Duration changeTimeout;
    private final Observer observer;
    private final ControllerObserver controllers;
    private final ClusterAdmin admin;
    private final Supplier<List<String>> partitions;
    private final List<Node> nodes;
    private final Supplier<List<Instance>> instances;
    private final boolean followersServeClients;
    private final List<String> racks;
    private final LinkMesh mesh;
    private final NodeBindings bindings;
    private final WorkloadSettings workload;

    ObservedRoles(
            TestBed bed,
            Scenario scenario,
            Observer observer,
            ControllerObserver controllers,
            ClusterAdmin admin,
            Supplier<List<String>> partitions,
            NodeBindings bindings) {
        this.bindings = bindings;
        this.workload = scenario.workload();
        this.brokers = bed.brokers();
        this.partitions = partitions;
        this.changeTimeout = scenario.cluster().defaults().roleTimeout();
        this.observer = observer;
        this.controllers = controllers;
        this.admin = admin;
        this.nodes = bed.cluster().nodes();
        this.instances = bed::instances;
        this.followersServeClients = Racks.allowFollowerReads(scenario);
        this.mesh = bed.mesh();
        this.racks = Racks.of(scenario);
    }

    @Override
    public List<Integer> nodesOf(NamedSelector name) {
        return bindings.nodesOf(name, this);
    }

    @Override
    public List<Integer> rack(String name) {
        return brokers().stream()
                .filter(broker -> racks.get(broker - 1).equals(name))
                .toList();
    }

    @Override
    public boolean followersServeClients() {
        return followersServeClients;
    }

    @Override
    public Duration changeTimeout() {
        return changeTimeout;
    }

    @Override
    public List<Integer> runningInstances() {
        return InstanceSelector.candidates(instances.get());
    }

    @Override
    public List<Integer> instances() {
        return instances.get().stream()
                .filter(Instance::isAlive)
                .map(instance -> InstanceNames.id(instance.number()))
                .toList();
    }

    @Override
    public List<Integer> brokers() {
        return brokers.numbers();
    }

    @Override
    public OptionalInt leader(String partition) {
        return observer.partition(partition).map(PartitionView::leader).orElseGet(OptionalInt::empty);
    }

    @Override
    public List<Integer> replicas(String partition) {
        return observer.partition(partition).map(PartitionView::replicas).orElseGet(List::of);
    }

    @Override
    public List<Integer> isr(String partition) {
        return observer.partition(partition).map(PartitionView::isr).orElseGet(List::of);
    }

    @Override
    public OptionalInt controller() {
        // A broker may be cut off from the active controller, or may still forward requests to a deposed one.
        Optional<QuorumView> quorum =
                controllers.quorum().filter(any -> controllerIds().size() > 1);
        if (quorum.isPresent()) {
            return quorum.get().leader().stream().map(Node::controllerOf).findFirst();
        }
        if (!controllerIds().isEmpty()) {
            return admin.controller().stream()
                    .map(id -> controllers.quorum().isPresent() ? Node.controllerOf(id) : id)
                    .findFirst();
        }
        if (!admin.supports(ApiKeys.DESCRIBE_QUORUM)) {
            return majorityVote(ObserverConnection::controller);
        }
        return admin.controller().stream()
                .flatMap(id -> brokers.number(id).stream())
                .findFirst();
    }

    @Override
    public List<Integer> voters() {
        return controllers
                .quorum()
                .map(quorum -> quorum.voters().stream().map(Node::controllerOf).toList())
                .orElseGet(this::controllerIds);
    }

    private List<Integer> controllerIds() {
        return nodes.stream()
                .filter(node -> node.role() == Node.Role.CONTROLLER)
                .map(Node::id)
                .toList();
    }

    @Override
    public OptionalInt service(String name) {
        return IntStream.concat(
                        mesh.services().entrySet().stream()
                                .filter(service -> service.getValue().equals(name))
                                .mapToInt(service -> Integer.parseInt(service.getKey())),
                        nodes.stream().filter(node -> node.name().equals(name)).mapToInt(Node::id))
                .findFirst();
    }

    @Override
    public List<String> partitions() {
        return partitions.get();
    }

    @Override
    public OptionalLong lastFetchMs(int controller) {
        return admin.lastFetchMs(controller);
    }

    @Override
    public OptionalInt coordinator(CoordinatorRole role, String name) {
        return majorityVote(broker -> switch (role) {
            case GROUP -> broker.coordinator(FindCoordinatorRequest.CoordinatorType.GROUP, workload.actualGroup(name));
            case TRANSACTION ->
                broker.coordinator(
                        FindCoordinatorRequest.CoordinatorType.TRANSACTION, workload.actualTransactionalId(name));
        });
    }

    /** Queries brokers until a majority agrees, because an isolated broker returns stale metadata. */
    private OptionalInt majorityVote(Function<ObserverConnection, OptionalInt> query) {
        Map<Integer, Integer> votes = new TreeMap<>();
        for (int number : brokers.numbers()) {
            try (ObserverConnection broker = new ObserverConnection(brokers, number, TIMEOUT)) {
                OptionalInt vote = query.apply(broker);
                if (vote.isPresent()
                        && 2 * votes.merge(vote.getAsInt(), 1, Integer::sum)
                                > brokers.numbers().size()) {
                    return vote;
                }
            }
        }
        return votes.entrySet().stream().max(Map.Entry.comparingByValue()).stream()
                .mapToInt(Map.Entry::getKey)
                .findFirst();
    }
}
