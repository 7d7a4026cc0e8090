package io.sunder.histories.history;

import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The limits that a history's header sets on progress, in milliseconds. Exceeding one can be a violation.
 *
 * @param stallMs the longest stall after the last heal that the timeouts and backoffs of the clients and brokers
 *     explain; if empty, Kafka's default settings are assumed
 * @param unavailableMs the longest time that a partition may go without an acknowledgement while sends are attempted,
 *     and that a consumer may wait for an acknowledged record, even during a fault; if empty, there is no limit
 * @param sendMs the highest latency of sends at some percentiles, during each fault and without faults
 * @param followersMs the limits on followers, by a broker's id, a name of the scenario or {@link FollowerLimit#ALL}
 */
public record ProgressLimits(
        OptionalLong stallMs,
        OptionalLong unavailableMs,
        Map<Percentile, Long> sendMs,
        Map<FollowerLimit, Map<String, Long>> followersMs) {
    /** The limits of a header that sets none. */
    public static final ProgressLimits NONE =
            new ProgressLimits(OptionalLong.empty(), OptionalLong.empty(), Map.of(), Map.of());

    /**
     * Kafka's default {@code delivery.timeout.ms}. It exceeds the default {@code session.timeout.ms}, and the default
     * {@code transaction.timeout.ms} plus the coordinator's check interval.
     */
    private static final long DEFAULT_STALL_MS = 120_000;

    public ProgressLimits {
        sendMs = Collections.unmodifiableMap(new TreeMap<>(sendMs));
        followersMs = Collections.unmodifiableMap(new TreeMap<>(followersMs));
    }

    /** Returns the longest stall that the settings explain, in nanoseconds. */
    public long stallNanos() {
        return TimeUnit.MILLISECONDS.toNanos(stallMs.orElse(DEFAULT_STALL_MS));
    }
}
