package io.sunder.harness.fault;

import io.sunder.histories.history.SunderException;

/** A fault that could not strike, with the reason; the run goes on, and the fault stays without a witness. */
public final class FaultException extends SunderException {
    private static final long serialVersionUID = 1L;

    public FaultException(String message) {
        super(message);
    }
}
