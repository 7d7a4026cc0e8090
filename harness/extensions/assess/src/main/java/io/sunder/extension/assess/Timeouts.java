package io.sunder.extension.assess;

import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.Objects;

/**
 * By how much a configuration's timeouts exceed Kafka's defaults. The standard failures are written for the defaults,
 * so their faults must last this much longer to take effect.
 *
 * @param failover until the controller has fenced a broker, or the quorum has replaced its leader
 * @param replicaLag until a leader has removed a follower from the ISR
 * @param request until the producer has given up a request
 */
record Timeouts(Duration failover, Duration replicaLag, Duration request) {

    static final Timeouts DEFAULT = new Timeouts(Duration.ZERO, Duration.ZERO, Duration.ZERO);

    /**
     * Kafka may notice a timeout only after this multiple of it. A leader looks for lagging followers twice per
     * timeout, and the leader of the quorum resigns after 1.5 fetch timeouts.
     */
    private static final double LATE_CHECK = 1.5;

    private static final String REQUEST_TIMEOUT = "request.timeout.ms";

    static Timeouts of(Settings settings) {
        return new Timeouts(
                millis(settings.nodeExcess("broker.session.timeout.ms"))
                        .plus(millis(LATE_CHECK * settings.nodeExcess("controller.quorum.fetch.timeout.ms")))
                        .plus(millis(settings.nodeExcess("controller.quorum.election.timeout.ms"))),
                millis(LATE_CHECK * settings.nodeExcess("replica.lag.time.max.ms")),
                millis((double) settings.producerExcess(REQUEST_TIMEOUT)));
    }

    /** Returns the time in which the controller fences a broker of a cluster. */
    static Duration fencing(Scenario cluster) {
        return millis(ofNodes(cluster, "broker.session.timeout.ms"));
    }

    /**
     * Returns the time in which a leader is replaced, its successor removes its followers from the ISR, and a producer
     * with Kafka's or its own timeout gives up on the old leader.
     */
    static Duration reaction(Scenario cluster) {
        boolean waits = cluster.cluster().defaults() == Defaults.KAFKA
                || cluster.workload().get(Workload.PRODUCER).containsKey(REQUEST_TIMEOUT);
        long request = waits ? Long.parseLong(new Settings(cluster).ofProducer(REQUEST_TIMEOUT)) : 0;
        return fencing(cluster)
                .plus(millis(Math.max((double) request, LATE_CHECK * ofNodes(cluster, "replica.lag.time.max.ms"))));
    }

    /** Returns the highest value of any node, which may be the default that the scenario has chosen. */
    private static long ofNodes(Scenario scenario, String name) {
        ClusterSettings cluster = scenario.cluster();
        String byDefault = (cluster.defaults() == Defaults.KAFKA
                        ? KafkaConfiguration.kafkaDefaults()
                        : KafkaConfiguration.tuning(cluster.brokers()))
                .get(name);
        return cluster.properties().entrySet().stream()
                .filter(property -> ClusterSpec.name(property.getKey()).equals(name))
                .mapToLong(property -> Long.parseLong(property.getValue().strip()))
                .reduce(
                        Long.parseLong(cluster.properties()
                                .getOrDefault(name, Objects.requireNonNull(byDefault))
                                .strip()),
                        Math::max);
    }

    private static Duration millis(double excess) {
        return millis(Math.round(Math.min(excess, Integer.MAX_VALUE)));
    }

    private static Duration millis(long excess) {
        return Duration.ofMillis(Math.max(0, excess));
    }

    /** Returns the time to add to a fault. An optional fault gets none, because it only prepares another fault. */
    Duration extension(FaultSpec spec) {
        if (spec.optional()) {
            return Duration.ZERO;
        } else if (spec.fault().kind().terminatesNodes()) {
            return failover;
        }
        return failover.plus(spec.fault().selectors().stream().anyMatch(Selector::isFollower) ? replicaLag : request);
    }
}
