package io.sunder.harness.run.plan;

import java.util.OptionalInt;
import org.slf4j.event.Level;

/**
 * How a simulation is observed. None of these options affects its steps or its history.
 *
 * @param logLevel below INFO, each node also writes a {@code debug.log}
 * @param debuggerPort the loopback port on which the worker waits for a debugger before it starts
 */
public record SimulationOptions(Level logLevel, OptionalInt debuggerPort, FollowUp followUp) {
    public static final SimulationOptions DEFAULT =
            new SimulationOptions(Level.INFO, OptionalInt.empty(), FollowUp.REPORT_AND_REPLAY);

    /** What is done after the verdict has been saved. */
    public enum FollowUp {
        /** Nothing, for a run of which only the verdict matters. */
        NONE,
        /** The replica dumps and the HTML report are written. */
        REPORT,
        /** Before that, a run with a violation is replayed once. */
        REPORT_AND_REPLAY
    }

    public SimulationOptions withFollowUp(FollowUp newFollowUp) {
        return new SimulationOptions(logLevel, debuggerPort, newFollowUp);
    }
}
