package io.sunder.histories.history;

import java.time.Duration;

/**
 * The minimum times, in milliseconds, for which a broker keeps data that it removes by itself. Retention has
 * {@linkplain Contract.RetentionLimits limits of its own}.
 *
 * @param tombstoneMs the topic's {@code delete.retention.ms}; 0 if it is unknown
 * @param uncompactedMs the topic's {@code min.compaction.lag.ms}; 0 if it is unknown
 * @param producerIdMs the brokers' {@code producer.id.expiration.ms}
 * @param committedOffsetMs the brokers' {@code offsets.retention.minutes}, in milliseconds
 */
public record Lifetimes(long tombstoneMs, long uncompactedMs, long producerIdMs, long committedOffsetMs) {
    /** The log cleaner may work at any time, and the brokers have Kafka's default settings. */
    public static final Lifetimes DEFAULT = new Lifetimes(
            0, 0, Duration.ofDays(1).toMillis(), Duration.ofDays(7).toMillis());

    public Lifetimes {
        if (tombstoneMs < 0 || uncompactedMs < 0 || producerIdMs < 0 || committedOffsetMs < 0) {
            throw new IllegalArgumentException("delete-retention-ms, min-compaction-lag-ms, producer-id-expiration-ms"
                    + " and offsets-retention-ms must not be negative");
        }
    }

    /** Returns a copy with other settings of the log cleaner. */
    public Lifetimes withCompaction(long deleteRetentionMs, long minCompactionLagMs) {
        return new Lifetimes(deleteRetentionMs, minCompactionLagMs, producerIdMs, committedOffsetMs);
    }

    /** Returns the shorter of each time. */
    Lifetimes orWeaker(Lifetimes other) {
        return new Lifetimes(
                Math.min(tombstoneMs, other.tombstoneMs),
                Math.min(uncompactedMs, other.uncompactedMs),
                Math.min(producerIdMs, other.producerIdMs),
                Math.min(committedOffsetMs, other.committedOffsetMs));
    }
}
