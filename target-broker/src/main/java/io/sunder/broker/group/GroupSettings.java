package io.sunder.broker.group;

import io.sunder.broker.group.Offsets.Retention;

/**
 * The group coordinator's settings, with their names in {@code server.properties}.
 *
 * @param minSessionTimeoutMs {@code group.min.session.timeout.ms}
 * @param maxSessionTimeoutMs {@code group.max.session.timeout.ms}
 * @param initialRebalanceDelayMs {@code group.initial.rebalance.delay.ms}: how long an empty group waits for more
 *     members
 * @param maxSize {@code group.max.size}
 * @param metadataMaxBytes {@code offset.metadata.max.bytes}
 * @param retentionMs {@code offsets.retention.minutes} in milliseconds: how long unused offsets are kept; see
 *     {@link Retention}
 * @param retentionCheckIntervalMs {@code offsets.retention.check.interval.ms}
 * @param consumerSessionMs {@code group.consumer.session.timeout.ms}
 * @param consumerHeartbeatMs {@code group.consumer.heartbeat.interval.ms}
 */
public record GroupSettings(
        int minSessionTimeoutMs,
        int maxSessionTimeoutMs,
        int initialRebalanceDelayMs,
        int maxSize,
        int metadataMaxBytes,
        long retentionMs,
        long retentionCheckIntervalMs,
        int consumerSessionMs,
        int consumerHeartbeatMs) {
    /** Returns Kafka's defaults. */
    public static GroupSettings defaults() {
        return new GroupSettings(6000, 1_800_000, 3000, Integer.MAX_VALUE, 4096, 604_800_000, 600_000, 45_000, 5000);
    }
}
