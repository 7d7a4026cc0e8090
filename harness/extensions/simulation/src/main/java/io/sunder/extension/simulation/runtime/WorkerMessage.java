package io.sunder.extension.simulation.runtime;

import io.sunder.harness.runner.replay.SimulationTotals;

/** A message from a worker, sent as a line of JSON. */
public record WorkerMessage(Kind kind, String text) {
    /** The kinds of messages. */
    public enum Kind {
        /** A line for the console. */
        OUTPUT,
        /** A line for a verbose console. */
        DETAIL,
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
}
