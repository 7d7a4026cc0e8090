package io.sunder.harness.link;

import java.util.Optional;

/**
 * The measured impact of an effect, in the directions that it applies to.
 *
 * @param enteredBytes bytes that entered the effect's toxics
 * @param heldBytes bytes that the toxics currently hold
 * @param affectedConnections connections that the toxics closed or reset, or whose close they delayed
 * @param cutConnections connections closed by disabling the proxy
 * @param forwardedBytes bytes that the link has forwarded since the effect was applied
 * @param frames the impact on Kafka frames
 */
public record Impact(
        long enteredBytes,
        long heldBytes,
        long affectedConnections,
        long cutConnections,
        long forwardedBytes,

        Frames frames) {

    /**
     * The impact on Kafka frames.
     *
     * @param affected the number of frames acted on
     * @param abandoned the number of affected frames whose receiver disconnected before delivery
     * @param maxWaitMs the longest time that a frame has waited so far
     */
    public record Frames(long affected, long abandoned, long maxWaitMs) {}

    /** Returns the witness text if the count is positive. */
    static Optional<String> ifAny(long number, String witness) {
        return number > 0 ? Optional.of(witness) : Optional.empty();
    }

    /** Returns {@code 1 connection}, {@code 2 connections} and so on. */
    static String connections(long number) {
        return number == 1 ? "1 connection" : number + " connections";
    }
}
