package io.sunder.harness.fault;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeLife;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * SIGTERM of nodes, which shut down in good order: a broker hands its leaderships over, flushes its logs and ends. The heal
 * starts them again. Its witness: each process ended by itself, with its exit status.
 */
public record StopFault(Selector nodes) implements NodeFault {
    static final FaultKind KIND = FaultKind.of(
                    "stop",
                    "stops nodes with a controlled shutdown (SIGTERM), then restarts them",
                    "leader(orders-0)",
                    (value, names) -> new StopFault(names.nodes(value)))
            .endingNodes();

    /**
     * What a Kafka broker prints when the controller has made others the leaders of all that it led, so that it may go on to
     * end. It is told in a witness where it is there; no decision hangs on it.
     */
    private static final String LED_NOTHING = "The controller has asked us to exit controlled shutdown";

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new StopFault(replacement.apply(nodes));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new Stopping(context, nodes));
    }

    /**
     * Stops a node that runs.
     *
     * @return in words, how its process ended
     * @throws FaultException if it did not end by itself: a kill is another fault
     */
    static String stop(BrokerCluster cluster, int id) {
        NodeLog log = NodeLog.ofNow(cluster, id);
        cluster.stop(id);
        NodeLife life = cluster.life(id);
        String name = NodeInjection.name(id);
        if (!life.endedByItself()) {
            throw new FaultException(
                    name + " did not end when it was asked to, and was killed: it was no orderly stop");
        }
        String handedOver = log.first(line -> line.contains(LED_NOTHING))
                .map(line -> " after its leaderships had moved")
                .orElse("");
        return name + " was asked to end and its " + life.process() + " ended by itself" + handedOver + ", with status "
                + life.status().orElseThrow();
    }

    private static final class Stopping extends NodeInjection {
        private final List<String> proofs = new ArrayList<>();

        Stopping(FaultContext context, Selector nodes) {
            super(context, nodes);
        }

        @Override
        public FaultEffects does() {
            return Effect.SHUTS_DOWN.on(affected);
        }

        @Override
        public void begin() {
            for (int id : ids) {
                requireRunning(id, "stopped");
                struck.add(id);
                proofs.add(stop(cluster, id));
            }
        }

        @Override
        public Optional<String> witness() {
            return fromAll(proofs);
        }

        @Override
        public void heal() {
            Injection.healEach(struck, this::startIfEnded);
        }
    }
}
