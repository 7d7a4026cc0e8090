package io.sunder.harness.fault.node;

import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.Incarnation;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Stops nodes with SIGTERM. In a controlled shutdown, a broker transfers its leaderships, flushes its logs and exits.
 * The heal restarts the nodes. The witness is that each process exited without being killed.
 */
public record StopFault(Selector nodes) implements Fault {
    public static final FaultKind KIND = FaultKind.ofNodesOrInstances(
                    "stop",
                    "stops nodes or instances with a controlled shutdown (SIGTERM), then restarts them",
                    "leader(orders-0)",
                    (value, names) -> new StopFault(names.nodesOrInstances(value)))
            .worded("{targets} {is|are} shut down", "{targets} {restarts|restart}")
            .terminatingNodes()
            .withSynonyms("restart", "shutdown", "terminate", "sigterm");

    /**
     * Kafka logs this line after the controller has moved all of a broker's leaderships. It only adds detail to the
     * witness; no decision depends on it.
     */
    private static final String LEADERSHIP_MOVED = "The controller has asked us to exit controlled shutdown";

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return nodes.yaml();
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new StopFault(replacement.apply(nodes));
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(PossibleEffects.disabling(nodes, Effect.SHUTDOWN)
                .withIf(nodes.isInstance(), PossibleEffects.Trait.ON_INSTANCES));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(
                nodes.isInstance()
                        ? InstanceFaults.installed().injection(context, nodes, InstanceFaults.Action.STOP)
                        : new StopInjection(context, nodes));
    }

    /**
     * Stops a running node.
     *
     * @return a description of how its process exited
     * @throws FaultException if the node had to be killed, which is a different fault
     */
    static String stop(BrokerCluster cluster, int id) {
        NodeLog log = NodeLog.fromNow(cluster, id);
        cluster.node(id).stop();
        Incarnation incarnation = cluster.node(id).incarnation();
        String name = Node.nameOf(id);
        if (!incarnation.exitedWithoutKill()) {
            throw new FaultException(
                    name + " did not exit after SIGTERM and was killed: this was not a graceful shutdown");
        }
        String handedOver = log.first(line -> line.contains(LEADERSHIP_MOVED))
                .map(line -> " after its leaderships had moved")
                .orElse("");
        return name + " received SIGTERM and its " + incarnation.process() + " exited" + handedOver + ", with status "
                + incarnation.status().orElseThrow();
    }

    private static final class StopInjection extends NodeInjection {
        StopInjection(FaultContext context, Selector nodes) {
            super(context, nodes, List.of(Effect.SHUTDOWN));
        }

        @Override
        public void start() {
            for (int id : ids) {
                requireRunning(id, "stop");
                injected.add(id);
                proofs.add(stop(cluster, id));
            }
        }
    }
}
