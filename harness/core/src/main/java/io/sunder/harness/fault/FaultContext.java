package io.sunder.harness.fault;

import io.sunder.harness.broker.Node.Role;
import io.sunder.harness.broker.Target.Replication;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.Instance;
import io.sunder.harness.link.LinkMesh;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.event.FaultEffects;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The running cluster that faults are injected into, and the locks that keep faults from conflicting. Thread-safe. */
public final class FaultContext {
    private final BrokerCluster cluster;
    private final LinkMesh mesh;
    private final Roles roles;
    private final Administrator administrator;
    private final HealCheck healCheck;
    private Optional<VoterChanges> voterChanges = Optional.empty();
    private Optional<RunningTopics> topics = Optional.empty();
    private ContractListener contracts = ContractListener.NONE;
    private Supplier<List<? extends Instance>> instances = List::of;
    private final Set<String> lockedResources = ConcurrentHashMap.newKeySet();

    public FaultContext(BrokerCluster cluster, LinkMesh mesh, Roles roles, Administrator administrator) {
        this(cluster, mesh, roles, administrator, HealCheck.DEFAULT);
    }

    FaultContext(BrokerCluster cluster, LinkMesh mesh, Roles roles, Administrator administrator, HealCheck healCheck) {
        this.healCheck = healCheck;
        this.cluster = cluster;
        this.mesh = mesh;
        this.roles = roles;
        this.administrator = administrator;
    }

    /** Enables the faults that change a topic. Must be called before any fault is prepared. */
    public FaultContext withTopics(RunningTopics running) {
        topics = Optional.of(running);
        return this;
    }

    /** Enables the faults on the application's instances. Must be called before any fault is prepared. */
    public FaultContext withInstances(Supplier<List<? extends Instance>> running) {
        instances = running;
        return this;
    }

    /** Announces the skew of clocks to a listener. Must be called before any fault is prepared. */
    public FaultContext withContractListener(ContractListener listener) {
        contracts = listener;
        return this;
    }

    /** Enables the faults that change the voter set. Must be called before any fault is prepared. */
    public FaultContext withVoterChanges(VoterChanges changes) {
        voterChanges = Optional.of(changes);
        return this;
    }

    /**
     * A fault that is ready to be injected.
     *
     * @param fault the fault with its selectors resolved to ids and all random choices made
     */
    public record Prepared(Fault fault, Injection injection) {}

    /**
     * Resolves a fault against the current cluster state. Returns empty if no node has a required role, or the fault
     * cannot be injected yet for another reason.
     *
     * @param random supplies a new generator with the same seed for each step. A replay skips some steps, so the
     *     numbers of one step must not depend on how many another step drew.
     */
    public Optional<Prepared> prepare(Fault fault, Supplier<RandomGenerator> random) {

        Capabilities capabilities = Capabilities.of(cluster);
        Consumer<String> refuse = missing -> {
            throw new FaultException(fault.name() + " needs " + missing);
        };
        capabilities.missingForKind(fault).ifPresent(refuse);
        RandomGenerator ofRoles = random.get();
        AtomicBoolean unresolved = new AtomicBoolean();
        Fault directed = cluster.target().replication() == Replication.PUSH ? fault.forPushingLeaders() : fault;
        Fault resolved = directed.mapSelectors(selector -> {
            List<Integer> ids = selector.resolve(roles, ofRoles);
            unresolved.compareAndSet(false, ids.isEmpty());
            return Selector.of(ids);
        });
        if (unresolved.get()) {
            return Optional.empty();
        }
        problemWithInstances(resolved).ifPresent(problem -> {
            throw new FaultException(problem);
        });
        Fault concrete = resolved.resolve(this, random.get());

        capabilities.missingFor(concrete).ifPresent(refuse);
        Optional<Injection> injection = concrete.inject(this, random.get());
        injection.ifPresent(one -> {
            requireDeclared(concrete, one.effects());
            fault.declaration()
                    .effects()
                    .details(PossibleEffects.Traffic.class)
                    .forEach(aim -> one.aimAt(new PartitionTraffic(
                            aim.partitions(), roles, cluster.target().replication())));
        });
        return injection.map(one -> new Prepared(concrete, one));
    }

    /** Returns why a fault cannot be injected into the instances that it selects; empty if it can or selects none. */
    public static Optional<String> problemWithInstances(Fault fault) {
        return fault.selectors().stream().noneMatch(Selector::isInstance)
                        || fault.declaration().effects().has(PossibleEffects.Trait.ON_INSTANCES)
                ? Optional.empty()
                : Optional.of(fault.name() + " cannot be injected like this: " + InstanceSelector.USES
                        + "; instances and nodes need separate faults");
    }

    private static void requireDeclared(Fault fault, FaultEffects actual) {
        PossibleEffects declared = fault.declaration().effects();
        for (FaultEffects.Effect effect : FaultEffects.Effect.values()) {
            if (actual.any(effect) && !declared.include(effect)) {
                throw new FaultException(fault.name() + " has the effect " + effect + ", which its declaration lacks");
            }
        }
    }

    public BrokerCluster cluster() {
        return cluster;
    }

    /** Returns the instance with an id. */
    public Instance instance(int id) {
        return instances.get().stream()
                .filter(instance -> InstanceNames.id(instance.number()) == id)
                .findFirst()
                .orElseThrow(() -> new FaultException("this run has no " + InstanceNames.nameOfId(id)));
    }

    public ContractListener contracts() {
        return contracts;
    }

    public HealCheck healCheck() {
        return healCheck;
    }

    public LinkMesh mesh() {
        return mesh;
    }

    public Roles roles() {
        return roles;
    }

    public VoterChanges voterChanges() {
        return voterChanges.orElseThrow(
                () -> new FaultException("the voters of " + cluster.target() + " cannot be changed"));
    }

    public Administrator administrator() {
        return administrator;
    }

    public RunningTopics topics() {
        return topics.orElseThrow(
                () -> new FaultException("a topic can be changed only while the workload is running"));
    }

    /** Returns the id under which a link's end takes part in network partitions: on a combined node, the broker's. */
    public String machine(String end) {
        return cluster.machine(end);
    }

    /** Returns the {@link #machine} of each selected node. */
    public Set<String> machines(Selector nodes) {
        return nodes.ids().stream()
                .map(InstanceNames::nameOfId)
                .map(this::machine)
                .collect(Collectors.toSet());
    }

    /** Returns the ids of the nodes with a role that are a {@link #machine} of their own, as in link names. */
    public List<String> names(Role role) {
        return cluster.nodes().stream()
                .filter(node -> node.role() == role)
                .map(node -> Integer.toString(node.id()))
                .filter(name -> machine(name).equals(name))
                .toList();
    }

    /** Returns the resources being changed. Only one fault may change each, so that its heal restores the original. */
    public Set<String> lockedResources() {
        return lockedResources;
    }
}
