package io.sunder.broker.replica;

import java.util.Map;

/**
 * The replication settings of a broker, with their names in {@code server.properties}.
 *
 * @param brokerId {@code node.id}
 * @param lagTimeMaxMs {@code replica.lag.time.max.ms}: a follower that lags for longer is removed from the ISR
 * @param fetchWaitMaxMs {@code replica.fetch.wait.max.ms}
 * @param fetchMinBytes {@code replica.fetch.min.bytes}
 * @param fetchMaxBytes {@code replica.fetch.max.bytes}: the limit per partition
 * @param fetchResponseMaxBytes {@code replica.fetch.response.max.bytes}: the limit per response
 * @param fetchBackoffMs {@code replica.fetch.backoff.ms}: the backoff after an error
 * @param minInsyncReplicas {@code min.insync.replicas}, unless overridden for a topic
 * @param throttledRates {@code leader.} and {@code follower.replication.throttled.rate} in bytes per second, keyed by
 *     name, if set
 */
public record ReplicaSettings(
        int brokerId,
        long lagTimeMaxMs,
        int fetchWaitMaxMs,
        int fetchMinBytes,
        int fetchMaxBytes,
        int fetchResponseMaxBytes,
        long fetchBackoffMs,
        int minInsyncReplicas,
        Map<String, Long> throttledRates) {
    /** Returns Kafka's defaults. */
    public static ReplicaSettings defaults(int brokerId) {
        return new ReplicaSettings(brokerId, 30_000, 500, 1, 1 << 20, 10 << 20, 1000, 1, Map.of());
    }
}
