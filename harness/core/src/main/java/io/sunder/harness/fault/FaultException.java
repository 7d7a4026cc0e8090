package io.sunder.harness.fault;

import io.sunder.histories.history.SunderException;

/** Thrown when a fault cannot be injected or healed. The run continues, and the reason is recorded. */
public final class FaultException extends SunderException {
    private static final long serialVersionUID = 1L;

    public FaultException(String message) {
        super(message);
    }
}
