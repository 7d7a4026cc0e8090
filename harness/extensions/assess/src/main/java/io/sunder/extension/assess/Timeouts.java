package io.sunder.extension.assess;

import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.FaultSpec;
import java.time.Duration;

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

    static Timeouts of(Settings settings) {
        return new Timeouts(
                millis(settings.nodeExcess("broker.session.timeout.ms"))
                        .plus(millis(LATE_CHECK * settings.nodeExcess("controller.quorum.fetch.timeout.ms")))
                        .plus(millis(settings.nodeExcess("controller.quorum.election.timeout.ms"))),
                millis(LATE_CHECK * settings.nodeExcess("replica.lag.time.max.ms")),
                millis((double) settings.producerExcess("request.timeout.ms")));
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
