package io.sunder.harness.runtime.simulation;

/** A message from a worker, sent as a line of JSON. */
public record WorkerMessage(Kind kind, String text) {
    /** The kinds of messages. */
    public enum Kind {
        /** A line for the console. */
        OUTPUT,
        /** A warning, which a quiet console shows too. */
        NOTE,
        /** A message that the next one replaces. */
        PROGRESS,
        /** The worker retains too much memory for another simulation. */
        EXHAUSTED,
        /** The run is complete. The text is a {@link SimulationTotals} as JSON. */
        FINISHED,
        /** The run was refused, because the cluster does not support the scenario. */
        REFUSED,
        /** The harness or the simulator failed. */
        FAILED;

        boolean endsSimulation() {
            return this == FINISHED || this == REFUSED || this == FAILED;
        }
    }

    /**
     * What a complete simulation did.
     *
     * @param traceHash equal for simulations that did exactly the same
     * @param steps the number of thread switches and socket writes
     * @param virtualMillis its duration in virtual time
     * @param latencyMicros the mean one-way latency of the network, which the seed has chosen
     */
    public record SimulationTotals(String traceHash, long steps, long virtualMillis, long latencyMicros) {}
}
