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
 * @param closed the totals of an engine that counts bytes only when a connection closes; zero for other engines
 * @param frames the impact on Kafka frames
 */
public record Impact(
        long enteredBytes,
        long heldBytes,
        long affectedConnections,
        long cutConnections,
        long forwardedBytes,
        ClosedConnections closed,
        Frames frames) {

    /**
     * The impact on Kafka frames.
     *
     * @param affected the number of frames acted on
     * @param abandoned the number of affected frames whose receiver disconnected before delivery
     * @param maxWaitMs the longest time that a frame has waited so far
     */
    public record Frames(long affected, long abandoned, long maxWaitMs) {}

    /**
     * The lifetime totals of the connections that have closed since the effect was applied.
     *
     * @param receivedBytes bytes that the engine received
     * @param lostBytes bytes that the engine received but never forwarded
     */
    public record ClosedConnections(long receivedBytes, long lostBytes) {
        static final ClosedConnections NONE = new ClosedConnections(0, 0);
    }

    /** Returns the witness text if the count is positive. */
    static Optional<String> ifAny(long number, String witness) {
        return number > 0 ? Optional.of(witness) : Optional.empty();
    }

    /** Returns {@code 1 connection}, {@code 2 connections} and so on. */
    static String connections(long number) {
        return number == 1 ? "1 connection" : number + " connections";
    }
}
