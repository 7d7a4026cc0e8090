package io.sunder.harness.fault.node;

import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.BestEffort;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.HealCheck;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.Selector;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Base class of injections that act on nodes. By default, the heal restarts the nodes that have exited. */
public abstract class NodeInjection implements Injection {
    /** Time to wait for a node to exit after a disk error. Otherwise it could exit just after the heal. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

    protected final BrokerCluster cluster;
    protected final HealCheck healCheck;

    /** One node id for each targeted process. */
    protected final List<Integer> ids;

    /** All nodes that run in the targeted processes. */
    private final List<Integer> affected;

    private final List<Effect> effects;

    /** The nodes that this fault has changed. It witnesses and heals only these. */
    protected final List<Integer> injected = new CopyOnWriteArrayList<>();

    /** The evidence of the fault, at most one entry for each targeted process. */
    protected final List<String> proofs = new CopyOnWriteArrayList<>();

    protected NodeInjection(FaultContext context, Selector nodes, List<Effect> effects) {
        this.cluster = context.cluster();
        this.healCheck = context.healCheck();
        this.effects = effects;
        this.ids = nodes.ids().stream()
                .map(id -> cluster.nodesInSameProcess(id).get(0))
                .distinct()
                .toList();
        this.affected = ids.stream()
                .flatMap(id -> cluster.nodesInSameProcess(id).stream())
                .toList();
    }

    @Override
    public List<String> targets() {
        return affected.stream()
                .flatMap(id -> cluster.nodes().stream().filter(node -> node.id() == id))
                .map(Node::name)
                .toList();
    }

    @Override
    public FaultEffects effects() {
        return effects.stream()
                .map(effect -> effect.on(affectedBy(effect)))
                .reduce(FaultEffects.NONE, FaultEffects::and);
    }

    /** A fault that damages the records of a combined node leaves its metadata log intact. */
    private List<Integer> affectedBy(Effect effect) {
        boolean onRecords = cluster.hasCombinedNodes() && (effect == Effect.DATA_LOSS || effect == Effect.CORRUPTION);
        return onRecords ? ids : affected;
    }

    /** Returns the proofs if there is one for each process. */
    @Override
    public Optional<String> witness() {
        return proofs.size() == ids.size() ? Optional.of(String.join("; ", proofs)) : Optional.empty();
    }

    @Override
    public void heal() {
        BestEffort.forEach(injected, this::startIfExited);
    }

    /** Returns a node's name in events and reports, such as {@code broker-2} or {@code controller-101}. */
    protected static String name(int id) {
        return Node.nameOf(id);
    }

    /** Throws a {@link FaultException} that names the action if the node is not running. */
    protected void requireRunning(int id, String action) {
        if (cluster.state(id) != NodeState.RUNNING) {
            throw new FaultException("cannot " + action + " " + name(id) + ": it is not running");
        }
    }

    /** Returns whether the node's process exists. */
    protected boolean isAlive(int id) {
        NodeState state = cluster.state(id);
        return state == NodeState.RUNNING || state == NodeState.PAUSED;
    }

    /** Starts the node unless it is alive: it may never have exited, or another fault may have restarted it. */
    protected void startIfExited(int id) {
        if (!isAlive(id)) {
            cluster.node(id).start();
        }
    }

    /** Returns a witness that makes the same statement about each target. */
    protected Optional<String> eachTarget(String statement) {
        return Optional.of(targets().stream().map(name -> name + statement).collect(Collectors.joining("; ")));
    }

    /**
     * Waits for a node to exit after a disk error. It may also continue; both are acceptable. A broker with several log
     * directories is killed instead, because it would continue with one of them offline.
     */
    protected void awaitExit(int id) {
        if (cluster.logDirs().areSeveral() && cluster.node(id).node().isBroker()) {
            cluster.node(id).kill();
            return;
        }
        try {
            var _ = Deadline.after(EXIT_TIMEOUT)
                    .await(() -> cluster.state(id) != NodeState.RUNNING, Duration.ofMillis(50));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Joins the first items of a list, and counts the others. */
    protected static String abbreviate(List<String> items, int limit) {
        return items.size() <= limit
                ? String.join(", ", items)
                : String.join(", ", items.subList(0, limit)) + " and " + (items.size() - limit) + " more";
    }
}
