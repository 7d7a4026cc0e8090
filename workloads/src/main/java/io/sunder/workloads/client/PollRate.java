package io.sunder.workloads.client;

import java.time.Duration;

/**
 * How much less often Sunder polls in a run with many partitions. Kafka's clients and its admin requests do work for
 * every partition on each poll, so at the usual rates they would take the CPU from the nodes. The protocol trace still
 * has every step of every partition.
 *
 * @param slowdown 1 for fewer than 400 partitions, and 1 more for each further 200
 */
public record PollRate(int slowdown) {
    public static final PollRate FULL = new PollRate(1);

    private static final int PARTITIONS_PER_STEP = 200;

    public static PollRate ofPartitions(int count) {
        return new PollRate(Math.max(1, count / PARTITIONS_PER_STEP));
    }

    /** Returns the interval of a poll that has the given one in a small run. */
    public Duration interval(Duration usual) {
        return usual.multipliedBy(slowdown);
    }

    /** Returns the pause in a loop that has none in a small run. */
    public Duration pause(Duration perStep) {
        return perStep.multipliedBy(slowdown - 1L);
    }
}
