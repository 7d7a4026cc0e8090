package io.sunder.harness.fault;

import io.sunder.histories.history.SunderException;

/** Thrown when the cluster rejects an Admin API request, does not apply it, or does not respond in time. */
public final class AdminException extends SunderException {
    private static final long serialVersionUID = 1L;

    public AdminException(String message) {
        super(message);
    }

    public AdminException(String message, Throwable cause) {
        super(message, cause);
    }
}
