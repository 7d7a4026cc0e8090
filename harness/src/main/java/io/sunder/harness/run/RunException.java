package io.sunder.harness.run;

import io.sunder.histories.history.SunderException;

/** A harness error: the run could not be executed, through no fault of the target. The message says what to do. */
public final class RunException extends SunderException {
    private static final long serialVersionUID = 1L;

    public RunException(String message) {
        super(message);
    }

    public RunException(String message, Throwable cause) {
        super(message, cause);
    }
}
