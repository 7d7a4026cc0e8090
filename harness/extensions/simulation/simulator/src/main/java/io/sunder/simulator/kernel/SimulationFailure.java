package io.sunder.simulator.kernel;

import org.jspecify.annotations.Nullable;

/** The simulation could not continue. This says nothing about the correctness of the simulated programs. */
public final class SimulationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String process;
    private final String stacks;

    SimulationFailure(String reason, String process, String stacks, @Nullable Throwable cause) {
        super(reason, cause);
        this.process = process;
        this.stacks = stacks;
    }

    /** Returns the stacks of all threads at the time of the failure. */
    public String stacks() {
        return stacks;
    }

    /** Returns the name of the process whose thread caused the failure, or an empty text. */
    public String process() {
        return process;
    }
}
